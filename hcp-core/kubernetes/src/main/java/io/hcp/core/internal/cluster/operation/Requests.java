package io.hcp.core.internal.cluster.operation;

import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.gateway.UnderCluster.Following;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.cluster.snapshot.Schedules;
import io.hcp.core.internal.datastore.StoreAccess.Secrets;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.maintain.RequestHandler;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches and executes TenantSnapshots, TenantOperations and snapshot schedules. Any number of processes may run this:
 * the process that gets an object's Lease executes it, and another takes over if that process dies. Thread-safe.
 */
public final class Requests implements Watcher, AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration UNTIL_INSTALLED = Duration.ofMinutes(1);
    private static final int AT_A_TIME = 8;

    /** The delay after the first attempt. It doubles with each further attempt. */
    private static final Duration PAUSE = Duration.ofSeconds(30);

    /**
     * The key in {@code tried} that all writes of outcome annotations share, so that one failure delays all such
     * writes.
     */
    private static final String OUTCOMES = "outcomes";

    /** The delay before a failed background update is retried. */
    private static final Duration UPDATE_RETRY_DELAY = Duration.ofMinutes(10);

    /** The delay before retrying the deletion of a snapshot file that the storage protects with an object lock. */
    private static final Duration LOCKED = Duration.ofHours(1);
    /**
     * The maximum number of attempts for a request. With backoff they span about four hours, after which the request
     * fails permanently.
     */
    private static final int ATTEMPTS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(Requests.class);

    private final UnderCluster cluster;
    private final Time time;
    private final RequestHandler requestHandler;
    private final ChangeRequests changes;
    private final Secrets secrets;
    private final Executor workers;
    private final Schedules schedules;
    private final MissingStorage missingStorage = new MissingStorage();
    private final Map<String, Request> open = new ConcurrentHashMap<>();

    /**
     * The finished requests whose final status still has to be copied to an annotation. Unlike the status, the
     * annotation survives a backup and restore.
     */
    private final Map<String, ClusterObject> ended = new ConcurrentHashMap<>();

    /**
     * The pending tasks that record a tenant's deletion in the snapshot storage. Each task is retried until it
     * succeeds.
     */
    private final Map<String, Runnable> deletions = new ConcurrentHashMap<>();

    private final Set<String> taken = ConcurrentHashMap.newKeySet();
    private final Map<String, RetryState> tried = new ConcurrentHashMap<>();
    private final Map<String, Operation> running = new ConcurrentHashMap<>();

    private volatile @Nullable Following following;
    private volatile boolean closed;

    private record RetryState(int times, Instant next) {
        static RetryState first(Instant now) {
            return new RetryState(1, now.plus(PAUSE));
        }

        RetryState again(Instant now) {
            return new RetryState(times + 1, now.plus(PAUSE.multipliedBy(1L << times)));
        }
    }

    /**
     * Creates the controller. Call {@link #begin} to run it.
     *
     * @param requestHandler takes, restores and deletes snapshots
     * @param changes handles requests for rotations and upgrades
     * @param secrets reads the Secrets that hold the private keys for decrypting snapshots
     */
    public Requests(
            UnderCluster cluster,
            Time time,
            RequestHandler requestHandler,
            ChangeRequests changes,
            Secrets secrets,
            Executor workers) {
        this.changes = changes;
        this.cluster = cluster;
        this.time = time;
        this.requestHandler = requestHandler;
        this.secrets = secrets;
        this.workers = workers;
        this.schedules = new Schedules(cluster.serverTime(time.instant()));
    }

    /** Starts watching and executing requests. */
    public Requests begin() {
        if (requestHandler.hasStorage()) {
            follow(Set.of(Kind.SNAPSHOT, Kind.OPERATION, Kind.SNAPSHOT_SCHEDULE, Kind.TENANT));
        } else {
            cluster.later(Duration.ZERO, this::followOnceInstalled);
        }
        return this;
    }

    /**
     * Starts the watches as soon as TenantOperations can be listed. A process without snapshot storage may run in a
     * cluster that lacks their CRD or the RBAC permissions for them.
     */
    private void followOnceInstalled() {
        if (closed) {
            return;
        }
        try {
            var _ = cluster.objects().listMetadata(Kind.OPERATION, Map.of());
            follow(Set.of(Kind.SNAPSHOT, Kind.OPERATION, Kind.SNAPSHOT_SCHEDULE));
        } catch (HcpException e) {
            LOG.debug("TenantOperations cannot be read: {}", e.getMessage());
            cluster.later(e.retryable() ? POLL_INTERVAL : UNTIL_INSTALLED, this::followOnceInstalled);
        }
    }

    private void follow(Set<Kind> kinds) {
        following = cluster.follow(kinds, this);
        if (closed) {
            close();
        }
        poll();
    }

    @Override
    public void seen(ClusterObject object) {
        if (!requestHandler.hasStorage() && MissingStorage.isNeededBy(object)) {
            forget(object.id());
            missingStorage.seen(object);
            return;
        }
        missingStorage.forget(object);
        schedules.seen(object);
        if (Request.KINDS.contains(object.kind())) {
            Request request = new Request(object);
            if (request.isOpen()) {
                open.put(object.id(), request);
            } else {
                forget(object.id());
                request.withOutcome().ifPresent(next -> ended.put(object.id(), next));
            }
        }
    }

    /** Forgets a deleted object, and cancels its running operation. */
    @Override
    public void gone(ClusterObject object) {
        schedules.gone(object);
        missingStorage.forget(object);
        if (object.kind().equals(Kind.TENANT)) {
            requestHandler.afterDeletion(object.name()).ifPresent(work -> deletions.put(object.id(), work));
        }
        if (object.kind().equals(Kind.OPERATION)) {
            changes.deleted(new Request(object));
        }
        forget(object.id());
        Optional.ofNullable(running.get(object.id())).ifPresent(Operation::cancel);
    }

    private void forget(String id) {
        open.remove(id);
        ended.remove(id);
        tried.remove(id);
    }

    private void poll() {
        if (closed) {
            return;
        }
        cluster.later(POLL_INTERVAL, this::poll); // Schedule this first, so a failure cannot stop polling.
        Instant now = cluster.serverTime(time.instant());
        schedules.outdated(now).stream()
                .filter(snapshot -> isNext(snapshot.id(), now))
                .forEach(snapshot -> take(snapshot.id(), () -> with(snapshot, lease -> delete(snapshot, lease, now))));
        deletions.forEach((id, work) -> {
            if (isNext(id, now)) {
                take(id, () -> {
                    tried.put(id, new RetryState(1, now.plus(UPDATE_RETRY_DELAY)));
                    work.run();
                    deletions.remove(id, work);
                    tried.remove(id);
                });
            }
        });
        schedules
                .due(now)
                .forEach(snapshot -> take(
                        snapshot.id(),
                        () -> with(snapshot, lease -> cluster.objects().create(lease, snapshot))));
        open.forEach((id, request) -> {
            if (isNext(id, now)) {
                take(id, () -> execute(request));
            }
        });
        Stream.concat(schedules.statusUpdates(now).stream(), missingStorage.unreported().stream())
                .forEach(object -> updateInBackground(
                        object.id(), object, lease -> cluster.objects().replaceStatus(lease, object)));
        ended.values()
                .forEach(object -> updateInBackground(
                        OUTCOMES, object, lease -> work(lease).keepOutcome(object)));
    }

    /**
     * Deletes a TenantSnapshot and its file. If the storage protects the file with an object lock, which can last for
     * days, the next attempt is delayed by {@link #LOCKED}.
     */
    private void delete(ClusterObject snapshot, Lease lease, Instant now) {
        try {
            snapshot.text("status", "file").ifPresent(requestHandler::delete);
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.LOCKED) {
                tried.put(snapshot.id(), new RetryState(1, now.plus(LOCKED)));
            }
            throw e;
        }
        cluster.objects().delete(lease, snapshot);
    }

    /**
     * Runs a low-priority update. If the update fails, for example for lack of a permission, all updates with the same
     * {@code kind} argument are paused for {@link #UPDATE_RETRY_DELAY}.
     */
    private void updateInBackground(String kind, ClusterObject object, Consumer<Lease> work) {
        if (isNext(kind, cluster.serverTime(time.instant()))) {
            take(object.id(), () -> {
                tried.put(
                        kind,
                        new RetryState(1, cluster.serverTime(time.instant()).plus(UPDATE_RETRY_DELAY)));
                with(object, lease -> {
                    work.accept(lease);
                    tried.remove(kind);
                });
            });
        }
    }

    private boolean isNext(String id, Instant now) {
        return Optional.ofNullable(tried.get(id))
                .filter(before -> before.next().isAfter(now))
                .isEmpty();
    }

    /**
     * Submits a task, unless a task with this id is already running or the concurrency limit is reached. The next poll
     * submits a skipped task again.
     */
    private void take(String id, Runnable work) {
        if (taken.size() >= AT_A_TIME || !taken.add(id)) {
            return;
        }
        try {
            workers.execute(() -> {
                try {
                    work.run();
                } catch (RuntimeException | Error e) {
                    LOG.warn("processing {} failed and will be retried", id, e);
                } finally {
                    taken.remove(id);
                }
            });
        } catch (RejectedExecutionException e) { // The executor is shutting down.
            taken.remove(id);
        }
    }

    private void execute(Request known) {
        ClusterObject object = known.object();
        with(
                object,
                lease -> cluster.objects()
                        .get(object.kind(), object.name())
                        .map(Request::new)
                        .filter(now -> now.isSame(known) && now.isOpen())
                        .ifPresent(now -> execute(now, lease)));
    }

    private void execute(Request request, Lease lease) {
        String id = request.object().id();
        Instant now = cluster.serverTime(time.instant());
        RetryState attempt = Optional.ofNullable(tried.get(id))
                .map(before -> before.again(now))
                .orElseGet(() -> RetryState.first(now));
        tried.put(id, attempt);
        try {
            if (work(lease).execute(request, attempt.times() == ATTEMPTS, work -> running.put(id, work))) {
                tried.put(id, new RetryState(0, now.plus(PAUSE))); // Waiting does not count as a failed attempt.
            }
        } finally {
            running.remove(id);
        }
    }

    private RequestedWork work(Lease lease) {
        return new RequestedWork(cluster, time, requestHandler, changes, secrets, lease);
    }

    /**
     * Runs work while holding the object's Lease. Skips it if another process holds the Lease or changed the object
     * first.
     */
    private void with(ClusterObject object, Consumer<Lease> work) {
        try (Lease lease = cluster.acquire(Request.lease(object.kind(), object.name()))) {
            work.accept(lease);
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.LOCKED && e.kind() != ErrorKind.CONFLICT) {
                LOG.warn("processing {} failed and will be retried: {}", object, e.getMessage());
            }
        }
    }

    /** Stops starting new tasks. Running tasks continue until the library's engine is closed. */
    @Override
    public void close() {
        closed = true;
        Optional.ofNullable(following).ifPresent(Following::close);
    }
}
