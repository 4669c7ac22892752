package io.hcp.core.internal.cluster.fabric.lease;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.fabric.rest.ApiPaths;
import io.hcp.core.internal.cluster.fabric.rest.RequestProblem;
import io.hcp.core.internal.cluster.fabric.rest.Rest;
import io.hcp.core.internal.cluster.fabric.rest.Rest.Reply;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.gateway.Preemption;
import io.hcp.core.internal.threads.DaemonThreads;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Lease that shows that this process is alive. It is the only Lease that the process renews. The Leases of the
 * tenants that the process holds refer to this Lease, and are valid only while this Lease is valid.
 *
 * <p>The following times are measured on the monotonic clock, from just before the last successful renewal was sent:
 *
 * <ul>
 * <li>After 3 s, the next renewal is sent, with a timeout of 3 s. A failed renewal is retried after 1 s.
 * <li>After 8 s, the process considers its tenants lost and starts no more requests. Requests in flight time out by 9
 *     s, because their timeouts are limited to that moment.
 * <li>After 11 s, other processes take the tenants over; see {@link ObservedLeases}. The margin of 2 s allows for a
 *     pause of the process between checking a lease and sending a request.
 * </ul>
 *
 * <p>A renewal after more than 11 s starts a new term, which increments {@code spec.leaseTransitions}. Tenant Leases of
 * earlier terms never become valid again. Thread-safe.
 */
public final class ProcessLease {
    /** The lease duration: how long after a renewal other processes wait before they take over tenants. */
    static final Duration LASTS = Duration.ofSeconds(11);

    /** The label of all process Leases. Its value is {@code true} if the process reconciles tenants. */
    public static final String LABEL = "hcp.io/instance";

    /**
     * The annotation with which this process asks other processes to release tenants, because it wants to run an
     * operation on them. The value lists the tenants' names.
     */
    private static final String PREEMPTS = "hcp.io/preempts";

    /**
     * The annotation that lists the tenants which this process wants released in order to delete them. The first
     * library version ignores this annotation.
     */
    private static final String DELETES = "hcp.io/deletes";

    /** The longest tolerated pause of the process, from garbage collection or CPU contention. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** The time after a renewal by which all requests under this Lease must have ended. */
    private static final Duration COUNTS = LASTS.minus(PAUSE);

    /** The shortest possible request timeout. Timeouts are sent to the API server in whole seconds. */
    private static final Duration SHORTEST_REQUEST = Duration.ofSeconds(1);

    private static final Duration RENEW_EVERY = Duration.ofSeconds(3);
    private static final Duration RENEWAL_LIMIT = Duration.ofSeconds(3);
    private static final Duration REPEAT_AFTER = Duration.ofSeconds(1);

    /**
     * How far this process's clock may be behind the API server's clock before the Lease is renewed again with the API
     * server's time. Earlier library versions take over a Lease too early if its renewal time comes from a slow clock.
     * Most clocks differ by less than this.
     */
    private static final Duration BEHIND = Duration.ofSeconds(-2);

    /**
     * How long to try to store or renew the Lease before a tenant is acquired. The limit is generous, because no tenant
     * is held yet and a client's first requests can be slow.
     */
    private static final Duration BEGINS_WITHIN = Duration.ofSeconds(20);

    /**
     * How long the Lease is kept while no tenant is held. This avoids deleting and recreating the Lease between
     * occasional operations.
     */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    private static final String JSON = "application/json";
    private static final Logger LOG = LoggerFactory.getLogger(ProcessLease.class);

    private final Rest rest;
    private final String namespace;
    private final String name;
    private final String identity;
    private final Time time;
    private final ScheduledExecutorService scheduler;
    // Each caller adds its own entry, so a tenant may be listed more than once.
    private final List<Preemption> preempted = new CopyOnWriteArrayList<>();
    private volatile boolean maintaining;
    private volatile boolean closed;
    private volatile long term = 1;

    /** The {@code nanoTime} at which the last successful renewal was sent. Validity counts from then. */
    private volatile long renewed;

