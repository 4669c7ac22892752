package io.hcp.core.internal.maintain;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.monitoring.ReconcileCounts;
import io.hcp.core.internal.gateway.Preemption;
import io.hcp.core.internal.maintain.MaintainedBackend.Membership;
import io.hcp.core.internal.maintain.MaintainedBackend.RequestSubscription;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the background reconciles of a backend's tenants. Thread-safe.
 *
 * <p>A tenant is reconciled soon after a change, and with exponential backoff after a failure. It is also reconciled
 * periodically, which this class calls a <em>pass</em>. The passes of different tenants are spread over time.
 *
 * <p>The concurrency and the start rate are limited. A reconcile that only waits for something external does not count
 * against the concurrency limit, so that tenants whose pods do not start cannot starve healthy tenants.
 */
public final class Maintainer implements AutoCloseable {
    /** How often to check whether another instance is still responsible for a tenant. */
    private static final Duration ELSEWHERE = Duration.ofSeconds(30);

    /** How long to wait before retrying after the JVM failed to create a worker thread. */
    private static final Duration WITHOUT_THREADS = Duration.ofSeconds(5);

    /**
     * How soon a tenant is reconciled after a resource that it needs was deleted. This delay applies even if the tenant
     * is in a longer backoff after failures.
     */
    private static final Duration DEPENDENT_DELETED_DELAY = Duration.ofSeconds(10);

    /** The minimum time between two periodic reconciles of a tenant. */
    private static final Duration OVERDUE = Duration.ofMinutes(1);

    private static final Duration LONGEST_SLEEP = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(Maintainer.class);

    private final MaintainedBackend place;
    private final TenantReconciler reconciler;
    private final MaintenancePace pace;
    private final Executor workers;
    private final Time time;
    private final WorkQueue queue = new WorkQueue();
    /** The {@code nanoTime} of each existing tenant's next periodic reconcile. */
    private final Map<String, Long> passes = new ConcurrentHashMap<>();

    private final FailureLog failures = new FailureLog(LOG);
    private final AtomicLong ended = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();
    private final RunningWork runningWork;
    private final ResyncSchedule resyncs;

    private final List<RequestSubscription> beside = new ArrayList<>();
    private @Nullable RequestSubscription requests;
    private boolean hasStorage;
    private @Nullable Membership membership;
    private int busy;
    private long earliest;
    private long wakeUp = Long.MAX_VALUE;
    private boolean closed;

    /** Creates a maintainer, which does nothing until {@link #start} is called. */
    public Maintainer(MaintainedBackend place, TenantReconciler reconciler, MaintenancePace pace, Executor workers) {
        this.place = place;
        this.reconciler = reconciler;
        this.pace = pace;
        this.workers = workers;
        this.time = place.time();
        this.earliest = time.nanoTime();
        this.runningWork = new RunningWork(place, pace.settle(), reconciler, this::joined);
        this.resyncs = new ResyncSchedule(place, workers);
    }

    /** Starts reconciling tenants and shared datastores, and issuing requested credentials. */
    public void start() {
        Membership joined = place.join(new ChangeFollower());
        resyncs.begin(joined);
        synchronized (this) {
            if (!closed) {
                membership = joined;
                beside.add(place.keepStores(workers));
                beside.add(place.issueCredentials(workers));
                pump();
                return;
            }
        }
        joined.close();
    }

    /**
     * Starts executing the operations that users request through custom resources. A later call replaces the handler
     * only if the new handler has snapshot storage and the current handler has none.
     */
    public synchronized void answer(RequestHandler requestHandler) {
        if (!closed && (requests == null || (requestHandler.hasStorage() && !hasStorage))) {
            Optional.ofNullable(requests).ifPresent(RequestSubscription::close);
            requests = place.answer(requestHandler, workers);
            hasStorage = requestHandler.hasStorage();
        }
    }

    public ReconcileCounts counts() {
        return new ReconcileCounts(queue.depth(time.nanoTime()), queue.running(), ended.get(), errors.get());
    }

