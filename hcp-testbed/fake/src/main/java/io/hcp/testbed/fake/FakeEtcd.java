package io.hcp.testbed.fake;

import io.hcp.api.etcd.Alarm;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.etcd.Permission;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * An imagined etcd, as it is whether or not anybody looks: keys with their history, leases, users, roles, members and alarms.
 * Who asks is the common name of the certificate. It outlives its {@link FakeEtcdConnector}s, as a real one outlives JVMs.
 * Thread-safe.
 */
public final class FakeEtcd {
    private static final long DEFAULT_REQUEST_LIMIT = 1_536 * 1_024;

    private long requestLimit = DEFAULT_REQUEST_LIMIT;
    private final VirtualTime time;
    private final Optional<X509Certificate> authority;
    private final EtcdHistory history = new EtcdHistory();
    private final EtcdRights rights = new EtcdRights();
    private final EtcdMembers members;
    private final Map<Long, Instant> leases = new HashMap<>();
    private long lastLease;

    /** Makes an empty one with one member, a time of its own, and no checks of who signed a certificate. */
    public FakeEtcd() {
        this(new VirtualTime(), 1, Optional.empty());
    }

    /** Makes an empty one whose members have not started yet. */
    FakeEtcd(VirtualTime time, Set<String> founders, Optional<X509Certificate> authority) {
        this.time = time;
        this.authority = authority;
        this.members = EtcdMembers.founding(founders);
    }

    /**
     * Makes an empty one.
     *
     * @param time passes there
     * @param size how many members it has
     * @param authority whose client certificates it takes; empty for everybody's
     */
    public FakeEtcd(VirtualTime time, int size, Optional<X509Certificate> authority) {
        this.time = time;
        this.authority = authority;
        this.members = new EtcdMembers(
                IntStream.range(0, size).mapToObj(number -> "etcd-" + number).toList());
    }

    /** Makes an empty one that checks identities, and whose administrator is {@code root}. */
    static FakeEtcd guarded(VirtualTime time) {
        FakeEtcd etcd = new FakeEtcd(time, 1, Optional.empty());
        etcd.rights.addUser(EtcdRights.ROOT);
        etcd.rights.grantRole(EtcdRights.ROOT, EtcdRights.ROOT);
        etcd.rights.enable();
        return etcd;
    }

    /**
     * An API server that starts writes what every cluster has, unless that is there.
     *
     * @param tenantId who it says it is, and below what path it keeps its keys
     * @return false if it may not
     */
    synchronized boolean letWrite(String tenantId) {
        KeyRange part = KeyRange.below("/" + tenantId + "/");
        boolean allowed = rights.may(tenantId, Permission.Access.READ_WRITE, part);
        if (allowed && settled().all(part).isEmpty()) {
            history.put(List.of(
                    new KeyValue(Octets.utf8("/" + tenantId + "/namespaces/default"), Octets.utf8(tenantId), 0)));
        }
        return allowed;
    }

    /** {@return what another JVM connects with} */
    public FakeEtcdConnector connector() {
        return new FakeEtcdConnector(this);
    }

    /** {@return where its members are} */
    public synchronized List<URI> endpoints() {
        return members.endpoints();
    }

    /**
     * Tells what is stored.
     *
     * @param range which keys
     * @return all of them
     */
    public synchronized List<KeyValue> entries(KeyRange range) {
        return settled().all(range);
    }

    /** {@return all users with their roles} */
    public synchronized SortedMap<String, Set<String>> users() {
        return rights.users();
    }

    /** {@return all roles with their permissions} */
    public synchronized SortedMap<String, Set<Permission>> roles() {
        return rights.roles();
    }

    /** {@return how often users or roles changed, and permissions had to be worked out anew} */
    public synchronized long changesOfRights() {
        return rights.changes();
    }

    /**
     * Sets the version that members tell.
     *
     * @param version 3.6.16 unless told otherwise
     */
    public synchronized void version(String version) {
        members.version(version);
    }

    /**
     * Lets others make changes of which nothing is left but their number.
     *
     * @param changes how many
     */
    public synchronized void laterBy(long changes) {
        history.skip(changes);
    }

    /** Goes on higher up, and forgets how everything was before. */
    synchronized void forgetAndGoOn(long by) {
        history.skip(by);
        history.compact(history.revision());
    }

    /**
     * Limits the database.
     *
     * @param bytes how many; 2 GiB unless told otherwise, as etcd does
     */
    public synchronized void quota(long bytes) {
        members.quota(bytes);
    }

    /**
     * Stops a member, or starts it. A learner has caught up once it was started.
     *
     * @param endpoint where it is
     * @param runs whether it runs from now on
     */
    public synchronized void run(URI endpoint, boolean runs) {
        members.run(endpoint, runs);
    }

    /**
     * Raises an alarm.
     *
     * @param alarm as the member would
     */
    public synchronized void raise(Alarm alarm) {
        members.alarms().add(alarm);
    }

    /** Tells where its only member is. */
    synchronized void listensAt(URI endpoint) {
        members.listenAt(endpoint);
    }

    synchronized boolean isFull() {
        return members.alarms().stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.NO_SPACE);
    }

    VirtualTime time() {
        return time;
    }

    Optional<X509Certificate> authority() {
        return authority;
    }

    /** The keys that are there now, when all that is over has ended. */
    EtcdHistory settled() {
        Instant now = time.instant();
        if (leases.values().removeIf(end -> !end.isAfter(now))) {
            history.expire(lease -> !leases.containsKey(lease));
        }
        return history;
    }

    EtcdRights rights() {
        return rights;
    }

    EtcdMembers members() {
        return members;
    }

    long grantLease(Duration lasts) {
        leases.put(++lastLease, time.instant().plus(lasts));
        return lastLease;
    }

    Optional<Duration> remaining(long lease) {
        EtcdHistory unused = settled();
        return Optional.ofNullable(leases.get(lease)).map(end -> Duration.between(time.instant(), end));
    }

    /**
     * Stores a value as an API server would, without checking rights.
     *
     * @param entry key and value
     */
    public synchronized void store(KeyValue entry) {
        settled().put(List.of(entry));
    }

    /**
     * Sets how large a write may be, as {@code --max-request-bytes} does.
     *
     * @param bytes default 1.5 MiB
     */
    public synchronized void requestLimit(long bytes) {
        requestLimit = bytes;
    }

    synchronized long requestLimit() {
        return requestLimit;
    }
}
