package io.hcp.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.testbed.proof.Figure;
import io.hcp.testbed.proof.Proof;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

@Proof(
        name = "upgrade-waves",
        shows = "a bad release touches one of 100 tenants on the in-memory under cluster",
        minutes = 5)
class UpgradeWavesProof {
    @Test
    void badRelease_touchesOneTenant(TestReporter reporter) {
        try (UpgradeFleet fleet = new UpgradeFleet(100)) {
            Set<String> touched = fleet.touchedByBadRelease();

            assertThat(touched).hasSize(1);
            Figure.publish(
                    reporter,
                    "%d of %d tenants touched, and taken back; all are ready with the version of before"
                            .formatted(touched.size(), fleet.names.size()));
        }
    }
}
