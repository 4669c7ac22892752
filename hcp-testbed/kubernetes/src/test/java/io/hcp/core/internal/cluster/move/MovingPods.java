package io.hcp.core.internal.cluster.move;

import static io.hcp.api.model.DataStoreProfile.DEDICATED_ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.testbed.cluster.Databases;
import io.hcp.testbed.cluster.RemediedPods;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.provider.Arguments;

/** A simulated under cluster with a shared etcd and a PostgreSQL server, between which tenant acme moves. */
abstract class MovingPods extends RemediedPods {
    static final String SHARED = "shared";
    static final String POSTGRESQL = "postgresql";
    static final List<String> STORES = List.of(DEDICATED_ETCD, SHARED, POSTGRESQL);
    static final TenantControlPlane PLAIN = ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.DELETE));
    private static final String PODS = "pods/default/";

    @SuppressWarnings("NullAway.Init")
    Databases databases;

    @BeforeEach
    void openWorld() {
        world = SharingWorld.open();
        databases = new Databases(world.time());
        with(hcp -> hcp.apply(DataStore.builder()
                .name(POSTGRESQL)
                .postgresql(p -> p.server("postgresql.example:5432")
                        .administrator("etcd-root")
                        .signer("etcd-tenants"))
                .build()));
    }

    static Stream<Arguments> directions() {
        return STORES.stream()
                .flatMap(from -> STORES.stream().filter(to -> !to.equals(from)).map(to -> Arguments.of(from, to)));
    }

    @Override
    protected void with(Consumer<HostedControlPlanes> work) {
        with(world.open(), work);
    }

    void with(FakeUnderCluster cluster, Consumer<HostedControlPlanes> work) {
        UnderCluster withDatabases = (UnderCluster) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {UnderCluster.class}, (proxy, method, arguments) -> {
                    try {
                        return method.getName().equals("connectors")
                                ? new Connectors(cluster.connectors().etcd(), Optional.of(databases))
                                : method.invoke(cluster, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        try (HostedControlPlanes hcp =
                HostedControlPlanes.on(new ClusterBackend(withDatabases, cluster.time(), new Random(1)))) {
            work.accept(hcp);
        }
    }

    static TenantControlPlane in(String store) {
        return Stores.at(PLAIN, store);
    }

    static TenantControlPlane moving(String from, String to) {
        return PLAIN.withDataStore(in(from).dataStore().movedTo(to));
    }

    /** Creates the tenant with two objects. */
    void createIn(String store, TenantControlPlane spec) {
        apply(Stores.at(spec, store));
        write(store, "one");
        write(store, "two");
        reconcile();
    }

    /** Changes {@code dataStore} in the custom resource, as kubectl does. */
    void editTo(TenantControlPlane spec) {
        edit(
                OWN,
                resource -> resource.with(spec.dataStore().name().orElse(null), "spec", "dataStore", "name")
                        .with(spec.dataStore().moveFrom().orElse(null), "spec", "dataStore", "moveFrom")
                        .with(
                                Stores.hasOwnEtcd(spec.dataStore())
                                        ? resource.object("spec", "dataStore").get("etcd")
                                        : null,
                                "spec",
                                "dataStore",
                                "etcd"));
    }

    FakeEtcd etcd(String store) {
        return switch (store) {
            case SHARED -> world.etcd();
            case POSTGRESQL -> databases.find(ID).orElseThrow();
            default -> world.ownEtcd("acme-etcd");
        };
    }

    static String prefix(String store) {
        return store.equals(SHARED) ? "/" + ID + "/" : "/registry/";
    }

    void write(String store, String name) {
        etcd(store).store(new KeyValue(Octets.utf8(prefix(store) + PODS + name), Octets.utf8(name), 0));
    }

    List<String> stored(String store) {
        return etcd(store).entries(KeyRange.below(prefix(store) + PODS)).stream()
                .map(entry -> entry.value().text())
                .toList();
    }

    void delete(String store, String name) {
        var _ = asRoot(store, keys -> keys.delete(KeyRange.only(Octets.utf8(prefix(store) + PODS + name))));
    }

    long revision(String store) {
        return asRoot(
                store, keys -> keys.read(KeyRange.all(), EtcdKeys.LATEST, 1).revision());
    }

    private long asRoot(String store, ToLongFunction<EtcdKeys> work) {
        if (store.equals(SHARED)) {
            AtomicLong result = new AtomicLong();
            SharingWorld.asRoot(world, client -> result.set(work.applyAsLong(client.keys())));
            return result.get();
        }
        FakeEtcd etcd = etcd(store);
        try (EtcdClient client =
                new ContractEtcd(etcd.connector(), etcd.endpoints(), ContractEtcd.newAuthority()).as("root")) {
            return work.applyAsLong(client.keys());
        }
    }

    /** Returns the datastores in which an API server of the tenant could write. */
    List<String> writable() {
        return STORES.stream()
                .filter(store -> switch (store) {
                    case SHARED -> world.etcd().users().containsKey(ID);
                    case POSTGRESQL -> databases.serve(ID).isPresent();
                    default -> world.objects().containsKey("Pod acme-etcd-0");
                })
                .toList();
    }

    /** Returns the datastores that have anything of the tenant, or its finalizer. */
    List<String> used() {
        return STORES.stream()
                .filter(store -> switch (store) {
                    case SHARED ->
                        !world.etcd().entries(KeyRange.below(prefix(SHARED))).isEmpty() || hasFinalizer(store);
                    case POSTGRESQL -> databases.find(ID).isPresent() || hasFinalizer(store);
                    default ->
                        world.objects().keySet().stream()
                                .anyMatch(id -> id.contains("acme-etcd") && !id.equals("Secret acme-etcd"));
                })
                .toList();
    }

    private boolean hasFinalizer(String store) {
        return object("DataStore " + store)
                .texts("metadata", "finalizers")
                .toString()
                .contains(ID);
    }

    /** Asserts that the tenant serves its objects from this datastore, and cannot write to another. */
    void assertServesFrom(String store) {
        PodView template = new DeploymentView(object("Deployment acme")).template();
        assertThat(template.runs("kine")).isEqualTo(store.equals(POSTGRESQL));
        assertThat(template.mentions("--etcd-prefix=/" + ID)).isEqualTo(store.equals(SHARED));
        assertThat(world.apiServers().ready("acme")).isNotEmpty();
        assertThat(stored(store)).contains("one", "two");
    }

    void assertSettledIn(String store) {
        assertServesFrom(store);
        assertThat(writable()).containsExactly(store);
        with(hcp -> {
            assertThat(hcp.plan("acme").steps()).isEmpty();
            assertThat(hcp.plan("acme").obstacles()).isEmpty();
        });
    }

    Optional<String> condition() {
        return new StatusView(object(OWN)).condition(Condition.DATA_MOVED).map(Condition::reason);
    }
}
