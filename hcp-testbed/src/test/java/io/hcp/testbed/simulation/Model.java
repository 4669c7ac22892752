package io.hcp.testbed.simulation;

import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.adoption.AdoptionStage;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.RecordAnnotation;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.cluster.Databases;
import io.hcp.testbed.cluster.KamajiWorld;
import io.hcp.testbed.fake.FakeApiServer;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.ServingCertificate;
import io.hcp.testbed.fake.StoredSecrets;
import io.hcp.testbed.fake.StoredValue;
import io.hcp.testbed.fake.UnderWorld;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Tracks the writes that tenant acme has acknowledged, and checks the invariants after each turn of any thread. */
final class Model {
    static final String RESTORE_BEGUN = "restore begun";
    static final String TENANT = "TenantControlPlane acme";
    static final String ID = "t234bcdfghjkmnpq";
    static final String NEIGHBOUR_ID = "t345cdfghjkmnpqr";
    static final String VALUE = "write-";

    private static final List<String> AUTHORITIES =
            List.of("Secret acme-ca", "Secret acme-etcd", "Secret acme-proxy", "Secret acme-sa");
    private static final String RESTORE_BEGUN_AT = "hcp.io/restore-begun-at";
    private static final Duration BETWEEN_WRITES = Duration.ofSeconds(3);

    private final UnderWorld world;
    private final SnapshotFiles snapshots;
    private final Trace trace;
    private final Databases databases;
    private final ManagedStore managed;
    private final History.Store store;
    private final List<Object> neighbour;
    private final String id;
    private final KeyInvariants keys;
    private final RequestInvariants requests = new RequestInvariants();
    private final RestoredPods restoredPods = new RestoredPods();

    private final Set<String> acknowledged = new TreeSet<>();
    /** The data of the CA Secrets, by object id. */
    private final Map<String, Object> authorities = new TreeMap<>();

    private Map<String, ClusterObject> objects = Map.of();
    private Optional<String> restoring = Optional.empty();

    /** The snapshot that the custom resource names. It differs from {@link #restoring} in an older copy. */
    private Optional<String> marker = Optional.empty();

    /** The last restore that a deletion interrupted. It is still unfinished if the retained tenant returns. */
    private Optional<String> interrupted = Optional.empty();

    private List<Optional<String>> markerTimes = List.of();
    private int requestedRestores;
    private int deletions;
    private boolean mayHaveLostData;
    private boolean hadOlderCopy;
    /** The policies that the tenant has had since its deletion began. */
    private final Set<String> policies = new TreeSet<>();

    private long nextWrite;

    /** The kind of datastore that the replicas last used. */
    private Driver driver;

    private enum Driver {
        DEDICATED,
        SHARED_ETCD,
        MANAGED_ETCD,
        POSTGRESQL;

        static Driver of(History.Store store) {
            return store.isPostgresql() ? POSTGRESQL : store.isShared() ? SHARED_ETCD : DEDICATED;
        }
    }

    Model(
            UnderWorld world,
            SnapshotFiles snapshots,
            Trace trace,
            Databases databases,
            ManagedStore managed,
            History.Store store) {
        this.world = world;
        this.snapshots = snapshots;
        this.trace = trace;
        this.databases = databases;
        this.managed = managed;
        this.store = store;
        this.id = store == History.Store.ADOPTED ? KamajiWorld.SCHEMA : ID;
        this.keys = new KeyInvariants(world, trace, restoredPods);
        this.driver = Driver.of(store);
        world.apiServers().serve(Platform.NAME, secrets());
        sharedPart(NEIGHBOUR_ID)
                .orElseThrow()
                .store(new KeyValue(Octets.utf8("/" + NEIGHBOUR_ID + "/pods/one"), Octets.utf8("neighbour"), 0));
        this.neighbour = neighbour();
    }

    private StoredSecrets secrets() {
        String root = driver == Driver.SHARED_ETCD || driver == Driver.MANAGED_ETCD ? "/" + id : "/registry";
        return new StoredSecrets(() -> datastores().stream().findFirst(), root + "/secrets/default/");
    }

