package io.hcp.core.internal.cluster.controller;

import io.hcp.core.internal.cluster.etcd.UnreadyMembers;
import io.hcp.core.internal.cluster.failover.NodeFailover;
import io.hcp.core.internal.cluster.failover.TenantPlacement;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Presence;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.gateway.UnderCluster.Following;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.cluster.provisioning.TenantInspector;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.ObservedChanges;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.Preemption;
import io.hcp.core.internal.maintain.MaintainedBackend.Membership;
import io.hcp.core.internal.maintain.TenantListener;
import io.hcp.core.internal.maintain.TenantSharding;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Watches a namespace, and notifies the reconcile loop when a tenant or one of its objects changes. Only the version of
 * each object is kept in memory. A version that this process has written or already reconciled needs no further
 * reconcile. Thread-safe.
 */
final class MaintenanceMembership implements Membership, Watcher {
    /**
     * The delay before the deletion of an object is handled. If this process deleted the object itself, it needs that
     * long to update its cache.
     */
    private static final Duration KNOWN = Duration.ofSeconds(1);

    /**
     * When this process takes a tenant over, the previous process may have missed the watch events of this last period.
     * The period is longer than it takes to detect a dead process.
     */
    private static final Duration UNSEEN = Duration.ofSeconds(30);

    private final UnderCluster cluster;
    private final Time time;
    private final Function<String, ? extends ManagedTenant> tenants;
    private final Consumer<String> gone;
    private final Consumer<MaintenanceMembership> closed;
    private final TenantListener listener;
    private final Map<String, ObjectState> resourceStates = new ConcurrentHashMap<>();
    private final Map<String, Map<String, String>> versions = new ConcurrentHashMap<>();
    /** The tenants that need a reconcile even though the watch shows no unexpected object version. */
    private final Set<String> unsettled = ConcurrentHashMap.newKeySet();

    private final UnreadyMembers unready;
    private final ReplicaCounts replicas;
    private final NodeFailover failover;
    private final NamespacePause allPaused;
    private final Map<String, Boolean> mine = new ConcurrentHashMap<>();
    /** The {@code nanoTime} of the last watch event, by tenant. */
    private final Map<String, Long> lastEventAt = new ConcurrentHashMap<>();

    private volatile @Nullable Presence presence;
    private volatile @Nullable Following following;

    MaintenanceMembership(
            UnderCluster cluster,
            Time time,
            Function<String, ? extends ManagedTenant> tenants,
            Consumer<String> gone,
            TenantListener listener,
            Consumer<MaintenanceMembership> closed) {
        this.cluster = cluster;
        this.time = time;
        this.tenants = tenants;
        this.gone = gone;
        this.listener = listener;
        this.closed = closed;
        unready = new UnreadyMembers(cluster::later, this::unsettle);
        replicas = new ReplicaCounts(cluster::later, this::readyReplicas, this::unsettle);
        failover = new NodeFailover(cluster, time, this::placement, this::unsettle);
        allPaused = new NamespacePause(cluster, this::pauseChanged);
    }

    void begin() {
        presence = cluster.announce(this::rearranged, this::preempted);
        allPaused.poll();
        following = cluster.follow(this);
        failover.start();
    }

    private Optional<TenantPlacement> placement(String tenant) {
        return Optional.ofNullable(resourceStates.get(tenant))
                .filter(state -> !state.deleting()
                        && !state.sleep().isAsleep()
                        && pausedUntil(tenant).isEmpty())
                .map(ObjectState::placement);
    }

    private Optional<Long> readyReplicas(String tenant) {
        return Optional.ofNullable(resourceStates.get(tenant))
                .filter(state -> !state.urgent() && !state.sleep().isAsleep())
                .flatMap(ObjectState::readyReplicas);
    }

    private void pauseChanged() {
        resourceStates.forEach((tenant, state) -> listener.seen(tenant, state.urgent() || maybeUnseen(tenant)));
        resourceStates.keySet().forEach(failover::changed);
    }