    private final class ChangeFollower implements TenantListener {
        @Override
        public void seen(String tenant, boolean urgent) {
            long moment =
                    time.nanoTime() + (urgent ? 0 : pace.first(place.random()).toNanos());
            synchronized (passes) {
                passes.putIfAbsent(tenant, moment);
                if (urgent) {
                    queue.addRequested(tenant, moment);
                } else {
                    queue.add(tenant, moment);
                }
            }
            resyncs.add(tenant);
            runningWork.changed(tenant);
            pump();
        }

        @Override
        public void changed(String tenant) {
            if (passes.containsKey(tenant)) {
                queue.hint(tenant, time.nanoTime() + pace.settle().toNanos());
                runningWork.changed(tenant);
                pump();
            }
        }

        @Override
        public void onDependentDeleted(String tenant) {
            synchronized (passes) {
                if (passes.containsKey(tenant)) {
                    queue.add(tenant, time.nanoTime() + DEPENDENT_DELETED_DELAY.toNanos());
                }
            }
            runningWork.onDependentDeleted(tenant);
            pump();
        }

        @Override
        public void preempted(Preemption preemption) {
            runningWork.preempted(preemption.tenant());
            if (preemption.deletion()) {
                deleting(preemption.tenant());
            }
        }

        @Override
        public void deleting(String tenant) {
            reconciler.cancelForDeletion(tenant);
        }

        @Override
        public void gone(String tenant) {
            resyncs.remove(tenant);
            failures.passed(tenant, false);
            synchronized (passes) {
                passes.remove(tenant);
                queue.remove(tenant);
            }
        }
    }

    /**
     * Starts the reconciles that are due, as far as the concurrency and rate limits allow. Schedules a wake-up for the
     * time at which the next reconcile is due.
     */
    private void pump() {
        for (String tenant : chosen()) {
            try {
                workers.execute(() -> work(tenant));
            } catch (RejectedExecutionException e) { // The executor is shutting down.
                LOG.debug("tenant {} is no longer reconciled: the executor rejected the task", tenant);
            } catch (OutOfMemoryError e) { // The JVM could not create a thread.
                LOG.warn("tenant {} could not be reconciled", tenant, e);
                again(tenant, failed(tenant));
                releaseWorker();
                place.later(WITHOUT_THREADS, this::pump);
            }
        }
    }

    private synchronized void releaseWorker() {
        busy--;
    }

    private synchronized List<String> chosen() {
        List<String> chosen = new ArrayList<>();
        while (!closed && membership != null && busy < pace.workers()) {
            OptionalLong next = queue.next();
            if (next.isEmpty()) {
                break; // The queue is empty. pump() runs again when a tenant is queued or a reconcile ends.
            }
            long moment = Math.max(next.getAsLong(), earliest);
            if (moment > time.nanoTime()) {
                wakeAt(moment);
                break;
            }
            Membership joined = membership;
            queue.take(time.nanoTime())
                    .filter(tenant -> shouldReconcile(joined, tenant))
                    .ifPresent(tenant -> {
                        busy++;
                        earliest = Math.max(earliest, time.nanoTime())
                                + pace.spacing().toNanos();
                        chosen.add(tenant);
                    });
        }
        return chosen;
    }

    /**
     * Schedules a call of {@code pump()} at the requested time, but at most a minute from now. Scheduled calls cannot
     * be cancelled, so the cap keeps obsolete ones from piling up when the next due time changes often.
     */
    private void wakeAt(long requested) {
        long moment = Math.min(requested, time.nanoTime() + LONGEST_SLEEP.toNanos());
        if (moment < wakeUp) {
            wakeUp = moment;
            place.later(time.left(moment), () -> awake(moment));
        }
    }

    private void awake(long moment) {
        synchronized (this) {
            if (moment != wakeUp) {
                return; // This wake-up is obsolete, because another was scheduled for an earlier time.
            }
            wakeUp = Long.MAX_VALUE;
        }
        pump(); // If nothing is due yet, pump() schedules another wake-up.
    }