    /** Reads the datastore from the pods, and not from what the library has recorded. */
    private void followMoves() {
        List<Driver> used = readyPods(ObjectMetadata.CONTROL_PLANE)
                .filter(pod -> store != History.Store.ADOPTED && !restoredPods.isExempt(pod))
                .map(PodView::new)
                .map(this::driverOf)
                .distinct()
                .toList();
        Violation.require(used.size() <= 1, "replicas use two datastores", () -> used);
        if (used.size() == 1 && used.get(0) != driver) {
            trace.occurred("moved from " + driver + " to " + used.get(0));
            driver = used.get(0);
            world.apiServers().serve(Platform.NAME, secrets());
        }
    }

    /** Returns the name of the datastore from which the tenant last served. */
    String dataStore() {
        return switch (driver) {
            case DEDICATED -> DataStoreProfile.DEDICATED_ETCD;
            case MANAGED_ETCD -> ManagedStore.NAME;
            case SHARED_ETCD -> store.isPostgresql() ? Platform.OTHER_STORE : Platform.STORE;
            case POSTGRESQL -> store.isPostgresql() ? Platform.STORE : Platform.OTHER_STORE;
        };
    }

    private Driver driverOf(PodView replica) {
        if (replica.runs("kine")) {
            return Driver.POSTGRESQL;
        }
        if (replica.mentions(ManagedStore.ETCD)) {
            return Driver.MANAGED_ETCD;
        }
        return replica.mentions("--etcd-prefix=/" + id) ? Driver.SHARED_ETCD : Driver.DEDICATED;
    }

    /** Whether the tenant has served, and has not been deleted with its CAs since. */
    boolean hasAuthorities() {
        return !authorities.isEmpty();
    }

    /** Changes whenever the tenant is deleted with its CAs and its data. */
    int deletions() {
        return deletions;
    }

    /** Whether the tenant belongs to Kamaji, or can still be handed back. */
    boolean hasKamaji() {
        return world.objects().containsKey(KamajiWorld.RESOURCE);
    }

    boolean isBeingAdopted() {
        return world.objects().containsKey("Secret acme.adoption")
                || tenant().flatMap(AdoptionStage::of).isPresent();
    }

    boolean hadOlderCopy() {
        return hadOlderCopy;
    }

    /** Whether a process may have sent a request after its Lease had expired. */
    boolean hadSuspension() {
        return trace.count(SimulatedProcess.SUSPENDED) > 0;
    }

    void olderCopyRestored() {
        hadOlderCopy = true;
        keys.olderCopyRestored();
        // The copy may have the marker of a restore that has ended since, or lack that of an unfinished one.
        marker = restoreMarker();
        markerTimes = restoreTimes();
    }

    void deploymentRestored() {
        restoredPods.deploymentRestored(world.objects());
    }

    boolean hasCompletedRestore(String operation) {
        return requests.hasCompleted(operation);
    }

    void restoreRequested() {
        requestedRestores++;
    }

    /** The volume is deleted when its pod next ends, whether or not the other members have the data by then. */
    void claimDeleted() {
        mayHaveLostData = true;
    }

    void volumeLost() {
        check();
        mayHaveLostData |= readyMembers() < 2;
    }

    long readyMembers() {
        return readyPods(ObjectMetadata.ETCD).count();
    }

    /** Whether the faults may have left too few volumes. Otherwise no remedy may give up acknowledged writes. */
    boolean mayHaveLostData() {
        return mayHaveLostData;
    }

    void requireWrites() {
        Violation.require(!acknowledged.isEmpty(), "no write was acknowledged", () -> store);
    }

    Optional<ClusterObject> tenant() {
        return Optional.ofNullable(world.objects().get(TENANT));
    }

    @SuppressWarnings("ReferenceEquality") // Every change creates a new map.
    void check() {
        Map<String, ClusterObject> now = world.objects();
        boolean write = world.time().nanoTime() >= nextWrite;
        if (now != objects) {
            objects = now;
            restoredPods.follow(objects);
            followMoves();
            followDeletion();
            followRestore();
            checkCertificates();
            keys.check(objects);
            requests.check(objects);
        } else if (!write) {
            return;
        }
        List<FakeEtcd> serving = serving();
        if (driver == Driver.DEDICATED && authorities.isEmpty()) {
            serving.forEach(Databases::storeFirstObject); // The shared datastores do that themselves.
        }
        serving.forEach(this::checkValues);
        if (write) {
            nextWrite = world.time().nanoTime() + BETWEEN_WRITES.toNanos();
            serving.stream()
                    .findFirst()
                    .filter(any -> !policies.contains("Delete"))
                    .ifPresent(this::write);
        }
    }

