package io.hcp.testbed.fake;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.gateway.Preemption;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A simulated namespace of an under cluster (management cluster), with its objects, its controllers and the tenants'
 * leases. {@link InMemoryPods} has an example.
 *
 * <p>This state outlives the simulated JVMs ({@link FakeUnderCluster}) that use it, as a real cluster outlives its
 * clients. Thread-safe.
 */
public final class UnderWorld {
    /** How long a lease stays valid after its holder has stopped renewing it. Other JVMs can then take it over. */
    public static final Duration LEASE_LASTS = Duration.ofSeconds(16);

    /** How long pods take until they are ready. */
    static final Duration START_UP = Duration.ofSeconds(3);

    /** The {@code loadBalancerClass} whose load balancers get a host name instead of an IP address. */
    public static final String NAMED_BALANCERS = "example.com/names";

    static final String NAMESPACE = "tenants";

    private final VirtualTime time;
    private final String namespace;
    private volatile Time waiting;
    private final AtomicInteger opened = new AtomicInteger();
    private final UnderEntries entries = new UnderEntries();
    private final Map<String, FakeUnderLease> leases = new TreeMap<>();
    private final SortedMap<String, String> written = new TreeMap<>();
    private final Map<String, FakeUnderCluster> instances = new ConcurrentHashMap<>();
    private final Map<Preemption, FakeUnderCluster> preempted = new ConcurrentHashMap<>();
    private final UnderMachines machines = new UnderMachines(this);
    private final UnderVolumes volumes = new UnderVolumes(this);
    private final UnderControllers controllers = new UnderControllers(this);
    private Predicate<ClusterObject> broken = pod -> false;
    private Predicate<String> absent = pod -> false;
    private final FakeLoads loads = new FakeLoads();
    private final InsideTenants inside = new InsideTenants();
    private final RunningApiServers apiServers = new RunningApiServers(this);
    private final FakeEtcd etcd;
    private final OwnEtcds ownEtcds;
    private final UnderApiServer api;
    private volatile Predicate<String> secretive = node -> false;
    private boolean allowsDryRun = true;

    /** Creates an empty namespace. */
    public UnderWorld() {
        this(new VirtualTime(), Optional.empty(), NAMESPACE, "uid-of-namespace");
    }

    private UnderWorld(VirtualTime time, Optional<FakeEtcd> etcd, String namespace, String uid) {
        this.namespace = namespace;
        this.waiting = time;
        this.time = time;
        this.etcd = etcd.orElseGet(() -> FakeEtcd.guarded(time));
        this.ownEtcds = new OwnEtcds(time, name -> entries.live(key(Kind.SECRET, name)));
        this.api = new UnderApiServer(entries, time, inside, controllers::defaults, volumes);
        entries.keepTerminating(machines::keepsTerminating, time);
        entries.place(ClusterObject.named(Kind.NAMESPACE, "", namespace).with(uid, "metadata", "uid"));
    }

    /**
     * Creates an empty namespace with the same name in a second simulated cluster. Both clusters use the same clock and
     * the same shared etcd.
     */
    public UnderWorld elsewhere() {
        return new UnderWorld(time, Optional.of(etcd), NAMESPACE, "uid-of-namespace-elsewhere");
    }

    /** Creates another namespace with the same clock and shared etcd, whose clients wait with {@code waits}. */
    UnderWorld beside(String name, Time waits) {
        UnderWorld other = new UnderWorld(time, Optional.of(etcd), name, "uid-of-" + name);
        other.waiting = waits;
        return other;
    }

    String namespace() {
        return namespace;
    }

    /** Returns the time source with which clients wait for objects. */
    Time waiting() {
        return waiting;
    }

    /** Creates a simulated JVM, and returns its client for this cluster. */
    public FakeUnderCluster open() {
        return new FakeUnderCluster(this, opened.incrementAndGet());
    }

    /** Returns the virtual clock of this simulated cluster. */
    public VirtualTime time() {
        return time;
    }

    /** Returns the shared etcd. It accepts certificates from any CA, and its administrator is {@code root}. */
    public FakeEtcd etcd() {
        return etcd;
    }

