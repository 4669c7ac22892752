package io.hcp.core.internal.cluster.fabric.lease;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.fabric.rest.ApiPaths;
import io.hcp.core.internal.cluster.fabric.rest.RequestProblem;
import io.hcp.core.internal.cluster.fabric.rest.Rest;
import io.hcp.core.internal.cluster.fabric.rest.Rest.Permit;
import io.hcp.core.internal.cluster.fabric.rest.Rest.Reply;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.TenantUnavailable;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Acquires and releases the Leases of the tenants in a namespace, and looks up their holders. Thread-safe. */
public final class FabricLeases implements AutoCloseable {
    /**
     * How long to wait for Leases to be released at shutdown. This is enough for a renewal that is in flight, followed
     * by the request that deletes the Lease.
     */
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(FabricLeases.class);
    private static final int LONGEST_LABEL = 63;
    private static final String JSON = "application/json";

    /**
     * Numbers the leases in the order of their acquisition, which is the priority of their requests. The counter is
     * static, because the requests of all namespaces share one request limiter.
     */
    private static final AtomicLong ORDERS = new AtomicLong(1);

    private final Rest rest;
    private final String namespace;
    private final BiConsumer<Duration, Runnable> later;
    private final ProcessLease process;
    private final Map<String, FabricLease> held = new ConcurrentHashMap<>();

    private final Time time;
    private final ObservedLeases observed;
    private final LeaseHolders holders;
    private final LeaseProblems problems;

    /** The tenants whose Lease is being acquired, so that two threads of this process do not acquire the same one. */
    private final Set<String> beingTaken = ConcurrentHashMap.newKeySet();

    /**
     * Creates an instance for a namespace.
     *
     * @param later schedules a delayed task
     */
    public FabricLeases(Rest rest, String namespace, BiConsumer<Duration, Runnable> later, Time time) {
        this.rest = rest;
        this.namespace = namespace;
        this.later = later;
        this.time = time;
        this.observed = new ObservedLeases(time);
        String id = UUID.randomUUID().toString().substring(0, 8);
        this.process = new ProcessLease(rest, namespace, "hcp-instance-" + id, identity(id), time);
        this.problems = new LeaseProblems(namespace, rest.server());
        this.holders = new LeaseHolders(rest, process.name(), observed, problems);
    }

    private static String identity(String id) {
        String host;
        try {
            host = InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            host = "unknown-host";
        }
        return "process %d on %s (%s)".formatted(ProcessHandle.current().pid(), host, id);
    }

    /** Returns the Lease of this process. */
    public ProcessLease process() {
        return process;
    }

    /**
     * Returns the tracker of the Lease versions that this process has seen. The watch of Leases reports its events to
     * this tracker too.
     */
    public ObservedLeases observed() {
        return observed;
    }

    /**
     * Checks that the lease is held, and returns the priority and timeout for a request under that lease. Throws with
     * kind {@code LOCKED} if the lease is not held.
     */
    public static Permit check(Lease lease) {
        if (lease instanceof TerminatingNamespaceLease heldLease) {
            heldLease.confirm();
        }
        requireHeld(lease);
        return lease instanceof FabricLease held
                ? new Permit(held.order(), () -> {
                    requireHeld(held);
                    return held.requestLimit();
                })
                : Permit.NONE;
    }

    private static void requireHeld(Lease lease) {
        if (!lease.isHeld()) {
            throw new HcpException(
                    ErrorKind.LOCKED,
                    "the lease of tenant \"" + lease.tenant() + "\" was released or lost; nothing was changed",
                    "retry; the operation resumes where it stopped");
        }
    }

    /**
     * Like {@link #check}, for requests that create an object or change it without a precondition. These are refused in
     * a terminating namespace.
     */
    @CanIgnoreReturnValue
    public static Permit checkToMake(Lease lease) {
        if (lease instanceof TerminatingNamespaceLease heldLease) {
            throw heldLease.refusal();
        }
        return check(lease);
    }

    public Lease acquire(String tenant) {
        if (isHeldHere(tenant) || !beingTaken.add(tenant)) {
            throw LeaseProblems.locked(tenant, process.identity());
        }
        try {
            OptionalLong term = process.enter();
            return term.isEmpty() ? ending(tenant) : acquire(tenant, term.getAsLong());
        } finally {
            beingTaken.remove(tenant);
        }
    }

    private boolean isHeldHere(String tenant) {
        return Optional.ofNullable(held.get(tenant)).filter(FabricLease::isHeld).isPresent();
    }

