package io.hcp.core.internal.cluster.controller;

import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.credentials.CredentialReconciler;
import io.hcp.core.internal.cluster.datastore.DataStoreReconciler;
import io.hcp.core.internal.cluster.etcd.UnreadyMembers;
import io.hcp.core.internal.cluster.failover.NodeFailover;
import io.hcp.core.internal.cluster.failover.TenantPlacement;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Presence;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.gateway.UnderCluster.Following;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.cluster.operation.ChangeRequests;
import io.hcp.core.internal.cluster.operation.Requests;
import io.hcp.core.internal.cluster.provisioning.TenantInspector;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.ObservedChanges;
import io.hcp.core.internal.cluster.state.ProvidedSecrets;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.Preemption;
import io.hcp.core.internal.maintain.MaintainedBackend;
import io.hcp.core.internal.maintain.MaintainedBackend.Membership;
import io.hcp.core.internal.maintain.MaintainedBackend.RequestSubscription;
import io.hcp.core.internal.maintain.RequestHandler;
import io.hcp.core.internal.maintain.TenantListener;
import io.hcp.core.internal.maintain.TenantSharding;
import io.hcp.core.internal.sharing.SharedStores;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches a namespace, and notifies the reconcile loop when a tenant or one of its objects changes. Only the version of
 * each object is kept in memory. A version that this process has written or already reconciled needs no further
 * reconcile. Thread-safe.
 */
public final class ClusterMaintenance implements MaintainedBackend {
    /**
     * How often the annotation that pauses all tenants is read from the Namespace object. It is polled because
     * ClusterRole {@code hcp-tenants} does not allow watching namespaces.
     */
    private static final Duration ASK = Duration.ofSeconds(10);

    private static final Duration ASK_AGAIN = Duration.ofSeconds(1);

    /**
     * The delay before the deletion of an object is handled. If this process deleted the object itself, it needs that
     * long to update its cache.
     */
    private static final Duration KNOWN = Duration.ofSeconds(1);

    /**
     * The initial end of the namespace-wide pause. All tenants count as paused until the namespace's pause annotation
     * has been read.
     */
    private static final Optional<Instant> UNKNOWN = Optional.of(Instant.MAX);

    /**
     * When this process takes a tenant over, the previous process may have missed the watch events of this last period.
     * The period is longer than it takes to detect a dead process.
     */
    private static final Duration UNSEEN = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(ClusterMaintenance.class);

    private final UnderCluster cluster;
    private final Function<String, ? extends ManagedTenant> tenants;
    private final Consumer<String> gone;
    private final SharedStores stores;
    private final Time time;
    private final RandomGenerator random;
    private final List<MaintenanceMembership> memberships = new CopyOnWriteArrayList<>();

    /**
     * Creates the controller backend for a namespace.
     *
     * @param tenants provides the objects that read and reconcile a tenant, given its name
     * @param gone called with the name of a deleted tenant, so that its cached state, which includes keys, is dropped
     * @param stores the shared datastores
     */
    public ClusterMaintenance(
            UnderCluster cluster,
            Function<String, ? extends ManagedTenant> tenants,
            Consumer<String> gone,
            SharedStores stores,
            Time time,
            RandomGenerator random) {
        this.cluster = cluster;
        this.tenants = tenants;
        this.gone = gone;
        this.stores = stores;
        this.time = time;
        this.random = random;
    }