    private void checkValues(FakeEtcd etcd) {
        List<StoredValue> values = secrets().in(etcd);
        Set<String> missing = new TreeSet<>(acknowledged);
        values.forEach(value -> missing.remove(value.content()));
        Violation.require(
                missing.isEmpty(),
                "the tenant serves without acknowledged objects",
                () -> missing.size() + " of " + acknowledged.size());
        for (FakeApiServer server : servers()) {
            Optional<StoredValue> unreadable =
                    values.stream().filter(value -> !server.canRead(value)).findFirst();
            Violation.require(
                    unreadable.isEmpty(),
                    "a replica cannot read an acknowledged object",
                    () -> server + " " + unreadable);
        }
    }

    /** Clients begin once the tenant was reported ready. */
    private void write(FakeEtcd etcd) {
        if (authorities.isEmpty()
                && tenant().flatMap(resource -> resource.text("status", "phase"))
                        .equals(Optional.of("Ready"))) {
            AUTHORITIES.stream()
                    .flatMap(id -> Stream.ofNullable(objects.get(id)))
                    .forEach(secret -> authorities.put(secret.id(), secret.object("data")));
        }
        String value = VALUE + world.time().nanoTime();
        List<FakeApiServer> servers = servers();
        if (!authorities.isEmpty() && !servers.isEmpty()) {
            secrets()
                    .store(
                            etcd,
                            servers.get(acknowledged.size() % servers.size()).write(value));
            acknowledged.add(value);
            interrupted = Optional.empty();
            trace.occurred("write acknowledged");
        }
    }

    /** Leaves out {@link RestoredPods}: they may not read newer objects, and may write with a withdrawn key. */
    private List<FakeApiServer> servers() {
        return world.apiServers().ready(Platform.NAME, pod -> !restoredPods.isExempt(pod));
    }

    private Stream<ClusterObject> readyPods(String component) {
        return objects.values().stream()
                .filter(pod -> pod.kind().equals(Kind.POD)
                        && pod.name().startsWith("acme-")
                        && pod.label(ObjectMetadata.COMPONENT_LABEL).equals(Optional.of(component))
                        && pod.objects("status", "conditions").contains(Map.of("type", "Ready", "status", "True")));
    }

    /** Returns each etcd that clients can read from. Empty during a restore, when nothing is guaranteed. */
    List<FakeEtcd> serving() {
        if (restoring.isPresent()
                || readyPods(ObjectMetadata.CONTROL_PLANE).findAny().isEmpty()) {
            return List.of();
        }
        return datastores();
    }

    private List<FakeEtcd> datastores() {
        return driver != Driver.DEDICATED
                ? part(driver, id).stream().toList()
                : readyPods(ObjectMetadata.ETCD)
                        .flatMap(pod -> world.etcdOfMember(pod.name()).stream())
                        .distinct()
                        .toList();
    }

    /** Returns the tenant's storage in the shared datastore, or empty if its API server cannot log in. */
    private Optional<FakeEtcd> sharedPart(String tenantId) {
        return part(Driver.of(store), tenantId);
    }

    private Optional<FakeEtcd> part(Driver kind, String tenantId) {
        return kind == Driver.POSTGRESQL
                ? databases.serve(tenantId)
                : (kind == Driver.MANAGED_ETCD ? managed.etcd() : Optional.of(world.etcd()))
                        .filter(etcd -> etcd.users().containsKey(tenantId));
    }

    private void followDeletion() {
        Optional<ClusterObject> deleting = tenant().filter(ClusterObject::isDeleting);
        Optional<String> policy = deleting.map(
                resource -> resource.text("spec", "lifecycle", "deletionPolicy").orElse("Delete"));
        policy.ifPresent(policies::add);
        if (policies.contains("Delete")) {
            forget();
            mayHaveLostData |= policies.size() > 1; // the policy was changed too late
        }
        if (policy.equals(Optional.of("Retain")) && isTooLateToRetain()) {
            mayHaveLostData = true; // the policy was changed too late
        }
        if (deleting.isEmpty()) {
            if (policies.contains("Snapshot") && !objects.containsKey("Secret acme-ca") && !acknowledged.isEmpty()) {
                Violation.require(isInASnapshot(), "the final snapshot lacks acknowledged objects", acknowledged::size);
                forget();
            }
            policies.clear();
        }
    }

