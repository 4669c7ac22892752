package io.hcp.e2e.nightly.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.e2e.nightly.simulation.FormerDefectsE2E.Defect;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fails in the build that changes the code of a former defect, instead of in the next nightly run. */
class FormerDefectsTest {
    @ParameterizedTest
    @MethodSource("io.hcp.e2e.nightly.simulation.FormerDefectsE2E#defects")
    void defect_toReintroduce_matchesOnePlaceInTheSource(Defect defect) {
        assertThat(defect.source()).content().containsOnlyOnce(defect.right());
    }
}
