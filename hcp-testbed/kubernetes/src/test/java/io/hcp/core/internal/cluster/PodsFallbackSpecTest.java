package io.hcp.core.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Rotation;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.rollout.FailedChanges;
import io.hcp.core.internal.cluster.step.ClusterPlan;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.progress.ListenerDispatch;
import io.hcp.pki.RenewalPolicy;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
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

    /** The fallback is planned without validation, so an edit must not take its place. */
    @Test
    void maintain_rejectedSpecIsEditedBeforeAnyRequest_appliesNoInvalidSpec() {
        create(ACME);
        List<String> pods = podUids();
        int delay = 0;
        for (boolean edited = true; edited; delay++) {
            setGoawayChance("0.1");
            FakeUnderCluster cluster = world.open();
            AtomicBoolean hasRun = new AtomicBoolean();
            cluster.later(Duration.ofMillis(delay), () -> {
                setGoawayChance("0.2");
                hasRun.set(true);
            });
            try (Engine engine = new Engine(
                    new ClusterBackend(cluster, cluster.time(), new Random(1)),
                    new ListenerDispatch(HcpListener.NONE))) {
                Throwable refusal = catchThrowable(
                        () -> engine.reconcileInBackground("acme").await(LIMIT));
                edited = hasRun.get();
                assertThat(podUids()).as("after an edit at %d ms", delay).isEqualTo(pods);
                assertThat(refusal).hasMessageContaining("goaway-chance");
            }
        }
        assertThat(delay).isGreaterThan(10);
    }

    private void setGoawayChance(String invalid) {
        world.applyAsOther(ClusterObject.named(Kind.TENANT, "tenants", "acme")
                .with(invalid, "spec", "controlPlane", "apiServer", "extraArgs", "goaway-chance"));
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
