package io.hcp.e2e.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Reports a new kind of step in the build, which does not run {@code pods-crash}. */
class StepKindsTest {
    @Test
    void toKill_areTheKindsThatPodsCrashKills() {
        assertThat(StepKinds.toKill())
                .as("a new kind of step must be killed in PodsCrashE2E, and then be listed here")
                .containsExactlyInAnyOrder(
                        "BootstrapSteps.bootstrap",
                        "BootstrapSteps.publish",
                        "CaSteps.create",
                        "CertificateSteps.issue",
                        "ControlPlaneSteps.repair",
                        "ControlPlaneSteps.roll",
                        "ControlPlaneSteps.start",
                        "DataStoreSteps.admit",
                        "DeletionSteps.exclude",
                        "DeletionSteps.mark",
                        "DeletionSteps.remove",
                        "DeletionSteps.retain",
                        "DeletionSteps.stopControlPlane",
                        "DeletionSteps.stopEtcd",
                        "DeletionSteps.wipe",
                        "EncryptionKeySteps.createKey",
                        "EndpointSteps.expose",
                        "EtcdSteps.roll",
                        "EtcdSteps.start",
                        "HibernationSteps.fallAsleep",
                        "HibernationSteps.keepAwake",
                        "HibernationSteps.stopMembers",
                        "HibernationSteps.stopReplicas",
                        "HibernationSteps.takeSnapshots",
                        "HibernationSteps.wake",
                        "ReadinessSteps.awaitReady",
                        "ReadinessSteps.awaitRollout",
                        "SpecSteps.record",
                        "VolumeSteps.grow");
    }
}