    @Override
    public void seen(ClusterObject object) {
        if (object.kind().equals(Kind.TENANT)) {
            onTenantResource(object);
            return;
        }
        tenant(object).ifPresent(tenant -> {
            String version = ObservedChanges.version(object);
            String before = versions.computeIfAbsent(tenant, name -> new ConcurrentHashMap<>())
                    .put(object.id(), version);
            if (!version.equals(before) && resourceStates.containsKey(tenant)) {
                changed(tenant);
            }
            if (object.kind().equals(Kind.DEPLOYMENT) && object.name().equals(tenant)) {
                replicas.seen(tenant, new DeploymentView(object));
            }
            if (object.kind().equals(Kind.STATEFUL_SET)) {
                ObjectState state = resourceStates.get(tenant);
                unready.seen(tenant, new StatefulSetView(object), state != null && state.memberUnready());
            }
        });
    }

    void reconcile(String tenant) {
        if (resourceStates.containsKey(tenant)) {
            listener.seen(tenant, true);
        }
    }

    private void unsettle(String tenant) {
        if (resourceStates.containsKey(tenant)) {
            unsettled.add(tenant);
            changed(tenant);
        }
    }

    private void changed(String tenant) {
        lastEventAt.put(tenant, time.nanoTime());
        listener.changed(tenant);
    }

    /**
     * Returns whether the tenant changed so recently that the process previously responsible for it may not have
     * reconciled the change.
     */
    private boolean maybeUnseen(String tenant) {
        Long last = lastEventAt.get(tenant);
        return last != null && time.nanoTime() - last < UNSEEN.toNanos();
    }

    private void onTenantResource(ClusterObject object) {
        ObjectState fresh = ObjectState.of(object);
        ObjectState before = resourceStates.put(object.name(), fresh);
        failover.changed(object.name());
        replicas.check(object.name());
        // Report the start of a deletion only once. A repeated event may arrive after the tenant is gone, and would
        // then cancel the creation of a new tenant of the same name.
        if (fresh.deleting() && (before == null || !before.deleting())) {
            cluster.later(Duration.ZERO, () -> listener.deleting(object.name()));
        }
        // A call may have planned the spec first, and only a failed reconcile of the maintainer is retried.
        boolean needsRetry = before != null && fresh.isNewlyUnreconciled(before);
        if (needsRetry) {
            unsettled.add(object.name());
        }
        if (before == null) {
            mine.put(object.name(), isMine(object.name()));
            // The status reports an unready etcd member. Force a reconcile, because the watch may already have
            // reported the StatefulSet as ready, and then no further event would follow.
            if (fresh.memberUnready()) {
                unsettled.add(object.name());
            }
            listener.seen(object.name(), fresh.urgent() || fresh.memberUnready());
        } else if (fresh.requestsRecovery(before)
                || fresh.continuesAdoption(before)
                || !fresh.sleep().equals(before.sleep())) {
            // The tenant would count as settled: an annotation does not change the generation, and only a
            // reconcile sets the timer for new awake hours.
            unsettled.add(object.name());
            listener.seen(object.name(), true);
        } else if (fresh.hasNewRequest(before)) {
            // The reconcile is urgent, because a user is waiting.
            listener.seen(object.name(), true);
        } else if (fresh.urgent() || needsRetry) {
            listener.changed(object.name());
        }
    }

    @Override
    public void gone(ClusterObject object) {
        if (object.kind().equals(Kind.TENANT)) {
            resourceStates.remove(object.name());
            versions.remove(object.name());
            mine.remove(object.name());
            unsettled.remove(object.name());
            unready.forget(object.name());
            replicas.forget(object.name());
            lastEventAt.remove(object.name());
            gone.accept(object.name());
            listener.gone(object.name());
            return;
        }
        tenant(object).ifPresent(tenant -> {
            Optional.ofNullable(versions.get(tenant)).ifPresent(known -> known.remove(object.id()));
            if (object.kind().equals(Kind.STATEFUL_SET)) {
                unready.forget(tenant);
            }
            if (resourceStates.containsKey(tenant)) {
                unsettle(tenant);
                cluster.later(KNOWN, () -> reconcileIfStillNeeded(tenant, object));
            }
        });
    }

