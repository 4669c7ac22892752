package io.hcp.core.internal.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A process was killed after deleting a tenant's workloads and before deleting their pods, which are now orphaned. */
@Tag("data-safety")
class PodsOrphansTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final TenantControlPlane OWN = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.35.4")
            .tenantId("t234bcdfghjkmnpq")
            .build();
    private static final TenantControlPlane SHARING = SharingWorld.tenant("acme", "t234bcdfghjkmnpq");

    private final UnderWorld world = SharingWorld.open();

    private void with(Consumer<HostedControlPlanes> work) {
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            work.accept(hcp);
        }
    }

    private Set<String> pods() {
        Set<String> uids = new TreeSet<>();
        world.objects().forEach((id, object) -> {
            if (id.startsWith("Pod ")) {
                uids.add(id + " " + object.uid().orElseThrow());
            }
        });
        return uids;
    }

    static List<TenantControlPlane> tenants() {
        return Stream.of(OWN, SHARING)
                .map(tenant -> tenant.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN)))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("tenants")
    void delete_retainedTenantWithPodsWithoutWorkloads_endsThem(TenantControlPlane tenant) {
        with(hcp -> hcp.apply(tenant).awaitReady(LIMIT));
        world.destroy("Deployment acme", DeletionPropagation.ORPHAN);
        assertThat(pods()).isNotEmpty();

        with(hcp -> hcp.delete("acme").await(LIMIT));

        assertThat(pods()).isEmpty();
        with(hcp -> hcp.apply(tenant).awaitReady(LIMIT));
    }

    /** The datastore was to be deleted too, until a user changed the deletion policy. */
    @Test
    void delete_etcdWithoutWorkloadToo_endsAllPodsAndKeepsTheData() {
        TenantControlPlane kept = tenants().get(0);
        with(hcp -> hcp.apply(kept).awaitReady(LIMIT));
        String claim = "PersistentVolumeClaim data-acme-etcd-0";
        var uid = Objects.requireNonNull(world.objects().get(claim)).uid();
        world.destroy("StatefulSet acme-etcd", DeletionPropagation.ORPHAN);
        world.destroy("Deployment acme", DeletionPropagation.ORPHAN);

        with(hcp -> hcp.delete("acme").await(LIMIT));

        assertThat(pods()).isEmpty();
        with(hcp -> hcp.apply(kept).awaitReady(LIMIT));
        assertThat(Objects.requireNonNull(world.objects().get(claim)).uid()).isEqualTo(uid);
    }

    /** The orphaned pods would write stale state into the restored data. */
    @Test
    void restore_podsWithoutWorkload_endsThemFirst(@TempDir Path directory) {
        with(hcp -> hcp.apply(OWN).awaitReady(LIMIT));
        SnapshotKey key = SnapshotKey.generate();
        Path file = directory.resolve("acme.age");
        with(hcp -> {
            try {
                var _ = hcp.get("acme").orElseThrow().snapshot(Files.newOutputStream(file), key.recipient());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        world.destroy("Deployment acme", DeletionPropagation.ORPHAN);
        Set<String> before = pods();

        with(hcp -> hcp.restore("acme", SnapshotFile.of(file, key.identity())).awaitReady(LIMIT));

        assertThat(pods()).doesNotContainAnyElementsOf(before);
    }
}
