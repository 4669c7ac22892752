package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.ControlPlane;
import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tenants whose pods cannot start, since there is no node for them or no such image. */
class PodsFirstAttemptTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.35.4")
            .build();

    private final UnderWorld world = new UnderWorld();
    private final FakeUnderCluster cluster = world.open();
    private final CountDownLatch waits = new CountDownLatch(1);

    /** Blocks the operation once it waits for pods, until it is cancelled. */
    private void holdUp() {
        cluster.later(Duration.ofSeconds(20), () -> {
            waits.countDown();
            try {
                assertThat(new CountDownLatch(1).await(10, TimeUnit.MINUTES))
                        .as("cancelled in time")
                        .isTrue();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETE", "RETAIN"})
    void delete_podsNeverStart_cancelsTheOperationAndDeletes(DeletionPolicy policy) throws Exception {
        world.breakPods(pod -> true);
        holdUp();
        try (HostedControlPlanes hcp = InMemoryPods.on(cluster)) {
            Operation creation = hcp.apply(ACME.withLifecycle(lifecycle -> lifecycle.deletionPolicy(policy)))
                    .operation()
                    .orElseThrow();
            assertThat(waits.await(10, TimeUnit.MINUTES)).isTrue();

            hcp.delete("acme").await(LIMIT);

            assertThatThrownBy(() -> creation.await(LIMIT))
                    .isInstanceOfSatisfying(
                            HcpException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.CANCELLED));
            assertThat(hcp.list()).isEmpty();
        }
        assertThat(world.objects().keySet()).noneMatch(id -> id.startsWith("Pod "));
    }

    /** No final snapshot can be taken of a datastore that never had a volume. */
    @Test
    @Tag("data-safety")
    void delete_noNodeWasEverThere_leavesNoSnapshotAndIsDone() throws Exception {
        world.applyAsOther(ClusterObject.named(Kind.NODE, "", "other"));
        holdUp();
        try (HostedControlPlanes hcp = InMemoryPods.on(cluster)) {
            TenantControlPlane nowhere = ACME.withControlPlane(
                            plane -> plane.pods(pods -> pods.putNodeSelector("pool", "missing")))
                    .withDataStore(
                            store -> store.etcd(etcd -> etcd.pods(pods -> pods.putNodeSelector("pool", "missing"))))
                    .withLifecycle(lifecycle -> lifecycle
                            .deletionPolicy(DeletionPolicy.SNAPSHOT)
                            .snapshotRecipient(SnapshotKey.generate().recipient()));
            var _ = hcp.apply(nowhere);
            assertThat(waits.await(10, TimeUnit.MINUTES)).isTrue();

            hcp.delete("acme").await(LIMIT);

            assertThat(hcp.list()).isEmpty();
        }
    }

    /** The steps of etcd and of the replicas share the pod that tests images, so they must not run at the same time. */
    @Test
    void plan_neverServedAndStatefulSetDeleted_rollsTheReplicasAfterEtcd() {
        TenantControlPlane three = ACME.withDataStore(store -> store.etcd(etcd -> etcd.members(3)));
        world.breakPods(pod -> true);
        try (HostedControlPlanes hcp = InMemoryPods.on(cluster)) {
            assertThatThrownBy(() -> hcp.apply(three).awaitReady(LIMIT)).isInstanceOf(HcpException.class);
            world.destroy("StatefulSet acme-etcd");

            List<PlanStep> steps = hcp.plan(three.withControlPlane(
                            plane -> plane.apiServer(server -> server.putExtraArg("max-requests-inflight", "401"))))
                    .steps();

            assertThat(steps)
                    .filteredOn(step -> step.id().equals("roll control plane"))
                    .singleElement()
                    .satisfies(roll -> assertThat(roll.after()).contains(StepIds.ADD_MEMBERS));
        }
    }

    @Test
    void apply_returned_tenantIsKnownToOthers() {
        try (HostedControlPlanes hcp = InMemoryPods.on(cluster);
                HostedControlPlanes other = InMemoryPods.on(world.open())) {
            ControlPlane acme = hcp.apply(ACME);
            assertThat(other.get("acme")).isPresent();
            acme.awaitReady(LIMIT);
        }
    }
}