    /** Whether an earlier policy of the current deletion has already allowed the library to delete the data. */
    boolean isTooLateToRetain() {
        return policies.contains("Delete") || (policies.contains("Snapshot") && isInASnapshot());
    }

    private boolean isInASnapshot() {
        return snapshots.all().stream().anyMatch(last -> last.values().containsAll(acknowledged));
    }

    private void forget() {
        acknowledged.clear();
        authorities.clear();
        keys.forget();
        requestedRestores += requests.reopened(world.objects());
        requests.forget();
        deletions++;
    }

    private Optional<String> restoreMarker() {
        return tenant().flatMap(resource -> new TenantResource(resource).recordAnnotation())
                .flatMap(RecordAnnotation::restoring);
    }

    /** If an older copy has replaced the marker, only these times show that a restore has begun or completed. */
    private List<Optional<String>> restoreTimes() {
        return Stream.of(RESTORE_BEGUN_AT, "hcp.io/restored-at")
                .map(name -> tenant().flatMap(resource -> resource.annotation(name)))
                .toList();
    }

    private void followRestore() {
        if (tenant().isEmpty() && !hasAuthorities()) {
            restoring = Optional.empty(); // The data is deleted, so the restore has ended even if its marker was lost.
        }
        Optional<String> now = restoreMarker();
        List<Optional<String>> times = restoreTimes();
        if (now.equals(marker) && times.equals(markerTimes)) {
            return;
        }
        marker = now;
        markerTimes = times;
        if (now.isPresent() && !now.equals(restoring)) {
            Violation.require(
                    restoring.isPresent() || now.equals(interrupted) || requestedRestores-- > 0,
                    "a restore runs that nobody has requested",
                    now::get);
            SnapshotFiles.Content snapshot = snapshots.withId(now.get());
            acknowledged.clear();
            acknowledged.addAll(snapshot.values());
            // A lost CA comes back from the snapshot, which may be of an earlier tenant with the same id.
            authorities.keySet().retainAll(objects.keySet());
            trace.occurred(RESTORE_BEGUN);
        }
        interrupted = tenant().isEmpty() && hasAuthorities() ? restoring : Optional.empty();
        restoring = now;
    }

    private Optional<X509Certificate> certificate(String secret, String key) {
        return Optional.ofNullable(objects.get("Secret " + secret))
                .flatMap(found -> found.text("data", key))
                .map(ServingCertificate::parse);
    }

    private void checkCertificates() {
        authorities.forEach((id, known) -> Violation.require(
                Optional.ofNullable(objects.get(id))
                        .filter(secret -> !secret.object("data").equals(known))
                        .isEmpty(),
                "an authority was replaced",
                () -> id));
        ServingCertificate served = ServingCertificate.of("acme", "", PodTopology.PORTS.apiServer());
        certificate(served.secret(), served.key()).ifPresent(this::requireValid);
    }

    void requireValid(X509Certificate certificate) {
        Instant now = world.time().instant();
        Violation.require(
                !certificate.getNotBefore().toInstant().isAfter(now)
                        && certificate.getNotAfter().toInstant().isAfter(now),
                "a certificate is served that is not valid now",
                certificate::getSubjectX500Principal);
    }

    private List<Object> neighbour() {
        return List.of(
                sharedPart(NEIGHBOUR_ID).map(part -> part.entries(KeyRange.below("/" + NEIGHBOUR_ID + "/"))),
                String.valueOf(world.etcd().users().get(NEIGHBOUR_ID)),
                world.objects().values().stream()
                        .filter(object -> object.name().startsWith("globe"))
                        .filter(object -> object.text("spec", "nodeName").isEmpty()) // pods leave lost nodes
                        .map(object -> List.of(object.id(), object.uid(), object.object("spec"), object.object("data")))
                        .toList());
    }

    /** Checks what must hold once the tenant has converged, or is beyond repair. */
    void checkAtTheEnd(boolean isBeyondRepair) {
        // A tenant that has lost all its data stays blocked, so nothing is written to it, and it serves no client.
        if (!isBeyondRepair || !serving().isEmpty()) {
            keys.requireRepaired();
        }
        restoredPods.requireRepaired();
        keys.check(world.objects());
        serving().forEach(this::checkValues);
        snapshots.all().forEach(SnapshotFiles.Content::requireReadable);
        Violation.require(neighbour().equals(neighbour), "the neighbour was touched", () -> "globe");
    }
}
