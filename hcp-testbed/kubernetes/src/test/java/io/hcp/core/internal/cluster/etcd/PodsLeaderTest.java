package io.hcp.core.internal.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.testbed.Overrides;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PodsLeaderTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.35.4")
            .dataStore(store -> store.etcd(etcd -> etcd.members(3)))
            .build();

    private final UnderWorld world = new UnderWorld();

    @Test
    void rollingUpdate_ofThreeMembers_neverStopsTheLeader() {
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            hcp.apply(ACME).awaitReady(LIMIT);
            List<String> before = memberUids();
            int lost = world.ownEtcd("acme-etcd").lostLeaders();

            hcp.apply(withChangedEtcd(ACME)).awaitReady(LIMIT);

            assertThat(memberUids()).doesNotContainAnyElementsOf(before);
            assertThat(world.ownEtcd("acme-etcd").lostLeaders()).isEqualTo(lost);
        }
    }

    @Test
    void plan_threeMembersWithoutConnector_warnsOfEachRoll() {
        try (HostedControlPlanes hcp = withoutConnector()) {
            assertThat(reasonsToRoll(hcp, ACME))
                    .allSatisfy(reason -> assertThat(reason)
                            .contains("Warning: without an etcd connector", "etcd(new GrpcEtcdConnector())"));
        }
    }

    @Test
    void plan_interruptedVolumeGrowthWithoutConnector_warnsOfTheRoll() {
        TenantControlPlane larger = interruptGrowthWithoutStatefulSet();

        try (HostedControlPlanes hcp = withoutConnector()) {
            assertThat(etcdRolls(hcp.plan(larger)).map(PlanStep::reason))
                    .singleElement(STRING)
                    .contains("Warning: without an etcd connector");
        }
    }

    /** Crashes one write later in each growth, until etcd is left without a StatefulSet. Returns the last spec. */
    private TenantControlPlane interruptGrowthWithoutStatefulSet() {
        TenantControlPlane spec = ACME;
        for (int write = 1; write <= 30; write++) {
            try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
                hcp.apply(spec).awaitReady(LIMIT);
            }
            spec = GrowingPods.sized(ACME, (8 + write) + "Gi");
            applyAndCrash(spec, write);
            if (!world.objects().containsKey(GrowingPods.SET)) {
                return spec;
            }
        }
        throw new AssertionError("no crash left etcd without a StatefulSet");
    }

    private void applyAndCrash(TenantControlPlane spec, int write) {
        var _ = catchThrowable(() -> {
            try (HostedControlPlanes hcp = InMemoryPods.on(world.open().crashAt(write, true))) {
                hcp.apply(spec).awaitReady(LIMIT);
            }
        });
        world.time().advance(UnderWorld.LEASE_LASTS);
    }

    @Test
    void plan_threeMembersWithConnector_doesNotWarn() {
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            assertThat(reasonsToRoll(hcp, ACME)).noneMatch(reason -> reason.contains("Warning"));
        }
    }

    @Test
    void plan_oneMemberWithoutConnector_doesNotWarn() {
        try (HostedControlPlanes hcp = withoutConnector()) {
            assertThat(reasonsToRoll(hcp, ACME.withDataStore(store -> store.etcd(etcd -> etcd.members(1)))))
                    .noneMatch(reason -> reason.contains("Warning"));
        }
    }

    /** Creates the tenant, and returns the reasons of the etcd rolls in a spec change, a rotation and an upgrade. */
    private static List<String> reasonsToRoll(HostedControlPlanes hcp, TenantControlPlane tenant) {
        hcp.apply(tenant).awaitReady(LIMIT);
        List<Plan> plans = List.of(
                hcp.plan(withChangedEtcd(tenant)),
                hcp.rotations().plan("acme", Rotation.revoking()),
                hcp.upgrades().plan("acme", Upgrade.to("1.37.2")));
        assertThat(plans).allSatisfy(plan -> assertThat(etcdRolls(plan)).isNotEmpty());
        return plans.stream()
                .flatMap(PodsLeaderTest::etcdRolls)
                .map(PlanStep::reason)
                .toList();
    }

    private static Stream<PlanStep> etcdRolls(Plan plan) {
        return plan.steps().stream().filter(step -> step.id().startsWith(StepIds.ROLL_DATASTORE));
    }

    private static TenantControlPlane withChangedEtcd(TenantControlPlane tenant) {
        return tenant.withDataStore(
                store -> store.etcd(tenant.dataStore().etcd().withSnapshotCount(5_000L)));
    }

    private HostedControlPlanes withoutConnector() {
        UnderCluster cluster =
                Overrides.instead(UnderCluster.class, world.open(), "connectors", arguments -> Connectors.NONE);
        return HostedControlPlanes.on(new ClusterBackend(cluster, world.time(), new Random(1)));
    }

    private List<String> memberUids() {
        return IntStream.range(0, 3)
                .mapToObj(ordinal -> Objects.requireNonNull(world.objects().get("Pod acme-etcd-" + ordinal))
                        .uid()
                        .orElseThrow())
                .toList();
    }
}
