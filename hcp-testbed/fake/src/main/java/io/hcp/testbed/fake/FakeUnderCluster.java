package io.hcp.testbed.fake;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdConnector;
import io.hcp.core.internal.cluster.fabric.lease.ObservedLeases;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.Endpoints;
import io.hcp.core.internal.cluster.gateway.Nodes;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.Presence;
import io.hcp.core.internal.cluster.gateway.TenantUnavailable;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.gateway.UnderCluster.Following;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.Preemption;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The client through which one simulated JVM accesses a simulated under cluster (management cluster). Get it from
 * {@link UnderWorld#open}. A test can kill the JVM before or after any write. Thread-safe.
 */
public final class FakeUnderCluster implements UnderCluster {
    private static final Duration CALL_LASTS = Duration.ofMillis(1);
    private static final Duration STEP = Duration.ofMillis(500);
    private static final long NEVER = Long.MAX_VALUE;

    private final UnderWorld world;
    private final int number;
    private final List<String> requests = new ArrayList<>();
    private final Set<Kind> followed = ConcurrentHashMap.newKeySet();
    private final LostRequests lost = new LostRequests();
    private final ProcessTime time;
    private final ObservedLeases observed;
    private final FakeProcessLease processLease;

    private final Map<String, Runnable> asleep = new ConcurrentHashMap<>();
    private final PodNetwork podNetwork = new PodNetwork();
    private volatile boolean busy;
    private volatile boolean woken;

    private long writes;
    private long lateAnswer = NEVER;
    private long crashBefore = NEVER;
    private long crashAfter = NEVER;
    private final FakeFollowing following;
    private final FakeCallbacks callbacks;
    private volatile boolean dead;

    FakeUnderCluster(UnderWorld world, int number) {
        this.number = number;
        this.world = world;
        this.following = new FakeFollowing(this);
        this.callbacks = new FakeCallbacks(world.time(), following);
        this.time = new ProcessTime(world.time());
        this.observed = new ObservedLeases(time);
        this.processLease = new FakeProcessLease(world.time(), toString());
    }

    /** Returns the clocks of this JVM. */
    public ProcessTime time() {
        return time;
    }

    UnderWorld world() {
        return world;
    }

    /**
     * Schedules a crash of this JVM at one of its writes.
     *
     * @param number the position of the write among all writes of this JVM, starting at 1
     * @param after true to crash right after the write, false to crash right before
     */
    public FakeUnderCluster crashAt(long number, boolean after) {
        crashBefore = after ? NEVER : number;
        crashAfter = after ? number : NEVER;
        return this;
    }

    /**
     * Simulates a long pause of this JVM between its lease check and the next matching request. During the pause, the
     * lease expires and {@code meanwhile} runs. The request is then sent anyway, and the JVM notices the lost lease
     * only at its next write.
     *
     * @param request a delete request, in the format of {@link #requests}
     * @param meanwhile the actions of other JVMs during the pause
     */
    public void sleepBefore(String request, Runnable meanwhile) {
        asleep.put(request, meanwhile);
    }

    /**
     * Makes a write take effect, but time out for the caller.
     *
     * @param number the position of the write among all writes of this JVM, starting at 1
     */
    public FakeUnderCluster answerLateAt(long number) {
        lateAnswer = number;
        return this;
    }

    /** Returns the number of writes so far. */
    public synchronized long writes() {
        return writes;
    }

    /**
     * Makes the next {@code times} matching requests time out without taking effect.
     *
     * @param request in the format of {@link #requests}, or {@code create Lease} for acquiring a tenant's lease
     */
    public void fail(String request, int times) {
        lost.ignore(request, times);
    }

    /**
     * Makes the next {@code times} matching requests take effect, but time out for the caller.
     *
     * @param request as for {@link #fail}
     */
    public void answerLate(String request, int times) {
        lost.answerLate(request, times);
    }

    /** Returns the API requests so far, in order, as verb and kind: for example {@code list Secret}. */
    public List<String> requests() {
        synchronized (requests) {
            return List.copyOf(requests);
        }
    }

    public PodNetwork podNetwork() {
        return podNetwork;
    }

    /** Sets whether this JVM has a backlog of requests. */
    public void setBusy(boolean backlog) {
        busy = backlog;
    }

    /** Returns the kinds that this JVM has listed and watched. */
    public Set<Kind> followed() {
        return Set.copyOf(followed);
    }

    /** Returns whether this JVM was killed. */
    public boolean isCrashed() {
        return dead;
    }

    LostRequests lost() {
        return lost;
    }

    FakeProcessLease processLease() {
        return processLease;
    }

    /**
     * Notes the current versions of the other JVMs' Leases, as a real operator does through a watch. This JVM uses them
     * to decide which JVMs are alive.
     */
    void observe(Collection<FakeUnderCluster> others) {
        others.forEach(other -> other.processLease.object().ifPresent(observed::observe));
    }

    <T> T read(Supplier<T> body) {
        tick();
        return body.get();
    }

    private void tick() {
        requireAlive();
        if (Thread.currentThread().isInterrupted()) {
            throw Time.cancelled();
        }
        world.time().advance(CALL_LASTS);
        callbacks.beforeRequest();
    }

    void requireAlive() {
        if (dead) {
            throw new Crashed(toString());
        }
    }

    <T> T write(Lease lease, Supplier<T> body) {
        tick();
        synchronized (world) {
            requireAlive();
            if (!woken) {
                requireHeld(lease);
            }
            long number = count();
            if (number == crashBefore) {
                crash();
            }
            T stored = body.get();
            if (number == crashAfter) {
                crash();
            }
            if (number == lateAnswer) {
                throw LostRequests.unanswered("write " + number);
            }
            return stored;
        }
    }

    private void requireHeld(Lease lease) {
        if (!(lease instanceof FakeUnderLease mine) || mine.holder() != this || !mine.isHeld()) {
            throw new HcpException(
                    ErrorKind.LOCKED,
                    "the lease of tenant \"" + lease.tenant() + "\" was released or lost; nothing was changed",
                    "retry; the operation resumes where it stopped");
        }
    }

    /** Sends a request. If {@link #sleepBefore} has scheduled a pause for the request, simulates that pause first. */
    <T> T send(Lease lease, String verb, Kind kind, Supplier<T> request) {
        Runnable meanwhile = asleep.remove(verb + " " + kind);
        if (meanwhile == null) {
            return request.get();
        }
        requireHeld(lease);
        stopRenewing();
        world.time().advance(UnderWorld.LEASE_LASTS);
        meanwhile.run();
        return withoutLease(request);
    }

    /**
     * Sends a request without checking the lease. This simulates a JVM that was paused after its lease check: the API
     * server accepts the request although the lease has been lost.
     */
    public <T> T withoutLease(Supplier<T> request) {
        woken = true;
        try {
            return request.get();
        } finally {
            woken = false;
        }
    }

    <T> T ask(String request, Supplier<T> body) {
        synchronized (requests) {
            requests.add(request);
        }
        return lost.send(request, body);
    }

    private synchronized long count() {
        return ++writes;
    }

    /** Permanently stops renewing this JVM's Lease, as if the JVM were suspended for longer than the lease duration. */
    public void stopRenewing() {
        processLease.stopRenewing();
    }

    /** Kills this JVM now. */
    public void kill() {
        dead = true;
        if (processLease.isRenewing()) {
            stopRenewing();
        }
    }

    /** Delivers to this JVM's watches all changes that have happened since its last request. */
    public void deliverEvents() {
        requireAlive();
        callbacks.deliver(this::tick);
    }

    FakeCallbacks callbacks() {
        return callbacks;
    }

    private void crash() {
        kill();
        throw new Crashed(toString());
    }

    @Override
    public String name() {
        return "namespace " + world.namespace() + " of the simulated cluster";
    }

    @Override
    public String namespace() {
        return world.namespace();
    }

    /**
     * Acquires the lease of a tenant. If another JVM holds the lease, uses the logic of the real implementation to
     * decide whether that JVM is still alive.
     */
    @Override
    public Lease acquire(String tenant) {
        while (true) {
            Optional<FakeUnderLease> taken = read(() -> take(tenant));
            if (taken.isPresent()) {
                try {
                    return lost.send("create Lease", taken::get);
                } catch (HcpException e) {
                    later(Duration.ZERO, taken.get()::close);
                    throw e;
                }
            }
            time.pause(ObservedLeases.RECHECK_INTERVAL);
        }
    }

    /**
     * Fails if a Lease object with the tenant's name exists. Such an object must belong to another application, because
     * this fake does not store the library's leases as objects.
     */
    private void requireNoLeaseOfOthers(String tenant) {
        world.entries().live(Kind.LEASE + " " + tenant).ifPresent(found -> {
            throw TenantUnavailable.byObject(found, tenant);
        });
    }

    /**
     * Tries once to acquire the tenant's lease. Returns empty if it is not yet known whether the current holder is
     * alive.
     */
    private Optional<FakeUnderLease> take(String tenant) {
        synchronized (world) {
            requireNoLeaseOfOthers(tenant);
            FakeUnderLease held = world.leases().get(tenant);
            if (held != null) {
                switch (held.holderAsSeenBy(this, observed)) {
                    case ALIVE ->
                        throw TenantUnavailable.byProcess(tenant, held.holder().toString(), UnderWorld.LEASE_LASTS);
                    case UNKNOWN -> {
                        return Optional.empty();
                    }
                    case GONE -> {}
                }
            }
            FakeUnderLease lease = new FakeUnderLease(this, tenant);
            world.leases().put(tenant, lease);
            return Optional.of(lease);
        }
    }

    @Override
    public Optional<String> holder(String tenant) {
        synchronized (world) {
            return Optional.ofNullable(world.leases().get(tenant))
                    .filter(FakeUnderLease::isHeld)
                    .map(lease -> lease.holder().toString());
        }
    }

    /**
     * Advances the virtual time by {@code duration}, and runs this JVM's delayed tasks as they become due. This method
     * sends no requests itself.
     */
    public void pass(Duration duration) {
        Instant end = world.time().instant().plus(duration);
        while (world.time().instant().isBefore(end)) {
            world.time().advance(STEP);
            tick();
        }
    }

    @Override
    public Following follow(Watcher watcher) {
        followed.addAll(Kind.OWNED);
        followed.addAll(Kind.OPTIONAL);
        followed.add(Kind.TENANT);
        return following.begin(watcher);
    }

    @Override
    public Following follow(Set<Kind> kinds, Watcher watcher) {
        followed.addAll(kinds);
        return following.begin(object -> kinds.contains(object.kind()), watcher);
    }

    @Override
    public Map<String, String> instances() {
        return following.present().stream().collect(Collectors.toMap(name -> name, name -> name));
    }

    @Override
    public Presence announce(Runnable rearranged, Consumer<Preemption> preempted) {
        return following.announce(rearranged, preempted);
    }

    @Override
    public Runnable preempt(Preemption preemption) {
        world.preempted().put(preemption, this);
        return () -> {
            var _ = world.preempted().remove(preemption, this);
        };
    }

    /**
     * Asks other JVMs to cancel their background reconcile of a tenant and to release its lease. Operations that a user
     * has requested are not cancelled.
     *
     * @return an action that withdraws the request
     */
    public Runnable preempt(String tenant) {
        return preempt(new Preemption(tenant, false));
    }

    @Override
    public Duration clockAhead() {
        return time.ahead();
    }

    @Override
    public boolean isBusy() {
        return busy;
    }

    @Override
    public void later(Duration delay, Runnable work) {
        callbacks.later(delay, work);
    }

    @Override
    public void close() {
        processLease.release();
    }

    @Override
    public String toString() {
        return "JVM " + number;
    }

    @Override
    public ClusterObjects objects() {
        return new FakeUnderObjects(this);
    }

    @Override
    public Pods pods() {
        return new FakeUnderPods(this);
    }

    @Override
    public Endpoints endpoints() {
        return new FakeEndpoints(this);
    }

    @Override
    public Nodes nodes() {
        return new FakeUnderNodes(this, world);
    }

    @Override
    public Object client() {
        return time;
    }

    @Override
    public Connectors connectors() {
        EtcdConnector etcd = address ->
                world.etcdAt(address.endpoints().get(0).getHost()).connector().connect(address);
        return new Connectors(Optional.of(etcd), Optional.empty());
    }
}
