package io.hcp.testbed.simulation;

import static io.hcp.testbed.simulation.FoundDefectsTest.run;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Regression tests: histories in which an older copy of a request or of a workload exposed a defect. */
@Tag("data-safety")
class FoundOlderObjectsTest {
    @Test
    @Tag("remedy")
    void completedRestore_runningInABackupWhileALaterRestoreIsUnfinished_doesNotRunAgain() {
        assertThat(
                        run(
                                "7,SHARED,DELETE,KUBECTL_SNAPSHOT:0:8000,KUBECTL_RESTORE:0:60000,RESTORE:0:1000,FAULT:20:0,OLDER_OBJECT:1035:60000"))
                .contains("TenantOperation request-2 (Running, started)", "remedy: restore a snapshot");
    }
}
