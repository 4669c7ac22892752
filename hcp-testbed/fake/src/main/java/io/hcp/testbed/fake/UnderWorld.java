package io.hcp.testbed.fake;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.gateway.Preemption;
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
 * A simulated namespace of an under cluster with its stored objects, its controllers and the leases of tenants. It outlives
 * its {@link FakeUnderCluster}s, as a real one outlives JVMs. Thread-safe.
 */
public final class UnderWorld {
    /** How long others leave a tenant alone whose holder is gone. */
    public static final Duration LEASE_LASTS = Duration.ofSeconds(16);

    /** How long pods take until they are ready. */
    static final Duration START_UP = Duration.ofSeconds(3);

    /** The class of load balancers that have names and no addresses. */
    public static final String NAMED_BALANCERS = "example.com/names";

    /** The namespace. */
    static final String NAMESPACE = "tenants";

    private final VirtualTime time;
    private final AtomicInteger opened = new AtomicInteger();
    private final UnderEntries entries = new UnderEntries();
    private final Map<String, FakeUnderLease> leases = new TreeMap<>();
    private final SortedMap<String, String> written = new TreeMap<>();
    private final Map<String, FakeUnderCluster> instances = new ConcurrentHashMap<>();
    private final Map<Preemption, FakeUnderCluster> preempted = new ConcurrentHashMap<>();
    private final UnderControllers controllers = new UnderControllers(this);
    private Predicate<ClusterObject> broken = pod -> false;
    private Predicate<String> absent = pod -> false;
    private final FakeLoads loads = new FakeLoads();
    private final InsideTenants inside = new InsideTenants();
    private final FakeEtcd etcd;
    private final OwnEtcds ownEtcds;
    private final UnderApiServer api;
    private volatile Predicate<String> secretive = node -> false;
    private boolean allowsDryRun = true;

    /** Makes an empty namespace. */
    public UnderWorld() {
        this(new VirtualTime(), Optional.empty(), "uid-of-namespace");
    }

    private UnderWorld(VirtualTime time, Optional<FakeEtcd> etcd, String uid) {
        this.time = time;
        this.etcd = etcd.orElseGet(() -> FakeEtcd.guarded(time));
        this.ownEtcds = new OwnEtcds(time, name -> entries.live(key(Kind.SECRET, name)));
        this.api = new UnderApiServer(entries, time, inside, controllers::defaults);
        entries.place(ClusterObject.named(Kind.NAMESPACE, "", NAMESPACE).with(uid, "metadata", "uid"));
    }

    /** {@return an empty namespace of the same name in another cluster, whose tenants can share the same etcd} */
    public UnderWorld elsewhere() {
        return new UnderWorld(time, Optional.of(etcd), "uid-of-namespace-elsewhere");
    }

    /** {@return what another JVM works with} */
    public FakeUnderCluster open() {
        return new FakeUnderCluster(this, opened.incrementAndGet());
    }

    /** {@return the time of this world} */
    public VirtualTime time() {
        return time;
    }

    /** {@return the etcd that tenants can share; it takes certificates of any authority, and its administrator is {@code root}} */
    public FakeEtcd etcd() {
        return etcd;
    }

    /**
     * Returns the etcd that a tenant has for itself.
     *
     * @param service the name of its Service, for example {@code acme-etcd}
     * @return it
     */
    public synchronized FakeEtcd ownEtcd(String service) {
        controllers.settle();
        return ownEtcds.find(service).orElseThrow();
    }

    /**
     * Returns the etcd that a member takes part in, which may be another one than that of the other members.
     *
     * @param pod the member's pod, for example {@code acme-etcd-0}
     * @return the etcd; empty if the member does not run
     */
    public synchronized Optional<FakeEtcd> etcdOfMember(String pod) {
        controllers.settle();
        return ownEtcds.of(pod);
    }

    /**
     * Brings data back from a backup of a volume.
     *
     * @param from the uid of the claim that the volume had
     * @param to the uid of the claim whose volume gets the data
     */
    public synchronized void restoreVolume(String from, String to) {
        ownEtcds.copy(from, to);
    }

