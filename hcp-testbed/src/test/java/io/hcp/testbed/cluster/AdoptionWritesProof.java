package io.hcp.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.testbed.proof.Figure;
import io.hcp.testbed.proof.Proof;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

@Proof(
        name = "kamaji-writes",
        shows = "an adoption goes on, or back, after a kill at each of its writes to the in-memory under cluster",
        minutes = 3)
class AdoptionWritesProof {

    @Test
    void process_killedBeforeAndAfterEachWrite_anotherOneGoesOn(TestReporter reporter) {
        Map<AdoptionCrashes, Integer> kills = new EnumMap<>(AdoptionCrashes.class);
        for (AdoptionCrashes call : AdoptionCrashes.values()) {
            // A write that is refused kills nobody after it, so that the last one is told by a kill before it.
            for (long write = 1; call.kill(write, false); write++) {
                kills.merge(call, call.kill(write, true) ? 2 : 1, Integer::sum);
            }
        }
        assertThat(kills.values()).hasSize(AdoptionCrashes.values().length).allMatch(count -> count > 10);
        Figure.publish(reporter, "kills: " + kills + "; a ready pod served after each, and the data stayed");
    }
}