    private int held;
    private long lastNeeded;
    private Optional<Reply> refusal = Optional.empty();
    private volatile boolean namespaceEnding;

    /**
     * Whether the {@code renewTime} of the last renewal came from the API server's clock instead of the local clock.
     */
    private volatile boolean dated;

    private @Nullable ClusterObject stored;
    private @Nullable CompletableFuture<Boolean> renewal;
    private @Nullable ScheduledFuture<?> next;

    /**
     * Creates an instance. The Lease is not stored until it is needed.
     *
     * @param identity a readable description of the process
     * @param time only its monotonic clock is used
     */
    ProcessLease(Rest rest, String namespace, String name, String identity, Time time) {
        this.rest = rest;
        this.namespace = namespace;
        this.name = name;
        this.identity = identity;
        this.time = time;
        this.scheduler = time.scheduler(DaemonThreads.named("hcp-lease-"));
        this.renewed = time.nanoTime() - LASTS.toNanos();
    }

    String name() {
        return name;
    }

    String identity() {
        return identity;
    }

    /** Announces whether this process reconciles tenants. The future completes after the next renewal. */
    CompletableFuture<Boolean> maintain(boolean whether) {
        maintaining = whether;
        return renewAfterPending();
    }

    /** Asks other processes to release a tenant, or withdraws that request. Completes after the next renewal. */
    public CompletableFuture<Boolean> preempt(Preemption preemption, boolean whether) {
        var _ = whether ? preempted.add(preemption) : preempted.remove(preemption);
        return renewAfterPending();
    }

    /** Returns the tenants that the process with this Lease asks others to release. */
    static List<Preemption> preempted(ClusterObject lease) {
        List<String> deleted = names(lease, DELETES);
        return names(lease, PREEMPTS).stream()
                .map(tenant -> new Preemption(tenant, deleted.contains(tenant)))
                .toList();
    }

    private static List<String> names(ClusterObject lease, String annotation) {
        return lease.annotation(annotation)
                .map(names -> List.of(names.split(",", -1)))
                .orElse(List.of());
    }

    private @Nullable String names(Predicate<Preemption> which) {
        String names = preempted.stream()
                .filter(which)
                .map(Preemption::tenant)
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
        return names.isEmpty() ? null : names;
    }

    private CompletableFuture<Boolean> renewAfterPending() {
        CompletableFuture<Boolean> last;
        synchronized (this) {
            last = renewal == null ? CompletableFuture.completedFuture(true) : renewal;
        }
        return last.thenCompose(any -> renew());
    }

    /** Whether the Lease is valid for long enough to start another request. */
    boolean isInForce() {
        return !closed && left().compareTo(SHORTEST_REQUEST) > 0;
    }

    private Duration left() {
        return COUNTS.minusNanos(time.nanoTime() - renewed);
    }

    /** Returns the timeout for a request that starts now. The caller has just checked that the lease is held. */
    Duration requestLimit() {
        Duration left = left();
        if (left.compareTo(Rest.REQUEST_LIMIT) > 0) {
            return Rest.REQUEST_LIMIT;
        }
        return left.compareTo(SHORTEST_REQUEST) > 0 ? left : SHORTEST_REQUEST;
    }

    /**
     * Returns whether tenant Leases that were acquired in term {@code since} are still valid. A term ends when this
     * Lease expires.
     */
    boolean isInForce(long since) {
        return term == since && isInForce();
    }

    /**
     * Increments the count of tenants that this process holds, and waits until this Lease is valid. {@link #leave}
     * decrements the count.
     *
     * @return the current term ({@code spec.leaseTransitions}); empty if the namespace is terminating, so that no Lease
     *     can be created
     * @throws HcpException if the Lease cannot be stored
     */
    OptionalLong enter() {
        synchronized (this) {
            held++;
            refusal = Optional.empty();
        }
        long deadline = time.nanoTime() + BEGINS_WITHIN.toNanos();
        while (!isInForce()) {
            boolean done = await(renew(), deadline);
            Optional<Reply> refused = refusal();
            if (refused.filter(Reply::isNamespaceEnding).isPresent()) {
                leave();
                return OptionalLong.empty();
            }
            boolean hopeless = refused.filter(reply -> reply.code() == 404).isPresent();
            if (!done && (hopeless || deadline - time.nanoTime() < 0)) {
                leave();
                throw notStored(refused);
            }
        }
        return OptionalLong.of(term);
    }

