package io.hcp.core.internal.cluster.failover;

import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Endpoints;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Takes the replicas of a lost node out of their Services within seconds. Kubernetes does the same after 50 s.
 *
 * <p>A node is probed through one of its replicas, with a TLS handshake. Every process that reconciles tenants does this
 * for all tenants, because the process that is responsible for a tenant may have run on the lost node. Thread-safe.
 */
public final class NodeFailover implements AutoCloseable {

    private static final Duration TICK = Duration.ofSeconds(1);

    /** For how long an unanswered probe of a replica justifies its withdrawal. It covers one round of probes. */
    private static final Duration PROBE_VALIDITY = Duration.ofSeconds(4);

    private final UnderCluster cluster;
    private final Time time;
    private final Function<String, Optional<TenantPlacement>> tenants;
    private final NodeContacts contacts;
    private final PodLocations pods;
    private final PlacementChecks checks;
    private final AtomicBoolean ticking = new AtomicBoolean();
    private final ReplicaWithdrawal withdrawal;

    /** The uids of the replicas that were handled, each with the loss for which that happened. */
    private final Map<String, NodeContacts.Loss> handled = new ConcurrentHashMap<>();

    /** By node. */
    private final Map<String, ProbeTargets> targets = new ConcurrentHashMap<>();

    private volatile Optional<UnderCluster.Following> following = Optional.empty();
    private volatile boolean closed;

    /**
     * Whether any pod of this namespace has answered. Until then, a NetworkPolicy may be dropping the probes, so they
     * are rare and do not count against a node.
     */
    private volatile boolean reached;

    private volatile long restUntil;

    /**
     * Creates an instance for a namespace.
     *
     * @param tenants returns the state of a tenant; empty if it is paused, is being deleted, or does not exist
     * @param reconcile requests a reconcile of a tenant
     */
    public NodeFailover(
            UnderCluster cluster,
            Time time,
            Function<String, Optional<TenantPlacement>> tenants,
            Consumer<String> reconcile) {
        this.cluster = cluster;
        this.time = time;
        this.tenants = tenants;
        this.restUntil = time.nanoTime();
        this.contacts = NodeContacts.of(cluster.client());
        this.withdrawal = new ReplicaWithdrawal(cluster, time);
        this.checks = new PlacementChecks(cluster::later, this::needsReconcile, reconcile);
        this.pods = new PodLocations(time, this::changed);
    }

    public void start() {
        following = Optional.of(cluster.follow(Set.of(Kind.POD), pods));
    }

    /** Handles a change of a tenant's pods or of its custom resource. Does not block. */
    public void changed(String tenant) {
        checks.changed(tenant);
        scheduleTick();
    }

    private void scheduleTick() {
        if (!closed && pods.hasServing() && ticking.compareAndSet(false, true)) {
            cluster.later(TICK, this::tick);
        }
    }

    private boolean needsReconcile(String tenant) {
        return !closed
                && tenants.apply(tenant)
                        .filter(state -> state.needsReconcile(pods.of(tenant)))
                        .isPresent();
    }

    private void tick() {
        ticking.set(false);
        scheduleTick();
        long now = time.nanoTime();
        List<String> nodes = pods.nodes();
        targets.keySet().retainAll(Set.copyOf(nodes));
        nodes.stream()
                .filter(node -> (reached || now - restUntil >= 0) && contacts.claim(node, cluster.namespace(), now))
                .forEach(node -> cluster.later(Duration.ZERO, () -> probe(node)));
        failOver();
    }

    private void probe(String node) {
        try {
            List<WatchedPod> replicas = pods.servingOn(node);
            ProbeTargets target = targets.computeIfAbsent(node, any -> new ProbeTargets());
            boolean again = !replicas.isEmpty();
            while (again) {
                long begun = time.nanoTime();
                WatchedPod replica = target.next(replicas);
                Endpoints.Handshake result =
                        cluster.endpoints().handshake(replica.address().orElseThrow(), NodeContacts.TIMEOUT);
                if (result == Endpoints.Handshake.SILENT) {
                    target.missed(replica);
                } else {
                    target.answered(replica);
                    reached = true;
                }
                if (!reached) {
                    restUntil = begun + NodeContacts.PERIOD_OUT_OF_REACH.toNanos();
                    return;
                }
                again = contacts.record(node, cluster.namespace(), result, begun, time.nanoTime());
            }
        } finally {
            contacts.release(node);
        }
    }

    private void failOver() {
        contacts.loss(time.nanoTime()).filter(any -> !cluster.isBusy()).ifPresent(loss -> {
            handled.values().removeIf(earlier -> !earlier.equals(loss));
            pods.affectedBy(loss).stream()
                    .filter(pod -> tenants.apply(pod.tenant()).isPresent() && servesElsewhere(pod))
                    .filter(pod -> handled.putIfAbsent(pod.uid(), loss) == null)
                    .forEach(pod -> cluster.later(Duration.ZERO, () -> withdraw(pod, loss)));
        });
    }

    private boolean servesElsewhere(WatchedPod pod) {
        return pod.servingElsewhere(pods.of(pod.tenant()).stream()).findAny().isPresent();
    }

    private void withdraw(WatchedPod pod, NodeContacts.Loss loss) {
        long begun = time.nanoTime();
        contacts.hurry(begun);
        if (!closed && withdrawal.isSilent(pod)) {
            withdrawOnceConfirmed(pod, loss, begun);
        } else {
            handled.remove(pod.uid());
        }
    }

    /**
     * Waits until the other nodes have answered since the replica's own probe began, because this process may have been
     * cut off, suspended or overloaded since it detected the loss.
     */
    private void withdrawOnceConfirmed(WatchedPod pod, NodeContacts.Loss loss, long probed) {
        long now = time.nanoTime();
        if (closed || now - probed > PROBE_VALIDITY.toNanos()) {
            handled.remove(pod.uid());
            return;
        }
        boolean confirmed = !cluster.isBusy() && contacts.confirms(loss, probed, now);
        if (!confirmed || withdrawal.attempt(pod, () -> isStillDue(pod, loss)) == ReplicaWithdrawal.Outcome.TRY_AGAIN) {
            cluster.later(TICK.dividedBy(2), () -> withdrawOnceConfirmed(pod, loss, probed));
        }
    }

    /** Whether this process may still act, the latest probes still show the loss, and the tenant is not paused or deleted. */
    private boolean isStillDue(WatchedPod pod, NodeContacts.Loss loss) {
        long now = time.nanoTime();
        return !closed
                && !cluster.isBusy()
                && contacts.confirms(loss, now - PROBE_VALIDITY.toNanos(), now)
                && tenants.apply(pod.tenant()).isPresent();
    }

    @Override
    public void close() {
        closed = true;
        following.ifPresent(UnderCluster.Following::close);
    }
}