    /**
     * Notifies the listener that one of the tenant's objects was deleted. Does nothing if this process deleted or
     * recreated the object itself.
     */
    private void reconcileIfStillNeeded(String tenant, ClusterObject deleted) {
        if (resourceStates.containsKey(tenant) && monitor(tenant).needs(deleted)) {
            listener.onDependentDeleted(tenant);
        }
    }

    private TenantMonitor monitor(String tenant) {
        return tenants.apply(tenant).monitor();
    }

    private static Optional<String> tenant(ClusterObject object) {
        return object.label(ObjectMetadata.TENANT_LABEL)
                .filter(name ->
                        new TenantNames(object.namespace(), name).dataStore().isEmpty());
    }

    /** Notifies the listener on another thread, since the caller must not block. */
    private void preempted(Preemption preemption) {
        cluster.later(Duration.ZERO, () -> listener.preempted(preemption));
    }

    private void rearranged() {
        resourceStates.forEach((tenant, state) -> {
            boolean now = isMine(tenant);
            boolean before = Boolean.TRUE.equals(mine.put(tenant, now));
            if (now && !before) {
                listener.seen(tenant, state.urgent() || maybeUnseen(tenant));
            }
        });
    }

    @Override
    public boolean isMine(String tenant) {
        Presence held = presence;
        return held != null
                && TenantSharding.owner(held.instances(), tenant)
                        .filter(held.name()::equals)
                        .isPresent();
    }

    @Override
    public boolean isSettled(String tenant) {
        ObjectState state = resourceStates.get(tenant);
        return state != null
                && !state.urgent()
                && !unsettled.remove(tenant)
                && monitor(tenant).isSettled(versions.getOrDefault(tenant, Map.of()));
    }

    @Override
    public boolean isOutdated(String tenant) {
        ObjectState state = resourceStates.get(tenant);
        return monitor(tenant).isOutdated(state == null ? 0 : state.generation());
    }

    @Override
    public boolean isHeldUp(String tenant) {
        return monitor(tenant).journal().isHeldUp();
    }

    @Override
    public boolean isWaiting(String tenant) {
        return monitor(tenant).journal().isWaiting();
    }

    @Override
    public Optional<Instant> due(String tenant) {
        if (!resourceStates.containsKey(tenant)) {
            // The tenant was deleted. Calling monitor() would recreate its cached state.
            return Optional.empty();
        }
        return monitor(tenant).due();
    }

    /**
     * Probes the tenant, and returns whether it is healthy. Returns true without probing if the tenant already
     * needs a reconcile, hibernates, is paused, or is assigned to another process.
     */
    @Override
    public boolean probe(String tenant) {
        ObjectState state = resourceStates.get(tenant);
        if (state == null
                || state.urgent()
                || state.sleep().isAsleep()
                || !isMine(tenant)
                || pausedUntil(tenant).isPresent()) {
            return true;
        }
        TenantInspector inspector = monitor(tenant).inspector();
        boolean isHealthy = inspector.inspect();
        if (inspector.needsReconcile()) {
            listener.changed(tenant);
        }
        return isHealthy;
    }

    @Override
    public Optional<Instant> pausedUntil(String tenant) {
        Optional<Instant> one = Optional.ofNullable(resourceStates.get(tenant)).flatMap(ObjectState::paused);
        return MaintenancePause.until(one, allPaused.until(), time.instant());
    }

    @Override
    public void close() {
        allPaused.close();
        closed.accept(this);
        unready.clear();
        failover.close();
        Optional.ofNullable(following).ifPresent(Following::close);
        Optional.ofNullable(presence).ifPresent(Presence::close);
    }
}