    synchronized void leave() {
        held--;
        lastNeeded = time.nanoTime();
    }

    private HcpException notStored(Optional<Reply> refused) {
        String problem = "Lease %s in namespace %s of %s could not be stored".formatted(name, namespace, rest.server());
        return refused.map(reply -> RequestProblem.of(problem + ": " + reply.message(), reply, namespace))
                .orElseGet(() -> new HcpException(
                        ErrorKind.IO, problem, "check that the API server of the under cluster is healthy"));
    }

    private synchronized Optional<Reply> refusal() {
        return refusal;
    }

    private boolean await(CompletableFuture<Boolean> renewal, long deadline) {
        try {
            boolean done = time.await(time.orTimeout(renewal.copy(), time.left(deadline)));
            if (!done) {
                time.pause(Duration.ofMillis(100));
            }
            return done;
        } catch (ExecutionException e) {
            return false;
        }
    }

    private synchronized CompletableFuture<Boolean> renew() {
        if (renewal != null && !renewal.isDone()) {
            return renewal;
        }
        if (closed) {
            return CompletableFuture.completedFuture(false);
        }
        long asked = time.nanoTime();
        Duration since = Duration.ofNanos(asked - renewed);
        if (stored != null && since.compareTo(LASTS) >= 0) {
            term++;
        } else if (stored != null && since.compareTo(LASTS.minus(RENEWAL_LIMIT)) > 0) {
            // The Lease is about to expire, and a renewal sent now could arrive after other processes have taken the
            // tenants. So wait until it has expired, and then start a new term.
            return later(LASTS.minus(since)).thenCompose(any -> renew());
        }
        CompletableFuture<Boolean> under = send().thenCompose(reply -> judge(reply, asked))
                .exceptionally(failure -> {
                    LOG.warn("Lease {} could not be renewed: {}", name, reason(failure));
                    return false;
                });
        renewal = under;
        var _ = under.thenAccept(done -> afterRenewal(done, asked));
        return under;
    }

    private CompletableFuture<Boolean> later(Duration pause) {
        CompletableFuture<Boolean> past = new CompletableFuture<>();
        var _ = scheduler.schedule(() -> past.complete(true), pause.toMillis() + 1, TimeUnit.MILLISECONDS);
        return past;
    }

    private CompletableFuture<Reply> send() {
        dated = rest.clock().isKnown();
        ClusterObject before = stored == null ? ClusterObject.named(Kind.LEASE, namespace, name) : stored;
        ClusterObject next = LeaseCodec.held(before, identity, rest.clock().instant())
                .with("hcp", "metadata", "labels", "app.kubernetes.io/managed-by")
                .with(Boolean.toString(maintaining), "metadata", "labels", LABEL)
                .with(names(any -> true), "metadata", "annotations", PREEMPTS)
                .with(names(Preemption::deletion), "metadata", "annotations", DELETES)
                .with(term, "spec", "leaseTransitions");
        return stored == null
                ? rest.begin("POST", path(""), next.tree(), JSON, Rest.REQUEST_LIMIT)
                : rest.begin("PUT", path(name), next.tree(), JSON, RENEWAL_LIMIT);
    }

