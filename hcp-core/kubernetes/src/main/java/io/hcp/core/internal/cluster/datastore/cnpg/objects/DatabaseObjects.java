package io.hcp.core.internal.cluster.datastore.cnpg.objects;

import io.hcp.api.model.CloudNativePg;
import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.Toleration;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.Credential;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Renders the CloudNativePG objects of a datastore. Objects that hold data have no owner reference, because the garbage
 * collector would delete them while tenants still use them. No I/O.
 *
 * @param store the name of the datastore
 * @param storeUid the UID of the DataStore that the cluster was created for, which may no longer exist
 * @see <a href="https://cloudnative-pg.io/documentation/1.30/cloudnative-pg.v1/">CloudNativePG API reference</a>
 */
public record DatabaseObjects(
        String namespace,
        String store,
        String storeUid,
        CloudNativePg desired,
        ArchiveHistory archives,
        ArchiveChecksums checksums) {
    /** The label on every object created for a datastore. Its value is the DataStore's UID at creation time. */
    public static final String STORE_UID = ObjectMetadata.STORE_UID_LABEL;

    /** The label on temporary point-in-time recovery clusters. Its value is the name of the datastore. */
    public static final String PAST_OF = "hcp.io/past-of";

    /**
     * The timeout of PostgreSQL's smart shutdown, which rejects new connections and waits for open ones to end. The
     * default is three minutes. A short timeout is used, because kine never closes its connections.
     */
    private static final int SMART_SHUTDOWN_SECONDS = 10;

    private static final Duration AUTHORITY_LASTS = Duration.ofDays(3_650);

    /** The pg_hba rules. There are no passwords: each client presents a certificate whose common name is its role. */
    private static final List<String> LOGINS = List.of("hostssl all all all cert", "hostnossl all all all reject");

    /**
     * The SQL statements that the superuser runs once after initdb. They restrict who may connect, but keep the access
     * of the roles that pg_rewind and the metrics exporter use.
     */
    private static final List<String> FIRST = List.of(
            "ALTER ROLE hcp CREATEROLE CREATEDB",
            "CREATE ROLE streaming_replica LOGIN REPLICATION",
            "REVOKE CONNECT ON DATABASE postgres, template1 FROM PUBLIC",
            "GRANT CONNECT ON DATABASE postgres TO hcp, streaming_replica, pg_monitor",
            "GRANT EXECUTE ON FUNCTION pg_switch_wal() TO hcp");

    /** Returns the name of the Secret with the CA for server and client certificates. */
    public String authorityName() {
        return store + "-authority";
    }

    private ClusterObject object(Kind kind, String name) {
        return ClusterObject.named(kind, namespace, name)
                .with(
                        Map.of(ObjectMetadata.MANAGED_BY_LABEL, ObjectMetadata.MANAGER, STORE_UID, storeUid),
                        "metadata",
                        "labels");
    }

    /** Generates the CA and returns its Secret, with the entry names that both CloudNativePG and the library expect. */
    public ClusterObject authority(Clock clock) {
        Credential ca =
                CertificateAuthority.create(store, AUTHORITY_LASTS, clock).credential();
        String certificate = encoded(ca.certificatePem());
        String key = encoded(ca.keyPem());
        return object(Kind.SECRET, authorityName())
                .with(Map.of("ca.crt", certificate, "ca.key", key, "tls.crt", certificate, "tls.key", key), "data");
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Renders the Cluster object. */
    public ClusterObject cluster() {
        Map<String, Object> spec = common(desired.instances());
        spec.put(
                "bootstrap",
                Map.of(
                        "initdb",
                        Map.of(
                                "database",
                                "hcp",
                                "owner",
                                "hcp",
                                "postInitSQL",
                                FIRST,
                                "postInitApplicationSQL",
                                List.of(
                                        "REVOKE CONNECT ON DATABASE hcp FROM PUBLIC",
                                        "GRANT CONNECT ON DATABASE hcp TO pg_monitor"))));
        archive().ifPresent(archive -> spec.putAll(archive.writing(serverName(archives.present()))));
        ClusterObject cluster = object(Kind.DATABASE_CLUSTER, store).with(spec, "spec");
        if (archive().filter(ArchiveSettings::omitsChecksums).isPresent()) {
            cluster = cluster.withAnnotation(ArchiveChecksums.ANNOTATION, "when_required");
        }
        return archives.former().isEmpty()
                ? cluster
                : cluster.with(archives.text(), "metadata", "annotations", ArchiveHistory.ANNOTATION);
    }

    public DatabaseObjects with(ArchiveHistory history) {
        return new DatabaseObjects(namespace, store, storeUid, desired, history, checksums);
    }

    private Optional<ArchiveSettings> archive() {
        return desired.backup().map(backup -> new ArchiveSettings(store, backup, checksums));
    }

    /**
     * Returns the name of a WAL archive's folder in the bucket. The name is unique for each PostgreSQL cluster and
     * major version, so that archives never overwrite each other.
     */
    public String serverName(int archive) {
        String first = store + "-" + storeUid;
        return archive == 0
                ? first
                : first + "-" + archive + "-pg"
                        + image(archive).flatMap(ArchiveHistory::major).orElse(0);
    }

    private Optional<String> image(int archive) {
        return archives.image(archive).or(desired::imageName);
    }

    private Map<String, Object> volume(Quantity size) {
        Map<String, Object> volume = new LinkedHashMap<>(Map.of("size", size.toString()));
        desired.storageClassName().ifPresent(name -> volume.put("storageClass", name));
        return volume;
    }

    private Map<String, Object> affinity() {
        Map<String, Object> affinity = new LinkedHashMap<>();
        if (desired.separateNodes()) {
            affinity.put("podAntiAffinityType", "required");
        }
        if (!desired.nodeSelector().isEmpty()) {
            affinity.put("nodeSelector", desired.nodeSelector());
        }
        if (!desired.tolerations().isEmpty()) {
            affinity.put(
                    "tolerations",
                    desired.tolerations().stream()
                            .map(DatabaseObjects::toleration)
                            .toList());
        }
        return affinity;
    }

    private static Map<String, Object> toleration(Toleration desired) {
        Map<String, Object> fields = new LinkedHashMap<>();
        desired.key().ifPresent(key -> fields.put("key", key));
        desired.operator().ifPresent(operator -> fields.put("operator", operator.toString()));
        desired.value().ifPresent(value -> fields.put("value", value));
        desired.effect().ifPresent(effect -> fields.put("effect", effect.toString()));
        desired.tolerationSeconds().ifPresent(time -> fields.put("tolerationSeconds", time.toSeconds()));
        return fields;
    }

    private Map<String, Object> common(int instances) {
        Map<String, Object> postgresql = new LinkedHashMap<>();
        SortedMap<String, String> parameters =
                new TreeMap<>(Map.of("max_connections", "1000", "archive_timeout", "60s"));
        parameters.putAll(desired.parameters());
        postgresql.put("parameters", parameters);
        postgresql.put("pg_hba", LOGINS);
        if (instances > 1) {
            postgresql.put(
                    "synchronous",
                    Map.of("method", "any", "number", 1, "dataDurability", "required", "failoverQuorum", true));
        }
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("instances", instances);
        desired.imageName().ifPresent(image -> spec.put("imageName", image));
        spec.put("resources", resources());
        spec.put("affinity", affinity());
        spec.values().removeIf(Map.of()::equals);
        desired.priorityClassName().ifPresent(name -> spec.put("priorityClassName", name));
        archive().ifPresent(archive -> spec.putAll(archive.access()));
        spec.put("enableSuperuserAccess", false);
        spec.put("smartShutdownTimeout", SMART_SHUTDOWN_SECONDS);
        spec.put("certificates", Map.of("serverCASecret", authorityName(), "clientCASecret", authorityName()));
        spec.put("storage", volume(desired.storageSize()));
        desired.walStorageSize().ifPresent(size -> spec.put("walStorage", volume(size)));
        spec.put("postgresql", postgresql);
        return spec;
    }

    /**
     * Returns the resource requests and limits. CloudNativePG applies them to every container of a PostgreSQL instance
     * and of its setup Jobs.
     */
    private Map<String, Object> resources() {
        Map<String, Object> resources = new LinkedHashMap<>();
        resources.put("requests", amounts(desired.resources().requests()));
        resources.put("limits", amounts(desired.resources().limits()));
        resources.values().removeIf(Map.of()::equals);
        return resources;
    }

    private static Map<String, Object> amounts(ComputeResources resources) {
        Map<String, Object> amounts = new LinkedHashMap<>();
        resources.cpu().ifPresent(cpu -> amounts.put("cpu", cpu.toString()));
        resources.memory().ifPresent(memory -> amounts.put("memory", memory.toString()));
        return amounts;
    }

    /**
     * Renders the ScheduledBackup, which takes a base backup immediately and then every night. Empty if no backup is
     * configured.
     *
     * @param cluster the stored Cluster, which owns the schedule
     */
    public Optional<ClusterObject> schedule(ClusterObject cluster) {
        return archive()
                .map(archive -> ownedBy(cluster, Kind.BACKUP_SCHEDULE)
                        .with(archive.baseBackup(), "spec")
                        // This schedule means 02:00 every day: the first field is seconds.
                        .with("0 0 2 * * *", "spec", "schedule")
                        .with(true, "spec", "immediate")
                        // Backup objects get no owner, so that they outlive the cluster.
                        .with("none", "spec", "backupOwnerReference"));
    }

    /**
     * Renders the first Backup for the new WAL archive after a major upgrade. Returns empty if there was no such
     * upgrade, or if no backup is configured.
     */
    public Optional<ClusterObject> baseBackup() {
        return archive()
                .filter(any -> archives.present() > 0)
                .map(archive ->
                        object(Kind.BASE_BACKUP, serverName(archives.present())).with(archive.baseBackup(), "spec"));
    }

    /**
     * Renders the ObjectStore from which the Barman Cloud plugin reads the archive's location. {@code cluster} is the
     * stored Cluster, and becomes the owner of the ObjectStore.
     */
    public Optional<ClusterObject> objectStore(ClusterObject cluster) {
        return archive()
                .filter(archive -> archive.backup().plugin())
                .map(archive -> ownedBy(cluster, Kind.OBJECT_STORE)
                        .with(archive.objectStore(desired.resources().limits()), "spec"));
    }

    private ClusterObject ownedBy(ClusterObject cluster, Kind kind) {
        Map<String, String> owner = Map.of(
                "apiVersion",
                cluster.kind().apiVersion(),
                "kind",
                cluster.kind().name(),
                "name",
                cluster.name(),
                "uid",
                cluster.uid().orElseThrow());
        return object(kind, store).with(List.of(owner), "metadata", "ownerReferences");
    }

    /** Renders a Cluster that recovers this datastore to a point in time. */
    public ClusterObject past(String name, Instant moment) {
        Map<String, Object> spec = common(1);
        spec.put(
                "bootstrap",
                Map.of("recovery", Map.of("source", store, "recoveryTarget", Map.of("targetTime", moment.toString()))));
        int archive = archives.at(moment);
        image(archive).ifPresent(image -> spec.put("imageName", image));
        spec.put("externalClusters", List.of(archive().orElseThrow().source(serverName(archive))));
        return ClusterObject.named(Kind.DATABASE_CLUSTER, namespace, name)
                .with(
                        Map.of(ObjectMetadata.MANAGED_BY_LABEL, ObjectMetadata.MANAGER, PAST_OF, store),
                        "metadata",
                        "labels")
                .with(spec, "spec")
                // Clients verify the certificate against the name of the datastore's regular Service.
                .with(List.of(store + "-rw"), "spec", "certificates", "serverAltDNSNames");
    }
}
