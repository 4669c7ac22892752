package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.ManagedEtcd;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.DataStoreFile;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Base class for tests of datastore {@code shared}, a managed etcd in the simulated under cluster. */
abstract class ManagedEtcdPods {
    static final Duration LIMIT = Duration.ofMinutes(10);
    static final SnapshotKey KEY = SnapshotKey.generate();
    static final TenantControlPlane ACME = SharingWorld.tenant("acme", "t234bcdfghjkmnpq");
    static final TenantControlPlane GLOBE = SharingWorld.tenant("globe", "t345cdfghjkmnpqr");

    UnderWorld world = new UnderWorld();

    static DataStore store(int members) {
        return store(etcd -> etcd.members(members));
    }

    static DataStore store(Consumer<ManagedEtcd.Builder> etcd) {
        return DataStore.builder().name("shared").managedEtcd(etcd).build();
    }

    void with(Consumer<HostedControlPlanes> work) {
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            work.accept(hcp);
        }
    }

    void apply(DataStore store) {
        with(hcp -> hcp.sharedDataStores().apply(store));
    }

    void create(TenantControlPlane tenant) {
        with(hcp -> hcp.apply(tenant).awaitReady(LIMIT));
    }

    /** Starts over with a datastore of this many members, and a tenant that has written one key. */
    void begin(int members) {
        world = new UnderWorld();
        apply(store(members));
        create(ACME);
        write(ACME, "one");
    }

    /** Runs work in a process that is killed after this many writes. Returns false if the work ends before that. */
    boolean killAfter(int write, Consumer<HostedControlPlanes> work) {
        FakeUnderCluster victim = world.open().crashAt(write, true);
        try (HostedControlPlanes hcp = InMemoryPods.on(victim)) {
            work.accept(hcp);
        } catch (HcpException | Crashed e) {
            assertThat(victim.isCrashed()).as("%s", e).isTrue();
        }
        world.time().advance(UnderWorld.LEASE_LASTS);
        return victim.isCrashed();
    }

    FakeEtcd etcd() {
        return world.ownEtcd("shared--etcd");
    }

    void write(TenantControlPlane tenant, String name) {
        etcd().store(new KeyValue(Octets.utf8(pods(tenant) + name), Octets.utf8(name), 0));
    }

    List<String> stored(TenantControlPlane tenant) {
        return etcd().entries(KeyRange.below(pods(tenant))).stream()
                .map(entry -> entry.value().text())
                .toList();
    }

    private static String pods(TenantControlPlane tenant) {
        return "/" + tenant.tenantId().orElseThrow() + "/pods/";
    }

    ClusterObject object(String id) {
        return Objects.requireNonNull(world.objects().get(id), id);
    }

    List<PodView> members() {
        return world.objects().values().stream()
                .filter(object -> object.id().startsWith("Pod shared--etcd-"))
                .map(PodView::new)
                .toList();
    }

    void loseVolume(int member) {
        world.destroy("PersistentVolumeClaim data-shared--etcd-" + member);
        world.destroy("Pod shared--etcd-" + member);
        world.time().advance(Duration.ofMinutes(1));
    }

    long revision() {
        var client = new ContractEtcd(etcd().connector(), etcd().endpoints(), ContractEtcd.newAuthority());
        try (EtcdClient root = client.as("root")) {
            return root.keys().read(KeyRange.all(), EtcdKeys.LATEST, 1).revision();
        }
    }

    DataStoreFile snapshot(Path directory) {
        Path file = directory.resolve("shared.age");
        with(hcp -> {
            try {
                var _ = hcp.dataStore("shared").orElseThrow().snapshot(Files.newOutputStream(file), KEY.recipient());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return DataStoreFile.of(file, KEY.identity());
    }

    /** Asserts that this many voting members are ready, and that applying the spec again would write nothing. */
    void assertSettled(DataStore store) {
        int members = store.managedEtcd().orElseThrow().members();
        assertThat(members()).hasSize(members).allMatch(PodView::isReady);
        assertThat(etcd().endpoints()).hasSize(members);
        assertThat(object("DataStore shared").texts("status", "volumes")).hasSize(members);
        SortedMap<String, ClusterObject> before = world.objects();
        apply(store);
        assertThat(world.objects()).isEqualTo(before);
    }

    void annotate(String id, String key, String value) {
        try (FakeUnderCluster kubectl = world.open()) {
            var _ = kubectl.objects().replaceAsUser(object(id).withAnnotation(key, value));
        }
    }
}