    private synchronized void afterRenewal(boolean done, long asked) {
        long now = time.nanoTime();
        if (maintaining || held > 0 || !preempted.isEmpty()) {
            lastNeeded = now;
        }
        if (next != null) {
            // Cancel the scheduled renewal, because an unscheduled renewal may have come first.
            next.cancel(false);
        }
        if (closed) {
            return;
        }
        if (now - lastNeeded > IDLE_TIMEOUT.toNanos()) {
            var _ = remove();
            return;
        }
        Duration took = Duration.ofNanos(now - asked);
        Duration pause = done && took.compareTo(RENEW_EVERY) < 0 ? RENEW_EVERY.minus(took) : REPEAT_AFTER;
        next = scheduler.schedule(
                () -> {
                    var _ = renew();
                },
                pause.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Boolean> judge(Reply reply, long asked) {
        namespaceEnding = reply.isNamespaceEnding();
        if (reply.isDone()) {
            stored(ApiPaths.typed(Kind.LEASE, reply.body()));
            if (!dated && rest.clock().ahead().compareTo(BEHIND) < 0) {
                // The renewal time came from the local clock, which is behind. Report a failure, so that the Lease is
                // renewed again with the API server's time.
                return CompletableFuture.completedFuture(false);
            }
            renewed = asked;
        } else if (reply.code() == 409 || (reply.code() == 404 && isStored())) {
            return rest.begin("GET", path(name), null, JSON, RENEWAL_LIMIT).thenApply(this::updateStored);
        } else {
            if (!namespaceEnding) {
                LOG.warn("Lease {} could not be renewed: {}", name, reply.message());
            }
            refused(reply);
        }
        return CompletableFuture.completedFuture(reply.isDone());
    }

    private synchronized void stored(ClusterObject lease) {
        stored = lease;
    }

    /**
     * Returns whether this process has created the Lease. Until then, status 404 means that the namespace is missing,
     * not that the Lease was deleted.
     */
    private synchronized boolean isStored() {
        return stored != null;
    }

    private synchronized void refused(Reply reply) {
        refusal = Optional.of(reply);
    }

    /**
     * Updates the cached Lease from {@code reply} after a renewal failed with a conflict. This happens if the response
     * to an earlier renewal was lost. If the Lease was deleted, other processes may have taken the tenants, so a new
     * term starts.
     */
    private synchronized boolean updateStored(Reply reply) {
        if (reply.isDone()) {
            stored = ApiPaths.typed(Kind.LEASE, reply.body());
        } else if (reply.code() == 404) {
            LOG.warn("Lease {} in namespace {} was deleted by another client", name, namespace);
            stored = null;
            term++;
        }
        // The Lease was only read. It still has to be renewed.
        return false;
    }

    static String reason(Throwable failure) {
        Throwable cause = Optional.ofNullable(failure.getCause()).orElse(failure);
        return cause instanceof TimeoutException && cause.getMessage() == null
                ? "the request timed out"
                : cause.toString();
    }

    private String path(String lease) {
        return ApiPaths.path(Kind.LEASE, namespace, lease);
    }

    private synchronized CompletableFuture<?> remove() {
        ClusterObject last = stored;
        if (last == null) {
            return CompletableFuture.completedFuture(null);
        }
        stored = null;
        renewed = time.nanoTime() - LASTS.toNanos();
        term++;
        // Delete with preconditions, because the Lease may be in use again by the time a delayed request arrives.
        return rest.begin("DELETE", path(name), FabricLease.deletion(last), JSON, RENEWAL_LIMIT)
                .exceptionally(failure -> {
                    LOG.warn("cannot release Lease {}; it will expire: {}", name, reason(failure));
                    return new Reply(0, Map.of());
                });
    }

    /**
     * Deletes the Lease asynchronously, after any renewal in flight has finished. The caller must have released all
     * tenant Leases.
     */
    synchronized CompletableFuture<?> close() {
        closed = true;
        CompletableFuture<Boolean> last = renewal == null ? CompletableFuture.completedFuture(true) : renewal;
        return last.thenCompose(done -> remove()).whenComplete((done, failure) -> scheduler.shutdownNow());
    }

    /** Whether the Lease cannot be created because its namespace is being deleted. */
    boolean isNamespaceEnding() {
        return namespaceEnding;
    }
}
