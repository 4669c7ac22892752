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
 * An in-memory etcd cluster with keys and their history, leases, users, roles, members and alarms.
 *
 * <pre>{@code
 * FakeEtcd etcd = new FakeEtcd();
 * EtcdAddress address = EtcdAddress.of(etcd.endpoints(), caPem, identity);
 * try (EtcdClient client = etcd.connector().connect(address)) {
 *     long keys = client.keys().count(KeyRange.all());
 * }
 * }</pre>
 *
 * <p>A client's user is the common name of its certificate. The cluster outlives its {@link FakeEtcdConnector}s, as a
 * real etcd outlives its clients. Thread-safe.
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

    /** Creates an empty single-member cluster that has its own clock and accepts client certificates from any CA. */
    public FakeEtcd() {
        this(new VirtualTime(), 1, Optional.empty());
    }

    /** Creates an empty cluster whose members have not started yet. */
    FakeEtcd(VirtualTime time, Set<String> founders, Optional<X509Certificate> authority) {
        this.time = time;
        this.authority = authority;
        this.members = EtcdMembers.founding(founders);
    }

    /**
     * Creates an empty cluster.
     *
     * @param size the number of members
     * @param authority the CA that must have signed client certificates; empty to accept any CA
     */
    public FakeEtcd(VirtualTime time, int size, Optional<X509Certificate> authority) {
        this.time = time;
        this.authority = authority;
        this.members = new EtcdMembers(
                IntStream.range(0, size).mapToObj(number -> "etcd-" + number).toList());
    }

    /** Creates an empty cluster with authentication enabled and the administrator {@code root}. */
    static FakeEtcd guarded(VirtualTime time) {
        FakeEtcd etcd = new FakeEtcd(time, 1, Optional.empty());
        etcd.rights.addUser(EtcdRights.ROOT);
        etcd.rights.grantRole(EtcdRights.ROOT, EtcdRights.ROOT);
        etcd.rights.enable();
        return etcd;
    }

    /**
     * Simulates the start of an API server. If etcd has no keys under the tenant's prefix yet, the key of the default
     * namespace is written.
     *
     * @param tenantId the API server's etcd user and key prefix
     * @return false if the user may not read and write that prefix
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

    /** Creates a connector for this etcd. Each connector simulates a separate client JVM. */
    public FakeEtcdConnector connector() {
        return new FakeEtcdConnector(this);
    }

    /** Returns the client URLs of the members. */
    public synchronized List<URI> endpoints() {
        return members.endpoints();
    }

    /** Returns all entries in a range, without checking permissions. */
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

    /** Returns how often the cluster has lost its leader. A transfer of the leadership does not count. */
    public synchronized int lostLeaders() {
        return members.lostLeaders();
    }

    /** Returns how often users or roles have changed. Each change makes a real etcd recompute all permissions. */
    public synchronized long changesOfRights() {
        return rights.changes();
    }

    /** Sets the version that members report. The default is 3.6.16. */
    public synchronized void version(String version) {
        members.version(version);
    }

    /** Advances the revision by {@code changes} without changing a key. */
    public synchronized void laterBy(long changes) {
        history.skip(changes);
    }

    /** Advances the revision by {@code by}, and compacts all earlier revisions. */
    synchronized void forgetAndGoOn(long by) {
        history.skip(by);
        history.compact(history.revision());
    }

    /** Sets the database quota. The default is 2 GiB, as in etcd. */
    public synchronized void quota(long bytes) {
        members.quota(bytes);
    }

    /** Starts or stops the member at {@code endpoint}. A learner catches up as soon as it starts. */
    public synchronized void run(URI endpoint, boolean runs) {
        members.run(endpoint, runs);
    }

    /** Raises an etcd alarm, such as NOSPACE. */
    public synchronized void raise(Alarm alarm) {
        members.alarms().add(alarm);
    }

    /** Sets the client URL of a single-member cluster. */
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

    /** Deletes the keys whose leases have expired, and returns the key-value store. */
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
        var _ = settled();
        return Optional.ofNullable(leases.get(lease)).map(end -> Duration.between(time.instant(), end));
    }

    /** Stores an entry as an API server would, without checking permissions. */
    public synchronized void store(KeyValue entry) {
        settled().put(List.of(entry));
    }

    /** Limits the size of a write, as {@code --max-request-bytes} does. The default is 1.5 MiB. */
    public synchronized void requestLimit(long bytes) {
        requestLimit = bytes;
    }

    synchronized long requestLimit() {
        return requestLimit;
    }
}
