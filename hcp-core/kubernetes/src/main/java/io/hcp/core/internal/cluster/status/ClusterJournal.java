package io.hcp.core.internal.cluster.status;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.progress.OperationState;
import io.hcp.api.progress.StepState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.gateway.Journal;
import io.hcp.core.internal.gateway.JournalEntry;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the progress of a tenant's operations, and writes it to the tenant's status in batches. Thread-safe.
 *
 * <p>The status normally lags by at most {@link StatusWriteThrottle#OLDEST}. The start of an operation is written after
 * its first quick steps. A failure and the end of an operation are written at once. So is the reason why a step is
 * waiting, unless requests to the management cluster are queued.
 *
 * <p>No progress is written until the operation has created the custom resource or, for a deletion, marked it as
 * deleted. A failed write is retried later.
 */
public final class ClusterJournal implements Journal {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterJournal.class);

    private static final ClusterObject NOTHING = new ClusterObject(Kind.TENANT, Map.of());

    private final TenantResourceClient resource;
    private final StatusWriter writer;
    private final UnderCluster cluster;
    private final Time time;
    private final StatusWriteThrottle throttle;
    private StatusFacts facts = StatusFacts.NONE;
    private OperationBaseline baseline = OperationBaseline.NONE;
    private Optional<Finding> silence = Optional.empty();
    private @Nullable JournalEntry latest;
    private @Nullable Lease heldLease;
    private @Nullable Runnable onStatusWritten;
    private boolean scheduled;

    public ClusterJournal(TenantResourceClient resource, StatusWriter writer, UnderCluster cluster, Time time) {
        this.writer = writer;
        this.resource = resource;
        this.cluster = cluster;
        this.time = time;
        this.throttle = new StatusWriteThrottle(time);
    }

    @Override
    public Optional<JournalEntry> read() {
        synchronized (this) {
            if (throttle.isPending() && heldLease != null && heldLease.isHeld()) {
                return Optional.ofNullable(latest);
            }
        }
        // Use the cached entry, unless it shows a running operation, which may have made progress since.
        Optional<JournalEntry> entry = resource.readUnlessFresh(StatusWriteThrottle.OLDEST)
                .flatMap(found -> new StatusView(found.object()).journal());
        boolean running = entry.filter(found -> found.operation().state() == OperationState.RUNNING)
                .isPresent();
        return running ? resource.read().flatMap(found -> new StatusView(found.object()).journal()) : entry;
    }

    @Override
    public boolean isCurrent() {
        return resource.isRecorded()
                && resource.known()
                        .filter(resource -> resource.object().observedGeneration()
                                        < resource.object().generation()
                                || new StatusView(resource.object()).isNotAnswering() != isSilent()
                                || !StatusConditions.isValidityPublished(resource.object())
                                || !new StatusView(resource.object())
                                        .condition(Condition.HIBERNATED)
                                        .equals(HibernationCondition.of(resource.object(), time.instant())))
                        .isEmpty();
    }

    /**
     * Remembers why the tenant's API address does not respond. An operation that has no steps reports this problem in
     * the status.
     */
    public synchronized void setSilence(Optional<Finding> found) {
        silence = found;
    }

    private synchronized boolean isSilent() {
        return silence.isPresent();
    }

    @Override
    public synchronized boolean isTold(Runnable later) {
        onStatusWritten = throttle.isPending() ? later : null;
        return onStatusWritten == null;
    }

    /** Drops the pending write. The next holder of the lease writes the status. */
    private synchronized void giveUp() {
        throttle.giveUp();
    }

    private void notifyFlushed() {
        Runnable callback;
        synchronized (this) {
            callback = throttle.isPending() ? null : onStatusWritten;
            onStatusWritten = callback == null ? onStatusWritten : null;
        }
        if (callback != null) {
            callback.run();
        }
    }

    /** Returns the journal entry in the cached custom resource. */
    public Optional<JournalEntry> known() {
        return resource.known().flatMap(found -> new StatusView(found.object()).journal());
    }

    @Override
    public void write(Lease lease, JournalEntry entry) {
        if (!lease.isHeld()) {
            throw new HcpException(
                    ErrorKind.LOCKED,
                    "the lease of tenant \"" + lease.tenant() + "\" was released or lost",
                    "retry; the operation resumes where it stopped");
        }
        if (take(lease, entry, resource.known())) {
            flush();
        } else {
            schedule();
        }
    }

    /**
     * Remembers a journal entry, and returns whether it must be written at once. The first entry of a new operation
     * resets the collected status values. The custom resource is a parameter because reading it under this lock could
     * deadlock with a status write.
     */
    @CanIgnoreReturnValue
    private synchronized boolean take(Lease lease, JournalEntry entry, Optional<TenantResource> found) {
        Optional<JournalEntry> before = Optional.ofNullable(latest);
        String id = entry.operation().id();
        if (before.filter(known -> known.operation().id().equals(id)).isEmpty()) {
            facts = StatusFacts.NONE.withWaiting(
                    StatusText.checksNothing(entry.operation()) ? silence : Optional.empty());
            baseline = baseline.from(found);
            throttle.begins();
        }
        latest = entry;
        heldLease = lease;
        throttle.changed();
        boolean failed =
                hasFailed(entry) && before.filter(ClusterJournal::hasFailed).isEmpty();
        return failed || entry.operation().state() != OperationState.RUNNING;
    }

    private static boolean hasFailed(JournalEntry entry) {
        return entry.operation().steps().stream().anyMatch(step -> step.state() == StepState.FAILED);
    }

    /**
     * Reports that the tenant cannot be reconciled, as an operation that failed before its first step. Writes nothing
     * if the status already says so.
     *
     * @param found the custom resource as it was when the problem was found
     */
    public void refuse(Lease lease, String id, HcpException problem, Optional<TenantResource> found) {
        if (resource.present().isEmpty()) {
            return;
        }
        Optional<JournalEntry> before = read();
        JournalEntry entry = before.filter(last -> Refusal.is(last.operation(), problem))
                .orElseGet(() -> new JournalEntry(
                        Refusal.report(id, problem, time.instant()),
                        before.map(JournalEntry::took).orElseGet(TreeMap::new)));
        synchronized (this) {
            take(lease, entry, found);
            baseline = OperationBaseline.of(found); // A newer spec may be rejected with the same error.
            facts = StatusFacts.NONE.withWaiting(Optional.of(Finding.of(problem)));
        }
        flush();
    }

    /** Whether the cached custom resource was edited or deleted since the current or last operation was planned. */
    public boolean isOutdated() {
        Optional<ClusterObject> known = resource.known().map(TenantResource::object);
        synchronized (this) {
            boolean deletion = latest != null && latest.operation().kind() == PlanKind.DELETE;
            return known.filter(object -> !baseline.isAbout(object) || (object.isDeleting() && !deletion))
                    .isPresent();
        }
    }

    /** Whether the running step has reported that it waits for something. */
    public synchronized boolean isHeldUp() {
        return facts.waiting().isPresent();
    }

    /**
     * Returns whether the running step is waiting, like {@link #isHeldUp}, but returns false while the API of a
     * previously working tenant is down. The operation then still counts towards the concurrency limit, which limits
     * how many tenants are down at once.
     */
    public boolean isWaiting() {
        boolean missed = resource.known().map(TenantResource::isBootstrapped).orElse(true);
        synchronized (this) {
            return facts.waiting()
                    .filter(finding -> !finding.outage() || !missed)
                    .isPresent();
        }
    }

    /**
     * Remembers which spec the operation applies. If a user edits the spec meanwhile, the status then does not claim
     * that the edited spec was applied.
     */
    public void executing(TenantControlPlane desired) {
        Optional<ClusterObject> known = resource.known().map(TenantResource::object);
        synchronized (this) {
            baseline = baseline.executing(desired, resource.refusal(), known);
        }
    }

    /**
     * Changes the values for the next status write. If the step has a new reason for waiting, the status is written at
     * once, unless requests to the management cluster are queued.
     */
    public void note(UnaryOperator<StatusFacts> change) {
        boolean hasNewBlocker;
        synchronized (this) {
            StatusFacts before = facts;
            facts = change.apply(before);
            if (facts.waiting().isPresent() || before.waiting().isPresent()) {
                StepActivity.show(facts.waiting().map(Finding::problem).orElse(""));
            }
            if (facts.equals(before) || latest == null) {
                return;
            }
            throttle.changed();
            hasNewBlocker = facts.waiting().isPresent() && !facts.waiting().equals(before.waiting());
        }
        if (hasNewBlocker && !cluster.isBusy()) {
            tryToFlush();
        } else {
            schedule();
        }
    }

    /** Reports what the running step is waiting for. Pass an empty value when the wait is over. */
    public void waitingFor(Optional<Finding> finding) {
        note(known -> known.withWaiting(finding));
    }
    /** Reports a condition that a step has determined. */
    public void report(Condition condition) {
        note(known -> known.with(condition));
    }

    /**
     * Writes the status immediately, including the tenant's current state. A step calls this if it cannot continue
     * until the status is stored.
     */
    public void writeNow() {
        synchronized (this) {
            throttle.changed();
        }
        flush();
    }

    /** Discards the collected status values after the tenant was deleted. */
    public synchronized void forget() {
        facts = StatusFacts.NONE;
        silence = Optional.empty();
    }

    /**
     * Returns whether the status write may be postponed because the management cluster is busy. The write that ends an
     * operation is never postponed, because callers wait for it.
     */
    private boolean canWait() {
        return cluster.isBusy() && isUnderWay();
    }

    private boolean isUnderWay() {
        return latest != null && latest.operation().state() == OperationState.RUNNING;
    }

    private synchronized void schedule() {
        if (!scheduled) {
            scheduled = true;
            // Wait no longer than the normal delay, because the cluster may no longer be busy by then.
            long left = Math.min(throttle.left(canWait()), StatusWriteThrottle.OLDEST.toNanos());
            cluster.later(Duration.ofNanos(Math.max(0, left)), this::flushLater);
        }
    }

    /**
     * Returns whether the running operation has yet to create the custom resource or, for a deletion, to mark it as
     * deleted. Until then, the delay of the status write keeps restarting. Otherwise each operation that had to queue
     * would write a status as soon as it starts.
     */
    private boolean isToBegin() {
        if (latest == null || !isUnderWay() || heldLease == null || !heldLease.isHeld()) {
            return false;
        }
        boolean deletion = latest.operation().kind() == PlanKind.DELETE;
        return resource.seen()
                .filter(resource -> resource.isDeleting() || !deletion)
                .isEmpty();
    }

    private void flushLater() {
        boolean early;
        synchronized (this) {
            scheduled = false;
            if (isToBegin()) {
                throttle.again();
            }
            early = throttle.isPending() && throttle.left(canWait()) > 0;
        }
        if (early) {
            schedule();
        } else {
            tryToFlush();
            notifyFlushed();
        }
    }

    private void tryToFlush() {
        try {
            flush();
        } catch (HcpException e) {
            LOG.warn("the status of a tenant could not be written: {}", e.getMessage());
        }
    }

    private void flush() {
        Lease lease;
        synchronized (this) {
            if (!throttle.isPending() || heldLease == null) {
                return;
            }
            lease = heldLease;
        }
        if (!lease.isHeld() || resource.present().isEmpty()) {
            giveUp(); // The lease is lost, or the custom resource is gone.
            return;
        }
        StatusWrite writing = new StatusWrite();
        try {
            writer.write(lease, writing::text);
            writing.done();
            writer.publishEvents(lease, writing.before, writing.after);
        } catch (HcpException e) {
            if (e.retryable() && lease.isHeld()) {
                again();
            } else {
                giveUp();
            }
            throw e;
        }
    }

    /** Schedules a retry of a failed write. */
    private synchronized void again() {
        throttle.again();
        schedule();
    }

    /** One status write. It takes the latest state at write time, so that it never overwrites a newer status. */
    private final class StatusWrite {
        private ClusterObject before = NOTHING;
        private ClusterObject after = NOTHING;
        private long taken;

        ClusterObject text(ClusterObject object) {
            synchronized (ClusterJournal.this) {
                taken = throttle.mark();
                before = object;
                after = latest == null
                        ? object
                        : resource.withProvenClaims(StatusText.of(object, latest, facts, baseline, time.instant()));
                return after;
            }
        }

        void done() {
            synchronized (ClusterJournal.this) {
                throttle.markWritten(taken);
            }
        }
    }
}
