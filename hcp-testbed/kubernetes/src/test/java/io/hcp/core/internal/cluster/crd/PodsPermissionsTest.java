package io.hcp.core.internal.cluster.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.EgressPolicy;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.testbed.cluster.Rights;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.cluster.UsageWorld;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The library's roles grant exactly the permissions that it uses. */
class PodsPermissionsTest {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.35.4")
            .tenantId("t234bcdfghjkmnpq")
            .networkProfile(n -> n.egressPolicy(EgressPolicy.RESTRICTED).underClusterCidrs("10.0.0.0/16"))
            .build();

    /** Permissions that the first library version needs to delete tenants. */
    private static final Set<String> BY_AN_EARLIER_VERSION =
            Set.of("delete statefulsets", "deletecollection services", "deletecollection persistentvolumeclaims");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @Test
    void roles_permissionsOfTheLibrary_areThoseThatItMakesUseOf() throws IOException {
        UnderWorld world = SharingWorld.open();
        FakeUnderCluster cluster = world.open();
        try (HostedControlPlanes hcp = InMemoryPods.on(cluster)) {
            live(hcp);
            hcp.apply(SharingWorld.store(world).withName("other"));
            hcp.apply(SharingWorld.store(world).withName("other"));
            hcp.apply(SharingWorld.tenant("globe", "t345cdfghjkmnpqr")).awaitReady(LIMIT);
            hcp.deleteDataStore("other");
            hcp.apply(DataStore.builder()
                    .name("managed")
                    .managedEtcd(etcd -> etcd.members(1))
                    .build());
            hcp.deleteDataStore("managed");
        }
        SortedSet<String> used = new TreeSet<>();
        cluster.requests().forEach(request -> used.addAll(Rights.needed(request)));
        used.addAll(BY_AN_EARLIER_VERSION);
        used.add("get pods/log"); // for the Konnectivity status, which is not simulated

        SortedSet<String> granted = granted(Set.of("hcp", "hcp-tenants"));
        assertThat(granted).containsAll(used);
        granted.removeAll(Rights.ofOperator()); // OperatorPermissionsTest sees each of these used
        assertThat(used).containsAll(granted);
    }

    private void live(HostedControlPlanes hcp) throws IOException {
        hcp.apply(ACME).awaitReady(LIMIT);
        SnapshotKey key = SnapshotKey.generate();
        Path file = directory.resolve("acme.age");
        var _ = hcp.get("acme").orElseThrow().snapshot(Files.newOutputStream(file), key.recipient());
        hcp.restore("acme", SnapshotFile.of(file, key.identity())).awaitReady(LIMIT);
        hcp.apply(ACME.withDataStore(d -> d.etcd(e -> e.snapshotCount(5_000)))).awaitReady(LIMIT);
        assertThat(hcp.list()).hasSize(1);
        hcp.apply(ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN)))
                .awaitReady(LIMIT);
        hcp.delete("acme").await(LIMIT);
        hcp.apply(ACME).awaitReady(LIMIT);
        hcp.delete("acme").await(LIMIT);
        TenantControlPlane onNodes = TenantControlPlane.builder()
                .name("nodes")
                .kubernetesVersion("1.35.4")
                .networkProfile(n -> n.exposure(ExposureType.NODE_PORT))
                .build();
        assertThatThrownBy(() -> hcp.apply(onNodes).awaitReady(LIMIT))
                .isInstanceOf(HcpException.class)
                .hasMessageContaining("no node");
    }

    /** Reading kubelet metrics needs a separate role. */
    @Test
    void roles_usage_isWhatMeasuringAsksForBeside() {
        UnderWorld world = new UnderWorld();
        world.applyAsOther(UsageWorld.node("n1"));
        FakeUnderCluster cluster = world.open();
        try (HostedControlPlanes hcp = InMemoryPods.on(cluster)) {
            hcp.apply(ACME).awaitReady(LIMIT);
            int before = cluster.requests().size();
            assertThat(hcp.fleet(Duration.ofSeconds(30)).nodes()).hasSize(1);
            SortedSet<String> used = new TreeSet<>();
            cluster.requests()
                    .subList(before, cluster.requests().size())
                    .forEach(request -> used.addAll(Rights.needed(request)));
            used.removeAll(granted(Set.of("hcp", "hcp-tenants")));
            assertThat(granted(Set.of("hcp-usage"))).containsExactlyElementsOf(used);
        }
    }

    private static SortedSet<String> granted(Set<String> roles) {
        return Rights.granted(InstalledObjects.all(), roles);
    }
}
