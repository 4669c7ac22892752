package io.hcp.testbed.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shrunk histories that have shown a defect. */
@Tag("data-safety")
class FoundDefectsTest {
    private static String run(String history) {
        Simulation.Result result = Simulation.run(History.parse(history));
        assertThat(result.violation()).as("%s", result).isEmpty();
        return result.toString();
    }

    @Test
    void retainedTenant_refusedDescriptionIsDeleted_stillComesBack() {
        assertThat(run("52,ONE_MEMBER,RETAIN,DELETE:6402:20000,KUBECTL_INVALID_EDIT:185:20000,DELETE:2626:20000"))
                .doesNotContain("remedy");
    }

    @Test
    void volume_lostWhileMembersJoin_isReplaced() {
        assertThat(run("113,THREE_MEMBERS,RETAIN,KUBECTL_DELETE_TENANT:4795:60000,APPLY:3663:3000,LOSE_VOLUME:8593:0"))
                .doesNotContain("remedy");
    }

    @Test
    @Tag("remedy")
    void volume_lostAndRetainedEmpty_isNamedWhenTheTenantComesBack() {
        assertThat(run("90,ONE_MEMBER,SNAPSHOT,SNAPSHOT:0:20000,LOSE_VOLUME:0:1000,KUBECTL_DELETE_TENANT:2680:0"))
                .contains("remedy: restore a snapshot");
    }
}