    /** Returns whether to reconcile a tenant that was taken from the queue. If not, queues it again for later. */
    private boolean shouldReconcile(Membership joined, String tenant) {
        // The tenant still needs a retry, but queue.done() below would forget its failure. Make its periodic reconcile
        // due instead.
        if (queue.isFailing(tenant)) {
            passes.computeIfPresent(tenant, (name, before) -> time.nanoTime());
        }
        Optional<Instant> paused = joined.pausedUntil(tenant);
        long pass = passes.getOrDefault(tenant, Long.MAX_VALUE);
        if (paused.isPresent()) {
            later(tenant, Duration.between(time.instant(), paused.get()));
            return false;
        }
        if (!joined.isMine(tenant)) {
            // Another instance is responsible. A handover to this instance normally triggers an event, but a very brief
            // one may not, so check again later.
            later(tenant, ELSEWHERE);
            return false;
        }
        if (pass > time.nanoTime() && joined.isSettled(tenant)) {
            queue.done(tenant, time.nanoTime());
            queue.add(tenant, pass);
            return false;
        }
        return true;
    }

    private void later(String tenant, Duration pause) {
        queue.done(tenant, time.nanoTime() + pace.settle().toNanos());
        again(tenant, pause);
    }

    private void work(String tenant) {
        WorkerPermit room = new WorkerPermit();
        try {
            attempt(tenant, room);
        } finally {
            ended.incrementAndGet();
            room.leave();
        }
    }

    /**
     * One unit of the limit on concurrent reconciles. It is released when the reconcile ends, or earlier if the
     * reconcile is only waiting for something external.
     */
    private final class WorkerPermit {
        private boolean left;

        void leave() {
            synchronized (Maintainer.this) {
                busy -= left ? 0 : 1;
                left = true;
            }
            pump();
        }
    }

    private void attempt(String tenant, WorkerPermit room) {
        try {
            runningWork.reconcile(tenant, room::leave);
            failures.passed(tenant, true);
            Duration pass = untilNextPass(tenant);
            passes.computeIfPresent(tenant, (name, before) -> time.nanoTime() + pass.toNanos());
            later(tenant, pass);
        } catch (HcpException e) {
            if (passes.containsKey(tenant)) { // Do not log the failure if the tenant was deleted meanwhile.
                failures.failed(tenant, e);
                errors.addAndGet(FailureLog.isExpected(e) ? 0 : 1);
            }
            again(tenant, e.kind() == ErrorKind.LOCKED ? held(tenant) : failed(tenant));
        } catch (RuntimeException | Error e) {
            LOG.warn("tenant {} could not be reconciled", tenant, e);
            errors.incrementAndGet();
            again(tenant, failed(tenant));
        }
    }

    /**
     * Returns the delay until the tenant's next periodic reconcile. The delay is shorter if the tenant needs work
     * sooner, such as a certificate renewal. It is then at least a minute, because work that is still overdue right
     * after a reconcile is blocked, and an immediate retry would not help.
     */
    private Duration untilNextPass(String tenant) {
        Duration pass = pace.pass(place.random());
        return joined().flatMap(joined -> joined.due(tenant))
                .map(due -> Duration.between(time.instant(), due))
                .filter(until -> until.compareTo(pass) < 0)
                .map(until -> until.compareTo(OVERDUE) < 0 ? OVERDUE : until)
                .orElse(pass);
    }

    private synchronized Optional<Membership> joined() {
        return Optional.ofNullable(membership);
    }

    private Duration failed(String tenant) {
        return pace.again(queue.failed(tenant, time.nanoTime()), place.random());
    }

    private Duration held(String tenant) {
        return pace.held(queue.held(tenant, time.nanoTime()), place.random());
    }

    /** Queues the tenant again, unless it was deleted during its reconcile. */
    private void again(String tenant, Duration pause) {
        queue.add(tenant, time.nanoTime() + Math.max(1, Time.nanos(pause)));
        synchronized (passes) {
            if (!passes.containsKey(tenant)) {
                queue.remove(tenant);
            }
        }
    }

    /** Stops starting reconciles and leaves the tenants to other instances. Running reconciles continue. */
    @Override
    public void close() {
        resyncs.end();
        Membership left;
        synchronized (this) {
            closed = true;
            beside.forEach(RequestSubscription::close);
            Optional.ofNullable(requests).ifPresent(RequestSubscription::close);
            left = membership;
            membership = null;
        }
        if (left != null) {
            left.close();
        }
    }
}
