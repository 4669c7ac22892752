package io.hcp.core.internal.cluster.fabric.lease;

import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.fabric.rest.ApiPaths;
import io.hcp.core.internal.cluster.fabric.rest.Rest;
import io.hcp.core.internal.cluster.fabric.rest.Rest.Reply;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Presence;
import io.hcp.core.internal.cluster.gateway.UnderCluster.Following;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.gateway.Preemption;
import io.hcp.core.internal.threads.DaemonThreads;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which processes reconcile tenants, by watching their Leases. A process counts as alive while its Lease keeps
 * changing, so clocks of different machines are never compared. A process counts as dead after 10 s without a change.
 * By then it has given up its tenants, which it does after 8 s without a renewal; see {@link ProcessLease}.
 *
 * <p>Two processes may briefly both consider themselves responsible for a tenant. That is harmless, since every change
 * needs the tenant's own Lease.
 */
public final class FabricPresence implements Presence, Watcher {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration GONE = Duration.ofSeconds(10);

    /**
     * How long the Lease of a dead process must stay unchanged before it is deleted. There is no hurry, because such a
     * Lease blocks nothing.
     */
    private static final Duration FORGOTTEN = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(FabricPresence.class);

    /** The latest version of a Lease, and the {@code nanoTime} at which that version was first seen. */
    private record ObservedLease(String version, boolean maintaining, long since) {}

    private final Rest rest;
    private final String namespace;
    private final ProcessLease processLease;
    private final ObservedLeases observed;
    private final Runnable rearranged;
    private final Consumer<Preemption> preempted;
    private final Map<String, ObservedLease> seen = new ConcurrentHashMap<>();
    private final Time time;
    private final ScheduledExecutorService scheduler;
    private volatile @Nullable Following following;
    private Set<String> before = Set.of();

    public FabricPresence(
            Rest rest,
            String namespace,
            ProcessLease processLease,
            ObservedLeases observed,
            Runnable rearranged,
            Consumer<Preemption> preempted,
            Time time) {
        this.time = time;
        this.scheduler = time.scheduler(DaemonThreads.named("hcp-presence-"));
        this.observed = observed;
        this.rest = rest;
        this.namespace = namespace;
        this.processLease = processLease;
        this.rearranged = rearranged;
        this.preempted = preempted;
    }

    /** Announces this process and starts watching. {@code follow} starts the watch of all process Leases. */
    public void watch(Function<Watcher, Following> follow) {
        following = follow.apply(this);
        var _ = processLease.maintain(true);
        var _ = scheduler.scheduleWithFixedDelay(this::tick, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public String name() {
        return processLease.name();
    }

    @Override
    public void seen(ClusterObject lease) {
        // Record every version as it arrives. When a process dies, its tenants can then be taken over without first
        // observing its Lease for a whole lease duration.
        var _ = observed.observe(lease);
        String version = lease.resourceVersion().orElse("");
        boolean maintaining =
                lease.label(ProcessLease.LABEL).filter("true"::equals).isPresent();
        ObservedLease fresh = new ObservedLease(version, maintaining, time.nanoTime());
        ObservedLease latest =
                seen.merge(lease.name(), fresh, (known, now) -> known.version().equals(version) ? known : now);
        if (latest.equals(fresh) && !lease.name().equals(processLease.name())) {
            ProcessLease.preempted(lease).forEach(preempted);
        }
    }

    @Override
    public void gone(ClusterObject lease) {
        seen.remove(lease.name());
    }

    /**
     * Returns the Lease names of the live processes that reconcile tenants. This process is included only after the
     * watch has reported this process's own Lease. By then the watch has reported the other processes too.
     */
    @Override
    public Set<String> instances() {
        Set<String> present = new HashSet<>();
        seen.forEach((lease, state) -> {
            boolean there = lease.equals(processLease.name()) ? processLease.isInForce() : !isOlder(state, GONE);
            if (there && state.maintaining()) {
                present.add(lease);
            }
        });
        if (processLease.isNamespaceEnding()) {
            // A terminating namespace has no Leases, so processes cannot divide the tenants among themselves. Each
            // process handles the deletion of all tenants.
            present.add(processLease.name());
        }
        return present;
    }

    private boolean isOlder(ObservedLease state, Duration age) {
        return time.nanoTime() - state.since() > age.toNanos();
    }

    private void tick() {
        Set<String> now = instances();
        if (!now.equals(before)) {
            before = now;
            rearranged.run();
        }
        seen.forEach((lease, state) -> {
            if (isOlder(state, FORGOTTEN) && !lease.equals(processLease.name())) {
                LOG.info("deleting Lease {}, which its process no longer renews", lease);
                seen.remove(lease);
                remove(lease, state.version());
            }
        });
    }

    /**
     * Deletes the Lease of a dead process, but only if the Lease still has the observed version. The process may only
     * have been suspended, and may have renewed its Lease since.
     */
    private void remove(String lease, String version) {
        try {
            Map<String, Object> options = Map.of(
                    "apiVersion", "v1", "kind", "DeleteOptions", "preconditions", Map.of("resourceVersion", version));
            Reply reply = rest.send("DELETE", ApiPaths.path(Kind.LEASE, namespace, lease), options, "application/json");
            LOG.debug("the request to delete Lease {} returned status {}", lease, reply.code());
        } catch (HcpException e) {
            LOG.warn("cannot delete Lease {} in namespace {}: {}", lease, namespace, e.getMessage());
        }
    }

    /**
     * Stops watching, and updates this process's Lease. Other processes then see at once that this process no longer
     * reconciles tenants.
     */
    @Override
    public void close() {
        scheduler.shutdownNow();
        Following current = following;
        if (current != null) {
            current.close();
        }
        seen.clear();
        FabricLeases.await(time, List.of(processLease.maintain(false)));
    }
}
