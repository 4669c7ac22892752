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

    @Test
    void unfinishedRestore_pendingInABackup_runsAsANewRequest() {
        assertThat(
                        run(
                                "1400103,POSTGRESQL,RETAIN,KUBECTL_SNAPSHOT:0:8000,TENANT_FROM_BACKUP:3210:60000,KUBECTL_RESTORE:6220:3000,CHANGE_FEATURE:136:1000,OLDER_COPY:8938:3000,OLDER_OBJECT:6380:300"))
                .contains("EVERYTHING from backup 0", "RECREATE TenantOperation request-2 from backup 0");
    }

    @Test
    void deployment_fromBeforeEncryption_isReplacedByReplicasThatEncrypt() {
        assertThat(run("1,SHARED,DELETE,ENCRYPT:0:60000,OLDER_OBJECT:3300:20000"))
                .contains("RECREATE Deployment acme from backup 0");
    }

    @Test
    void deploymentAndSecrets_fromBeforeEncryption_areReplacedByReplicasThatEncrypt() {
        assertThat(run("2,SHARED,DELETE,ENCRYPT:0:60000,OLDER_COPY:11760:0,OLDER_OBJECT:220:20000"))
                .contains("ALL_SECRETS from backup 0", "UPDATE Deployment acme from backup 0");
    }
}
