package io.hcp.core.internal.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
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

            hcp.apply(ACME.withDataStore(
                            store -> store.etcd(ACME.dataStore().etcd().withSnapshotCount(5_000L))))
                    .awaitReady(LIMIT);

            assertThat(memberUids()).doesNotContainAnyElementsOf(before);
            assertThat(world.ownEtcd("acme-etcd").lostLeaders()).isEqualTo(lost);
        }
    }

    private List<String> memberUids() {
        return IntStream.range(0, 3)
                .mapToObj(ordinal -> Objects.requireNonNull(world.objects().get("Pod acme-etcd-" + ordinal))
                        .uid()
                        .orElseThrow())
                .toList();
    }
}
