package io.hcp.core.internal.execute;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.plan.PlanStep;
import io.hcp.api.progress.OperationProgress;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationState;
import io.hcp.api.spi.PreparedPlan;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks an operation's state: its steps, its failure, and the threads to interrupt if it is cancelled. A method that
 * starts or ends the operation or a step stores the operation's report before it returns.
 *
 * <p>The tracker counts <em>activities</em> to detect when the operation is over. Each submitted step is an activity,
 * and so is the thread that starts or recovers the operation. The operation ends when no activity is left.
 *
 * <p>Thread-safe. The monitor is not held while a report is being stored.
 */
final class OperationTracker {
    private final String id;
    private final Time time;
    private final Instant begun;
    private final ReportWriter reports;

    private final Set<Thread> interruptible = new HashSet<>();
    private StepTable steps;
    private int active;
    private @Nullable HcpException failure;
    private OperationState state = OperationState.RUNNING;
    private Optional<Instant> ended = Optional.empty();

    OperationTracker(String id, PreparedPlan planned, Time time, Consumer<OperationReport> journal) {
        this.id = id;
        this.time = time;
        this.begun = time.instant();
        this.reports = new ReportWriter(journal);
        this.steps = new StepTable(planned);
    }

    /**
     * The work to do after a step has ended, or after the operation was started or recovered.
     *
     * @param ready the steps that can start now, which the caller must submit
     * @param last true if no step is running or can start, so that the caller must end or recover the operation
     */
    record Next(PreparedPlan planned, List<PlanStep> ready, boolean last) {}

    /**
     * Stores the operation's first report. The calling thread counts as running work until it calls {@link #next}, so
     * the operation cannot end before that.
     */
    void start() {
        synchronized (this) {
            active = 1;
            reports.add(report());
        }
        writeReports();
    }

    /**
     * Records that the calling thread has finished its work, and returns the steps that can start now. If several
     * threads finish concurrently, only the final thread gets a result with {@code last} set.
     */
    synchronized Next next() {
        List<PlanStep> ready = failure == null ? steps.takeReady() : List.of();
        active += ready.size() - 1;
        return new Next(steps.planned(), ready, active == 0);
    }

    /**
     * Marks a step as running on the calling thread. Returns false if the step must not run because the operation has
     * failed.
     */
    boolean begin(PlanStep step) {
        synchronized (this) {
            if (failure != null) {
                return false;
            }
            steps.begin(step.id());
            reports.add(report());
        }
        writeReports();
        synchronized (this) {
            if (failure != null) {
                steps.revert(step.id());
                return false;
            }
            interruptible.add(Thread.currentThread());
            return true;
        }
    }

    /** Records a retry. Returns false if the operation has failed meanwhile, which makes a retry pointless. */
    synchronized boolean beginAgain(PlanStep step) {
        if (failure == null) {
            steps.begin(step.id());
        }
        return failure == null;
    }

    void done(PlanStep step, Duration took, String evidence) {
        synchronized (this) {
            endInterruptible();
            steps.done(step.id(), took, evidence);
            reports.add(report());
        }
        writeReports();
    }

    void failed(PlanStep step, Duration took, HcpException problem) {
        synchronized (this) {
            fail(problem);
            endInterruptible();
            steps.failed(step.id(), took, isCancelled() ? "cancelled" : String.valueOf(problem.getMessage()));
            reports.add(report());
        }
        writeReports();
    }

    /** Records a failure, unless there already is one. */
    synchronized void fail(HcpException problem) {
        if (failure == null) {
            failure = problem;
        }
    }

    /**
     * Returns the failure that the calling thread should try to recover from. Returns empty if the operation has not
     * failed or was cancelled.
     */
    synchronized Optional<HcpException> beginRecovery() {
        if (failure == null || isCancelled()) {
            return Optional.empty();
        }
        interruptible.add(Thread.currentThread());
        return Optional.of(failure);
    }

    /**
     * Ends a recovery attempt. If there is a replacement plan, clears the failure, switches to that plan and returns
     * true. If there is none, the operation fails with {@code otherwise}. A cancelled operation stays cancelled.
     */
    boolean endRecovery(Optional<PreparedPlan> instead, HcpException otherwise) {
        synchronized (this) {
            if (!isCancelled()) {
                failure = otherwise;
            }
            endInterruptible();
            if (isCancelled() || instead.isEmpty()) {
                return false;
            }
            failure = null;
            steps = new StepTable(instead.get());
            active = 1;
            reports.add(report());
        }
        writeReports();
        return true;
    }

    /** Sets the operation's final state. After this, the operation cannot be cancelled. */
    void conclude() {
        synchronized (this) {
            if (isCancelled() && steps.isAllDone()) {
                failure = null; // All steps finished before the cancellation took effect, so the operation succeeded.
            }
            if (failure == null && !steps.isAllDone()) {
                failure = Execution.unexpected(
                        "the operation on tenant \"%s\"".formatted(tenant()),
                        new IllegalStateException(
                                "steps wait for each other: " + progress().waiting()));
            }
            state = outcome();
            ended = Optional.of(time.instant());
            reports.add(report());
        }
        writeReports();
    }

    private OperationState outcome() {
        if (failure == null) {
            return OperationState.DONE;
        }
        return isCancelled() ? OperationState.CANCELLED : OperationState.FAILED;
    }

    synchronized void cancel() {
        if (state == OperationState.RUNNING && !isCancelled()) {
            HcpException earlier = failure;
            failure = Time.cancelled();
            if (earlier != null) {
                failure.addSuppressed(earlier);
            }
        }
        interruptible.forEach(Thread::interrupt);
    }

    /**
     * Stops cancellations from interrupting the current thread, so that the thread can still store the operation's
     * report. The caller must hold the monitor.
     */
    private void endInterruptible() {
        interruptible.remove(Thread.currentThread());
        if (isCancelled()) {
            var _ = Thread.interrupted();
        }
    }

    private void writeReports() {
        try {
            reports.write();
        } catch (HcpException e) {
            lose(e);
        }
    }

    /**
     * Fails the operation because the tenant's lease was lost. This error replaces any earlier failure, because losing
     * the lease either caused that failure or made it irrelevant.
     */
    private synchronized void lose(HcpException problem) {
        boolean known = failure != null && failure.kind() == ErrorKind.LOCKED;
        if (!known && !isCancelled()) {
            HcpException earlier = failure;
            failure = problem;
            if (earlier != null) {
                failure.addSuppressed(earlier);
            }
        }
    }

    private boolean isCancelled() {
        return failure != null && failure.kind() == ErrorKind.CANCELLED;
    }

    synchronized Optional<HcpException> failure() {
        return Optional.ofNullable(failure);
    }

    synchronized OperationState state() {
        return state;
    }

    String tenant() {
        return planned().plan().wanted().name();
    }

    synchronized PreparedPlan planned() {
        return steps.planned();
    }

    synchronized OperationProgress progress() {
        return steps.progress();
    }

    synchronized OperationReport report() {
        return new OperationReport(
                id,
                planned().plan().kind(),
                planned().plan().digest(),
                state,
                begun,
                ended,
                steps.reports(),
                failure().filter(problem -> state != OperationState.RUNNING).map(HcpException::getMessage));
    }
}
