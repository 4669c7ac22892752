package io.hcp.testbed.stored;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdIdentity;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.cluster.adoption.KamajiTenant;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.datastore.EtcdTenancy;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import io.hcp.testbed.fake.VirtualTime;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** A fake under cluster with the objects that an earlier version stored, including shared datastores and ready pods. */
final class StoredWorld {
    /** The objects from a fake under cluster, with each kind of datastore. */
    static final String IMAGINED = "imagined.json.gz";

    /** The objects from a real API server. */
    static final String SERVED = "served.json.gz";

    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final Duration PODS_READY = Duration.ofMinutes(1);

    /** More revisions than the tenants had created in their shared etcd. */
    private static final int CHANGES = 1_000;

    private final UnderWorld world = new UnderWorld();
    private final MemoryDatabases databases = new MemoryDatabases();
    private final Map<String, Object> stored;

    private StoredWorld(Map<String, Object> stored) {
        this.stored = stored;
        world.time().advance(Duration.between(VirtualTime.BEGINNING, Instant.parse(text("at"))));
        if (!texts("etcdUsers").isEmpty()) {
            fillEtcd();
        }
        texts("databases").forEach(databases::admit);
        world.restore(objects("objects"));
        var _ = world.objects(); // the fake controllers create the pods on the first read
        world.time().advance(PODS_READY);
    }

    /**
     * Opens what was stored.
     *
     * @param format for example {@code format-1}
     * @param file {@link #IMAGINED} or {@link #SERVED}
     */
    @SuppressWarnings("unchecked")
    static StoredWorld open(String format, String file) {
        try (InputStream json = new GZIPInputStream(StoredFiles.open(format, file))) {
            return new StoredWorld(JSON.unmarshal(json, Map.class));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    UnderWorld world() {
        return world;
    }

    /** Returns the specs as the earlier version read them, by tenant name. */
    @SuppressWarnings("unchecked")
    Map<String, String> descriptions() {
        return (Map<String, String>) Objects.requireNonNull(stored.get("descriptions"));
    }

    /** Returns the objects that the earlier version installed in the under cluster. */
    List<Map<String, Object>> installed() {
        return trees("installed");
    }

    private List<ClusterObject> objects(String part) {
        return trees(part).stream().map(StoredWorld::object).toList();
    }

    private static ClusterObject object(Map<String, Object> tree) {
        if (!tree.containsKey("kind")) { // The fake of format 2 stored Kamaji's custom resource without its kind.
            return new ClusterObject(KamajiTenant.KIND, tree);
        }
        return Stream.concat(
                        Kind.OWNED.stream(),
                        Stream.of(
                                Kind.TENANT,
                                Kind.DATA_STORE,
                                Kind.VOLUME_CLAIM,
                                Kind.POD,
                                Kind.DATABASE_CLUSTER,
                                Kind.BACKUP_SCHEDULE))
                .filter(kind -> kind.name().equals(tree.get("kind"))
                        && kind.apiVersion().equals(tree.get("apiVersion")))
                .findFirst()
                .map(kind -> new ClusterObject(kind, tree))
                .orElseThrow(() -> new IllegalArgumentException("unknown kind " + tree.get("kind")));
    }

    private String text(String part) {
        return String.valueOf(stored.get(part));
    }

    @SuppressWarnings("unchecked")
    private List<String> texts(String part) {
        return (List<String>) Objects.requireNonNull(stored.get(part));
    }

    @SuppressWarnings("unchecked")
    private List<Map<String, Object>> trees(String part) {
        return (List<Map<String, Object>>) Objects.requireNonNull(stored.get(part));
    }

    @SuppressWarnings("unchecked")
    private void fillEtcd() {
        Map<String, String> values = (Map<String, String>) stored.getOrDefault("etcdValues", Map.of());
        world.etcd().laterBy(CHANGES);
        ClusterObject root = objects("objects").stream()
                .filter(object -> object.id().matches("Secret (store|etcd)-root"))
                .findFirst()
                .orElseThrow();
        EtcdIdentity identity = new EtcdIdentity(decoded(root, "tls.crt"), decoded(root, "tls.key"));
        EtcdAddress address = EtcdAddress.of(world.etcd().endpoints(), decoded(root, "ca.crt"), identity);
        try (EtcdClient etcd = world.etcd().connector().connect(address)) {
            texts("etcdUsers").stream()
                    .filter(user -> !user.equals("root"))
                    .forEach(user -> new EtcdTenancy(etcd, user).ensure());
            var _ = etcd.keys()
                    .put(texts("etcdKeys").stream()
                            .map(key ->
                                    new KeyValue(Octets.utf8(key), Octets.utf8(values.getOrDefault(key, "stored")), 0))
                            .toList());
        }
    }

    private static String decoded(ClusterObject secret, String key) {
        byte[] text = Base64.getDecoder().decode(secret.text("data", key).orElseThrow());
        return new String(text, StandardCharsets.UTF_8);
    }

    /** Wraps the cluster so that it also has a connector for the in-memory PostgreSQL server. */
    UnderCluster connected(FakeUnderCluster cluster) {
        Connectors connectors = new Connectors(cluster.connectors().etcd(), Optional.of(databases.connector()));
        return (UnderCluster) Proxy.newProxyInstance(
                StoredWorld.class.getClassLoader(), new Class<?>[] {UnderCluster.class}, (self, method, arguments) -> {
                    if (method.getName().equals("connectors")) {
                        return connectors;
                    }
                    try {
                        return method.invoke(cluster, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause() == null ? e : e.getCause();
                    }
                });
    }
}