    /**
     * Returns a tenant's dedicated etcd.
     *
     * @param service the name of its Service, for example {@code acme-etcd}
     */
    public synchronized FakeEtcd ownEtcd(String service) {
        controllers.settle();
        return ownEtcds.find(service).orElseThrow();
    }

    /**
     * Returns the etcd cluster to which the member in a pod belongs; empty if the member is not running. The pods of
     * one StatefulSet can belong to different etcd clusters.
     *
     * @param pod the member's pod, for example {@code acme-etcd-0}
     */
    public synchronized Optional<FakeEtcd> etcdOfMember(String pod) {
        controllers.settle();
        return ownEtcds.of(pod);
    }

    /**
     * Copies a volume's data, as a restore from a volume backup does.
     *
     * @param from the UID of the source PersistentVolumeClaim
     * @param to the UID of the target PersistentVolumeClaim
     */
    public synchronized void restoreVolume(String from, String to) {
        ownEtcds.copy(from, to);
    }

    /**
     * Returns whether the volume of a PersistentVolumeClaim holds the data of an etcd member that still belongs to its
     * cluster.
     */
    public synchronized boolean hasData(ClusterObject claim) {
        return ownEtcds.hasData(claim.uid().orElse(""));
    }

    /**
     * Returns the dedicated etcd that has a member with the host name {@code host}. If there is no such etcd, returns
     * the shared etcd.
     */
    synchronized FakeEtcd etcdAt(String host) {
        return ownEtcds.at(host).orElseGet(this::etcd);
    }

    OwnEtcds ownEtcds() {
        return ownEtcds;
    }

    /** Returns the stored objects, without running the controllers first. */
    UnderEntries entries() {
        return entries;
    }

    /** Returns the API server, through which clients and controllers write objects. */
    UnderApiServer api() {
        return api;
    }

    /** Returns all objects except Events and the Namespace itself, keyed by kind and name. */
    public synchronized SortedMap<String, ClusterObject> objects() {
        controllers.settle();
        return entries.snapshot();
    }

    /** Returns the events in order, each formatted as type, reason, message and count. */
    public synchronized List<String> events() {
        return entries.all(Kind.EVENT).stream()
                .sorted(Comparator.comparingLong(
                        event -> Long.parseLong(event.resourceVersion().orElse("0"))))
                .map(event -> "%s %s %s (%d)"
                        .formatted(
                                event.text("type").orElse(""),
                                event.text("reason").orElse(""),
                                event.text("message").orElse(""),
                                event.number("count")))
                .toList();
    }

    /** Returns the JSON of the objects that the library wrote into tenants, by path. */
    public synchronized SortedMap<String, String> written() {
        return new TreeMap<>(written);
    }

    /**
     * Applies {@code fields} with server-side apply, as a field manager other than the library. Conflicting fields are
     * overwritten, as with {@code --force-conflicts}.
     */
    public synchronized void applyAsOther(ClusterObject fields) {
        var _ = api.apply(fields, false);
    }

    /**
     * Loads objects that were exported from an API server, keeping their UIDs, status and managed fields. The list can
     * omit pods that a controller would create.
     */
    public synchronized void restore(List<ClusterObject> objects) {
        objects.forEach(object -> {
            entries.continueFrom(UnderFields.latestNumber(object));
            entries.put(new UnderEntries.Entry(object, UnderFields.applied(object), Map.of()));
        });
        ownEtcds.restore(objects.stream()
                .filter(object -> object.kind().equals(Kind.VOLUME_CLAIM))
                .toList());
    }

    /**
     * Deletes an object as {@code kubectl delete} would, with background propagation.
     *
     * @param id kind and name, for example {@code Deployment acme}
     */
    public void destroy(String id) {
        destroy(id, DeletionPropagation.BACKGROUND);
    }

    /**
     * Deletes an object as a client other than the library would, with the given propagation mode.
     *
     * @param id kind and name, for example {@code Deployment acme}
     */
    public synchronized void destroy(String id, DeletionPropagation mode) {
        entries.live(id).ifPresent(object -> api.delete(object, mode));
        controllers.settle();
    }