    @Override
    public Time time() {
        return time;
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public void later(Duration delay, Runnable work) {
        cluster.later(delay, work);
    }

    @Override
    public Membership join(TenantListener listener) {
        MaintenanceMembership joined = new MaintenanceMembership(listener);
        joined.begin();
        memberships.add(joined);
        return joined;
    }

    @Override
    public RequestSubscription answer(RequestHandler requestHandler, Executor workers) {
        ChangeRequests changes = new ChangeRequests(
                cluster,
                time,
                tenant -> tenants.apply(tenant).rotation(),
                tenant -> tenants.apply(tenant).upgrade(),
                tenant -> tenants.apply(tenant).adoption(),
                tenant -> memberships.forEach(membership -> membership.reconcile(tenant)));
        return new Requests(cluster, time, requestHandler, changes, new ProvidedSecrets(cluster, time), workers).begin()
                ::close;
    }

    @Override
    public RequestSubscription keepStores(Executor workers) {
        return new DataStoreReconciler(cluster, stores, time, workers, Duration.ofSeconds(random.nextInt(60))).begin()
                ::close;
    }

    @Override
    public RequestSubscription issueCredentials(Executor workers) {
        var reconciler = new CredentialReconciler(
                cluster, tenant -> tenants.apply(tenant).credentials().serving(), time, workers);
        cluster.later(Duration.ZERO, reconciler::start);
        return reconciler::close;
    }

    private final class MaintenanceMembership implements Membership, Watcher {
        private final TenantListener listener;
        private final Map<String, ObjectState> resourceStates = new ConcurrentHashMap<>();
        private final Map<String, Map<String, String>> versions = new ConcurrentHashMap<>();
        /** The tenants that need a reconcile even though the watch shows no unexpected object version. */
        private final Set<String> unsettled = ConcurrentHashMap.newKeySet();

        private final UnreadyMembers unready = new UnreadyMembers(cluster::later, this::unsettle);
        private final ReplicaCounts replicas = new ReplicaCounts(cluster::later, this::readyReplicas, this::unsettle);
        private final NodeFailover failover = new NodeFailover(cluster, time, this::placement, this::unsettle);
        private final Map<String, Boolean> mine = new ConcurrentHashMap<>();
        /** The {@code nanoTime} of the last watch event, by tenant. */
        private final Map<String, Long> lastEventAt = new ConcurrentHashMap<>();

        /**
         * The time until which reconciling is paused for all tenants of the namespace; empty if there is no such pause.
         */
        private volatile Optional<Instant> allPaused = UNKNOWN;

        private volatile boolean left;
        private volatile @Nullable Presence presence;
        private volatile @Nullable Following following;

        MaintenanceMembership(TenantListener listener) {
            this.listener = listener;
        }

        void begin() {
            presence = cluster.announce(this::rearranged, this::preempted);
            askForPause();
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

        private void askForPause() {
            if (left) {
                return;
            }
            Duration next = ASK;
            try {
                pauseAll(MaintenancePause.ofAll(cluster));
            } catch (HcpException e) {
                next = ASK_AGAIN;
                if (!e.retryable()) {
                    next = ASK;
                    LOG.warn(
                            "cannot read the pause annotation of the namespace, so it has no effect: {}",
                            e.getMessage());
                    // Assume no pause only if the annotation was never read. A pause that was read earlier ends at its
                    // own time.
                    if (allPaused.equals(UNKNOWN)) {
                        pauseAll(Optional.empty());
                    }
                }
            }
            cluster.later(next, this::askForPause);
        }

        private void pauseAll(Optional<Instant> until) {
            if (!until.equals(allPaused)) {
                allPaused = until;
                resourceStates.forEach((tenant, state) -> listener.seen(tenant, state.urgent() || maybeUnseen(tenant)));
                resourceStates.keySet().forEach(failover::changed);
            }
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
            boolean isRefused = before != null && fresh.isNewlyRefused(before);
            if (isRefused) {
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
            } else if (fresh.urgent() || isRefused) {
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
                    .filter(name -> new TenantNames(object.namespace(), name)
                            .dataStore()
                            .isEmpty());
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
            Optional<Instant> one =
                    Optional.ofNullable(resourceStates.get(tenant)).flatMap(ObjectState::paused);
            return MaintenancePause.until(one, allPaused, time.instant());
        }

        @Override
        public void close() {
            left = true;
            memberships.remove(this);
            unready.clear();
            failover.close();
            Optional.ofNullable(following).ifPresent(Following::close);
            Optional.ofNullable(presence).ifPresent(Presence::close);
        }
    }
}