    private Lease acquire(String tenant, long term) {
        LeaseAttempt attempt = new LeaseAttempt(tenant, process.name(), term, ORDERS.getAndIncrement());
        boolean taken = false;
        try {
            Reply reply = take(attempt);
            if (reply.isNamespaceEnding()) {
                return ending(tenant);
            }
            if (!reply.isDone()) {
                throw problems.refused(tenant, reply);
            }
            ClusterObject stored = ApiPaths.typed(Kind.LEASE, reply.body());
            FabricLease lease = new FabricLease(rest, process, later, stored, attempt.number());
            held.values().removeIf(other -> !other.isHeld());
            held.put(tenant, lease);
            taken = true;
            return lease;
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.LOCKED && e.kind() != ErrorKind.BLOCKED) {
                attempt.undo(rest, path(tenant), later);
            }
            throw e;
        } finally {
            if (!taken) {
                process.leave();
            }
        }
    }

    /** Creates the Lease, or takes it over from a dead holder. Throws if a live process holds it. */
    private Reply take(LeaseAttempt attempt) {
        String tenant = attempt.tenant();
        while (true) {
            ClusterObject fresh = held(ClusterObject.named(Kind.LEASE, namespace, tenant), attempt);
            Reply created = rest.send("POST", path(""), fresh.tree(), JSON);
            if (created.code() != 409) {
                return created;
            }
            Reply read = rest.get(path(tenant));
            Reply last = read.isDone() ? replace(ApiPaths.typed(Kind.LEASE, read.body()), attempt) : read;
            if (last.code() != 404 && last.code() != 409) {
                return last;
            }
        }
    }

    /**
     * Takes over a Lease if its holder is dead. Returns status 409 if the holder's state is not known yet, so that the
     * caller reads the Lease again.
     */
    private Reply replace(ClusterObject found, LeaseAttempt attempt) {
        requireOurs(found, attempt.tenant());
        return switch (holders.of(found)) {
            case ALIVE -> throw LeaseProblems.locked(attempt.tenant(), holder(found));
            case GONE ->
                rest.send("PUT", path(attempt.tenant()), held(found, attempt).tree(), JSON);
            case UNKNOWN -> {
                time.pause(ObservedLeases.RECHECK_INTERVAL);
                yield new Reply(409, Map.of());
            }
        };
    }

    private void requireOurs(ClusterObject found, String tenant) {
        if (!isOurs(found, tenant)) {
            throw TenantUnavailable.byObject(found, label(tenant));
        }
    }

    private ClusterObject held(ClusterObject lease, LeaseAttempt attempt) {
        return attempt.mark(
                        LeaseCodec.held(lease, process.identity(), rest.clock().instant()))
                .with("hcp", "metadata", "labels", "app.kubernetes.io/managed-by")
                .with(label(attempt.tenant()), "metadata", "labels", TenantUnavailable.TENANT_LABEL);
    }

    /**
     * Returns a stand-in lease for a terminating namespace, in which no Lease can be created. Throws if another process
     * still holds the tenant's real Lease. That Lease counts until the deletion of the namespace removes it.
     */
    private Lease ending(String tenant) {
        holder(tenant).ifPresent(holder -> {
            throw LeaseProblems.locked(tenant, holder);
        });
        return new TerminatingNamespaceLease(
                rest,
                path("") + "?dryRun=All",
                held(
                        ClusterObject.named(Kind.LEASE, namespace, tenant),
                        new LeaseAttempt(tenant, process.name(), 0, 0)),
                cluster());
    }

    private static String holder(ClusterObject lease) {
        return lease.text("spec", "holderIdentity").orElse("nobody");
    }

    /**
     * Returns whether this library created the Lease for this tenant. The label is checked because another controller
     * may use a Lease of the same name for leader election.
     */
    private static boolean isOurs(ClusterObject lease, String tenant) {
        return lease.label(TenantUnavailable.TENANT_LABEL)
                .filter(label(tenant)::equals)
                .isPresent();
    }

    /**
     * Shortens a name so that it fits into a label value. Two names may get the same label, which is harmless because
     * the Lease's name identifies the tenant.
     */
    private static String label(String name) {
        return name.length() <= LONGEST_LABEL
                ? name
                : name.substring(0, LONGEST_LABEL - Integer.SIZE / 4) + Integer.toHexString(name.hashCode());
    }

    public Optional<String> holder(String tenant) {
        Reply read = rest.get(path(tenant));
        if (read.code() == 404) {
            return Optional.empty();
        }
        if (!read.isDone()) {
            throw problems.refused(tenant, read);
        }
        return Optional.of(ApiPaths.typed(Kind.LEASE, read.body()))
                .filter(lease -> isOurs(lease, tenant))
                .filter(holders::seemsHeld)
                .map(FabricLeases::holder);
    }

    public Map<String, String> instances() {
        Reply reply = rest.get(path("") + "?labelSelector=" + ProcessLease.LABEL + "%3Dtrue");
        if (!reply.isDone()) {
            throw RequestProblem.of(
                    "Leases in %s cannot be listed: %s".formatted(cluster(), reply.message()), reply, namespace);
        }
        return new ClusterObject(Kind.LEASE, reply.body())
                .objects("items").stream()
                        .map(item -> ApiPaths.typed(Kind.LEASE, item))
                        .filter(holders::seemsAlive)
                        .collect(Collectors.toMap(ClusterObject::name, FabricLeases::holder));
    }

    private String path(String tenant) {
        return ApiPaths.path(Kind.LEASE, namespace, tenant);
    }

    private String cluster() {
        return "namespace " + namespace + " of " + rest.server();
    }

    /** Waits a limited time for Leases to be released. Those that take longer expire by themselves. */
    static void await(Time time, Collection<CompletableFuture<?>> releases) {
        try {
            var _ = time.await(
                    time.orTimeout(CompletableFuture.allOf(releases.toArray(CompletableFuture[]::new)), CLOSE_LIMIT));
        } catch (ExecutionException | HcpException e) {
            LOG.warn("cannot release all leases; the remaining ones will expire: {}", e.toString());
        }
    }

    /** Releases all Leases in parallel. */
    @Override
    public void close() {
        List<CompletableFuture<?>> releases = held.values().stream()
                .<CompletableFuture<?>>map(FabricLease::release)
                .toList();
        await(time, releases);
        await(time, List.of(process.close()));
    }
}