    /** Keeps matching pods, both existing and future, from being ready. */
    public synchronized void breakPods(Predicate<ClusterObject> pods) {
        broken = pods;
        entries.touch();
    }

    /** Keeps StatefulSets from creating the etcd pods with matching names. */
    public synchronized void keepAway(Predicate<String> names) {
        absent = names;
        entries.touch();
    }

    /**
     * Makes later writes drop a field from TenantControlPlanes, as an API server with an outdated CRD does.
     *
     * @param path the path of the field; empty to store all fields again, as after an update of the CRD
     */
    public synchronized void dropField(String... path) {
        api.dropField(List.of(path));
    }

    /**
     * Changes objects whenever they are created or updated, as mutating admission does.
     *
     * @param change the mutation, which must be idempotent
     * @param dryRun whether dry runs are allowed
     */
    public synchronized void admit(UnaryOperator<ClusterObject> change, boolean dryRun) {
        api.admit(change);
        allowsDryRun = dryRun;
    }

    synchronized Optional<ClusterObject> dryRun(ClusterObject fields) {
        try {
            return allowsDryRun ? Optional.of(api.dryRun(fields)) : Optional.empty();
        } catch (HcpException refusal) {
            return Optional.empty();
        }
    }

    /** Returns the pod simulation, which can reject pods and fail image pulls. */
    public UnderPods pods() {
        return controllers.pods();
    }

    /** Returns the node simulation, in which nodes can be lost. */
    public UnderMachines machines() {
        return machines;
    }

    /** Returns the volume simulation, which can refuse or delay an expansion. */
    public UnderVolumes volumes() {
        return volumes;
    }

    /** Returns the Service simulation, which assigns addresses and node ports. */
    public UnderServices services() {
        return controllers.services();
    }

    /** Returns the API servers of the tenants' replicas. */
    public RunningApiServers apiServers() {
        return apiServers;
    }

    /** Returns the simulated load of the tenants. */
    public FakeLoads loads() {
        return loads;
    }

    /** Returns the objects in the tenant clusters. */
    public InsideTenants inside() {
        return inside;
    }

    /** Denies access to the kubelet stats of the nodes with matching names, as a missing permission does. */
    public void keepSecret(Predicate<String> nodes) {
        secretive = nodes;
    }

    boolean isSecretive(String node) {
        return secretive.test(node);
    }

    boolean isBroken(ClusterObject pod) {
        return broken.test(pod);
    }

    boolean isAbsent(String pod) {
        return absent.test(pod);
    }

    synchronized void note(String name, String json) {
        written.put(name, json);
    }

    /**
     * Returns the JVMs that have registered as operator instances, by name. JVMs that have since been killed are
     * included.
     */
    Map<String, FakeUnderCluster> instances() {
        return instances;
    }

    /**
     * Returns the pending preemptions, each with the JVM that requested it. A preemption asks other JVMs to release the
     * lease of a tenant.
     */
    Map<Preemption, FakeUnderCluster> preempted() {
        return preempted;
    }

    Map<String, FakeUnderLease> leases() {
        return leases;
    }

    synchronized List<ClusterObject> listMetadata(Kind kind, Map<String, String> labels) {
        controllers.settle();
        return entries.metadata(kind, labels);
    }

    private static String key(Kind kind, String name) {
        return kind + " " + name;
    }

    synchronized Optional<ClusterObject> get(Kind kind, String name) {
        controllers.settle();
        return entries.live(key(kind, name));
    }

    synchronized List<ClusterObject> list(Kind kind, Map<String, String> labels) {
        controllers.settle();
        return entries.all(kind, labels);
    }

    synchronized Optional<String> evict(ClusterObject pod) {
        controllers.settle();
        Optional<ClusterObject> found =
                entries.live(pod.id()).filter(live -> live.uid().equals(pod.uid()));
        Optional<String> refusal = found.flatMap(controllers.budgets()::refusal);
        if (refusal.isEmpty()) {
            api.delete(pod);
        }
        return refusal;
    }
}