    /**
     * Looks at a volume.
     *
     * @param claim its PersistentVolumeClaim
     * @return true if it has the data of a member of etcd that was not removed
     */
    public synchronized boolean hasData(ClusterObject claim) {
        return ownEtcds.hasData(claim.uid().orElse(""));
    }

    /** The etcd of a tenant whose member has this name, or the shared one. */
    synchronized FakeEtcd etcdAt(String host) {
        return ownEtcds.at(host).orElseGet(this::etcd);
    }

    OwnEtcds ownEtcds() {
        return ownEtcds;
    }

    /** {@return what is stored, without having controllers work first} */
    UnderEntries entries() {
        return entries;
    }

    /** {@return what writes objects for clients and controllers} */
    UnderApiServer api() {
        return api;
    }

    /** {@return all objects but events and the namespace itself, by kind and name} */
    public synchronized SortedMap<String, ClusterObject> objects() {
        controllers.settle();
        return entries.snapshot();
    }

    /** {@return the events, in the order in which they came, as type, reason, message and how often} */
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

    /** {@return what was written in tenants, by the names of the objects} */
    public synchronized SortedMap<String, String> written() {
        return new TreeMap<>(written);
    }

    /**
     * Applies fields as somebody else, whoever wrote them before.
     *
     * @param fields the object with the fields
     */
    public synchronized void applyAsOther(ClusterObject fields) {
        ClusterObject unused = api.apply(fields, false);
    }

    /**
     * Puts objects as an API server had stored them: with their uids, their status, and who had applied which fields.
     *
     * @param objects all of them; pods that a controller makes can be left out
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
     * Deletes an object as somebody else, as {@code kubectl delete} does by default.
     *
     * @param id its kind and name
     */
    public void destroy(String id) {
        destroy(id, DeletionPropagation.BACKGROUND);
    }

    /**
     * Deletes an object as somebody else.
     *
     * @param id its kind and name
     * @param mode what happens to the objects that it owns
     */
    public synchronized void destroy(String id, DeletionPropagation mode) {
        entries.live(id).ifPresent(object -> api.delete(object, mode));
        controllers.settle();
    }

    /**
     * Breaks pods.
     *
     * @param pods those that do not work, now and later
     */
    public synchronized void breakPods(Predicate<ClusterObject> pods) {
        broken = pods;
        entries.touch();
    }

    /**
     * Keeps members of etcd from being made anew.
     *
     * @param names the names of their pods
     */
    public synchronized void keepAway(Predicate<String> names) {
        absent = names;
        entries.touch();
    }

    /**
     * Drops a field of TenantControlPlanes whenever one is stored, as an API server does whose CustomResourceDefinition is older.
     *
     * @param path the field; empty to store all fields, as after an update of the definition
     */
    public synchronized void dropField(String... path) {
        api.dropField(List.of(path));
    }

    /**
     * Changes objects whenever they are created or updated, as mutating admission does.
     *
     * @param change what it does; has to leave an object as it is that it has changed before
     * @param dryRun whether it allows dry runs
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

    /** {@return what decides about pods, and can be told to refuse them, or to lack their images} */
    public UnderPods pods() {
        return controllers.pods();
    }

    /** {@return what gives Services their addresses, and can be told to give others} */
    public UnderServices services() {
        return controllers.services();
    }

    /** {@return how much tenants do} */
    public FakeLoads loads() {
        return loads;
    }

    /** {@return what is in tenants} */
    public InsideTenants inside() {
        return inside;
    }

    /**
     * Keeps kubelets from telling what runs on their nodes, as a missing right does.
     *
     * @param nodes the names of the nodes
     */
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

    /** Those that have said that they look after tenants, whether they are there still or not. */
    Map<String, FakeUnderCluster> instances() {
        return instances;
    }

    /** Returns the tenants of which others are to let go, and who wants that. */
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
