package io.hcp.core.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Rotation;
import io.hcp.core.internal.cluster.rollout.FailedChanges;
import io.hcp.core.internal.cluster.step.ClusterPlan;
import io.hcp.pki.RenewalPolicy;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The operator returns to the stored spec after it has reconciled a tenant with a fallback spec. */
class PodsFallbackSpecTest extends EncryptedPods {
    /** Asserts on the request itself, because a revocation also deletes Secrets, which causes a reconcile too. */
    @Test
    void afterFailure_revocationUsesTheFallbackSpec_requestsAnotherReconcile() {
        leaveARevocationPending();
        failToChangeTheControlPlane();
        try (FakeUnderCluster cluster = world.open()) {
            TenantNamespace namespace = new TenantNamespace(
                    cluster, cluster.time(), new Random(1), RenewalPolicy.DEFAULT, new FailedChanges(cluster.time()));
            TenantBase base = new TenantBase(namespace, "acme");
            TenantFeatures features = new TenantFeatures(base);
            ClusterPlan failed = features.planning.toReconcile(base.reader.read());
            base.changes.markReconciled(base.changes.count());
            HcpException failure = new HcpException(ErrorKind.TIMEOUT, "a pod is not ready", "wait");

            assertThat(features.fallback.afterFailure(failed.plan(), failure)).isPresent();

            assertThat(base.changes.takeUnreconciled()).isTrue();
        }
    }

    private void leaveARevocationPending() {
        create(ACME);
        Set<String> running = Set.copyOf(world.objects().keySet());
        world.breakPods(pod -> !running.contains(pod.id()));
        assertThatThrownBy(() -> rotate(Rotation.revoking())).hasMessageContaining("not ready");
    }

    private void failToChangeTheControlPlane() {
        assertThatThrownBy(() -> apply(ACME.withControlPlane(c -> c.replicas(3))))
                .hasMessageContaining("not ready");
    }
}
