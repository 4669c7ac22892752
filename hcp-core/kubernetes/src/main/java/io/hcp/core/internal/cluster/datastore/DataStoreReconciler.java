package io.hcp.core.internal.cluster.datastore;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStore;
import io.hcp.core.internal.cluster.datastore.cnpg.objects.DatabaseObjects;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.gateway.UnderCluster.Following;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.status.StatusConditions;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.sharing.SharedStores;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the shared DataStores of a namespace, and writes the results to their status. A check runs soon after a spec
 * change, and then every ten minutes. It runs every minute while the datastore is unusable or about to become unusable.
 *
 * <p>This class also reclaims space in a full etcd once enough data was deleted. It creates and repairs the
 * clusters that the library runs, and deletes such a cluster when its DataStore is deleted. It checks a managed etcd
 * every minute.
 *
 * <p>Any number of processes may run this reconciler: each process skips the datastores that another has just checked.
 * Thread-safe.
 */
public final class DataStoreReconciler implements Watcher, AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration EVERY = Duration.ofMinutes(10);
    private static final Duration AGAIN = Duration.ofMinutes(1);

    private static final String STATUS = "status";
    private static final String CHECKED = "checkedAt";
    private static final String TENANTS = "tenants";
    private static final String GENERATION = "observedGeneration";

    private static final Condition PROVISIONING =
            new Condition(Condition.READY, Status.FALSE, "Provisioning", "the datastore is being created");

    private static final Condition CHECKING = new Condition(
            Condition.READY, Status.UNKNOWN, "Checking", "the datastore is being checked for the first time");

    private static final Logger LOG = LoggerFactory.getLogger(DataStoreReconciler.class);

    private final UnderCluster cluster;
    private final SharedStores stores;
    private final ProvisionedDatabases databases;
    private final ArchiveMonitor archives;
    private final Time time;
    private final Executor workers;
    private final Duration timeout;
    private final Map<String, ClusterObject> known = new ConcurrentHashMap<>();
    private final Map<String, BackOff> tried = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> noted = new ConcurrentHashMap<>();
    private final Set<String> taken = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Following following;
    private volatile boolean closed;

    /**
     * The time until which this process does not check a given generation of a DataStore again. It is kept in memory,
     * so it applies even if the status could not be written.
     */
    private record BackOff(long generation, Instant until) {}

    /**
     * Creates the reconciler. Call {@link #begin} to run it.
     *
     * @param timeout jitter added to the check interval, so that processes do not all check at the same moment
     */
    public DataStoreReconciler(
            UnderCluster cluster, SharedStores stores, Time time, Executor workers, Duration timeout) {
        this.cluster = cluster;
        this.stores = stores;
        this.databases = new ClusterDataStores(cluster, time).databases();
        this.archives = new ArchiveMonitor(cluster, time, workers);
        this.time = time;
        this.workers = workers;
        this.timeout = timeout;
    }

    public DataStoreReconciler begin() {
        following = cluster.follow(Set.of(Kind.DATA_STORE), this);
        checkDue();
        return this;
    }

    @Override
    public void seen(ClusterObject object) {
        known.put(object.name(), object);
    }

    @Override
    public void gone(ClusterObject object) {
        known.remove(object.name());
        tried.remove(object.name());
        noted.remove(object.name());
    }

    private void checkDue() {
        if (closed) {
            return;
        }
        // Schedule the next run first, so that an exception below cannot stop the polling.
        cluster.later(POLL_INTERVAL, this::checkDue);
        Instant now = time.instant();
        known.values().stream().filter(store -> isDue(store, now)).forEach(this::take);
        archives.check(known.values());
    }

    private boolean isDue(ClusterObject store, Instant now) {
        DataStoreResource resource = new DataStoreResource(store);
        boolean current = !isOutdated(store) && store.number(STATUS, TENANTS) == tenants(store);
        boolean serves = isReady(store, SharedStores.SERVING) || isReady(store, SharedStores.IMAGE_MISSING);
        Duration pause = (serves && !resource.hasManagedEtcd() ? EVERY : AGAIN).plus(timeout);
        boolean fresh = store.instant(STATUS, CHECKED)
                .filter(reported -> now.isBefore(reported.plus(pause)) && !reported.isAfter(now.plus(AGAIN)))
                .isPresent();
        BackOff last = tried.getOrDefault(store.name(), new BackOff(-1, Instant.MIN));
        boolean justTried = last.generation() == generation(store) && now.isBefore(last.until());
        return !justTried && (isLeaving(resource) ? isLeftToDo(resource) : !(current && fresh));
    }

    /** Whether the DataStore is being deleted. A managed etcd is still repaired until its last tenant has left. */
    private static boolean isLeaving(DataStoreResource store) {
        return store.object().isDeleting() && !(store.hasManagedEtcd() && store.hasCluster() && !store.isAbandoned());
    }

    /** Whether a DataStore that is being deleted still needs cleanup. */
    private static boolean isLeftToDo(DataStoreResource store) {
        return store.isAbandoned()
                || (!store.hasCluster()
                        && !store.object().object("spec", "cloudNativePg").isEmpty());
    }

    private static boolean isReady(ClusterObject store) {
        return new StatusView(store)
                .condition(Condition.READY)
                .filter(condition -> condition.status() == Status.TRUE)
                .isPresent();
    }

    private static boolean isReady(ClusterObject store, String reason) {
        return new StatusView(store)
                .condition(Condition.READY)
                .filter(condition -> condition.reason().equals(reason))
                .isPresent();
    }

    private static boolean isNew(ClusterObject store) {
        return !store.isDeleting()
                && new StatusView(store).condition(Condition.READY).isEmpty();
    }

    private static boolean isOutdated(ClusterObject store) {
        return store.number(STATUS, GENERATION) != generation(store);
    }

    private static long generation(ClusterObject store) {
        return store.generation();
    }

    private static long tenants(ClusterObject store) {
        return new DataStoreResource(store).tenants().size();
    }

    private void take(ClusterObject store) {
        if (!taken.add(store.name())) {
            return;
        }
        pause(store, AGAIN);
        store.text(STATUS, CHECKED)
                .filter(text -> store.instant(STATUS, CHECKED).isEmpty())
                .ifPresent(text -> LOG.warn(
                        "checking {} now because its status.checkedAt is not a valid timestamp: {}", store, text));
        try {
            workers.execute(() -> {
                try {
                    work(store);
                } catch (HcpException e) {
                    LOG.info("reconciling {} failed and will be retried: {}", store, e.getMessage());
                    pause(store, e.retryable() ? AGAIN : EVERY);
                } catch (RuntimeException | Error e) {
                    LOG.warn("reconciling {} failed", store, e);
                } finally {
                    taken.remove(store.name());
                }
            });
        } catch (RejectedExecutionException e) {
            // The executor is shutting down.
            taken.remove(store.name());
        }
    }

    private void pause(ClusterObject store, Duration pause) {
        tried.put(store.name(), new BackOff(generation(store), time.instant().plus(pause)));
    }

    private void work(ClusterObject store) {
        DataStore spec;
        try {
            spec = new DataStoreResource(store).spec();
        } catch (HcpException e) {
            writeStatus(store, List.of(), lease -> SharedStores.unusable(e));
            return;
        }
        // The first check takes long if the server does not answer, or has yet to be created.
        if (isNew(store)) {
            writeStatus(store, List.of(), lease -> StoreServer.isManaged(spec) ? PROVISIONING : CHECKING);
        }
        if (isLeaving(new DataStoreResource(store))) {
            hold(store, lease -> {
                databases.detach(lease, spec);
                databases.finish(lease, store.name(), Optional.empty());
            });
            return;
        }
        Condition ready =
                stores.check(spec, isOutdated(store) || !isReady(store) || isReady(store, SharedStores.IMAGE_MISSING));
        if (ready.status() == Status.TRUE) {
            stores.claim(spec, noted.computeIfAbsent(store.name(), any -> ConcurrentHashMap.newKeySet()));
        }
        writeStatus(store, stores.conditions(spec), lease -> {
            if (spec.cloudNativePg().isPresent()) {
                databases.detach(lease, spec);
                if (ready.status() == Status.TRUE) {
                    databases.ensureBaseBackup(lease, spec);
                }
                // A point-in-time recovery needs the Lease that is held here. So any temporary recovery cluster was
                // left behind by an interrupted recovery.
                cluster.objects()
                        .deleteAll(lease, Kind.DATABASE_CLUSTER, Map.of(DatabaseObjects.PAST_OF, store.name()));
            }
            return ready;
        });
        if (ready.reason().equals(SharedStores.NO_SPACE)) {
            writeStatus(store, List.of(), lease -> stores.relieve(spec, ready, time));
        }
    }

    /**
     * Computes the Ready condition while holding the DataStore's Lease, and writes the status unless the spec has
     * changed.
     */
    private void writeStatus(ClusterObject store, List<Condition> others, Function<Lease, Condition> ready) {
        hold(store, lease -> {
            Condition found = ready.apply(lease);
            cluster.objects()
                    .get(Kind.DATA_STORE, store.name())
                    .filter(now -> now.uid().equals(store.uid()) && generation(now) == generation(store))
                    .ifPresent(now -> cluster.objects().replaceStatus(lease, with(now, found, others)));
        });
    }

    private void hold(ClusterObject store, Consumer<Lease> work) {
        try (Lease lease = cluster.acquire(StoreObjects.lease(store.name()))) {
            work.accept(lease);
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.LOCKED && e.kind() != ErrorKind.CONFLICT) {
                throw e;
            }
            LOG.debug("{} is being changed by another process", store);
            if (isNew(store)) {
                // The process that creates a DataStore holds its Lease, and writes no status.
                tried.remove(store.name());
            }
        }
    }

    private ClusterObject with(ClusterObject store, Condition ready, List<Condition> others) {
        Instant now = time.instant();
        return store.with(
                        new StatusConditions(store, generation(store), now).ofDataStore(ready, others),
                        STATUS,
                        "conditions")
                .with(generation(store), STATUS, GENERATION)
                .with(tenants(store), STATUS, TENANTS)
                .with(now.truncatedTo(ChronoUnit.SECONDS).toString(), STATUS, CHECKED);
    }

    /** Stops starting new checks. */
    @Override
    public void close() {
        closed = true;
        Optional.ofNullable(following).ifPresent(Following::close);
    }
}
