package io.hcp.core.internal.execute;

import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanStep;
import io.hcp.api.progress.OperationProgress;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationState;
import io.hcp.api.progress.OperationUpdate;
import io.hcp.api.progress.StepState;
import io.hcp.api.spi.PreparedPlan;
import io.hcp.core.internal.progress.ListenerDispatch;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;

/** Executes the steps of one plan in parallel, each as soon as its dependencies are done. Thread-safe. */
public final class Execution implements Operation {
    private static final Duration FLUSH_LIMIT = Duration.ofSeconds(1);

    private final String id;
    private final String tenant;
    private final StepExecutor stepExecutor;
    private final Recovery recovery;
    private final Environment environment;
    private final ListenerDispatch listener;
    private final Time time;
    private final OperationTracker tracker;
    private final UpdateFeed updates;
    private final CompletableFuture<Void> completion = new CompletableFuture<>();
    private volatile boolean ended;

    /**
     * Creates an execution, which does nothing until {@link #start} is called.
     *
     * @param recovery is asked for a replacement plan after a failure, once no step is running
     */
    public Execution(
            String id, PreparedPlan planned, StepExecutor stepExecutor, Recovery recovery, Environment environment) {
        this.id = id;
        this.tenant = planned.plan().wanted().name();
        this.stepExecutor = stepExecutor;
        this.recovery = recovery;
        this.environment = environment;
        this.listener = environment.listener();
        this.time = environment.time();
        this.tracker = new OperationTracker(id, planned, time, environment.journal());
        this.updates = new UpdateFeed(tracker, time);
    }

    /**
     * Writes the first report to the journal and starts the steps. An operation without steps ends before this returns.
     */
    public Execution start() {
        listener.operationStarted(tenant, id, plan());
        listener.operationStarted(this);
        tracker.start();
        advance();
        return this;
    }

    /**
     * Submits the steps whose dependencies are now done. Called after the start, after each step and after a recovery.
     * If no step is left running, ends the operation, or tries to recover if a step has failed.
     */
    private void advance() {
        OperationTracker.Next next = tracker.next();
        next.ready().forEach(step -> submit(step, next.planned()));
        if (next.last()) {
            recoverOrEnd();
        }
    }

    private void submit(PlanStep step, PreparedPlan planned) {
        try {
            environment.executor().execute(() -> executeStep(step, planned));
        } catch (RejectedExecutionException e) { // The executor is shut down, so cancel the operation.
            tracker.fail(Time.cancelled());
            advance();
        } catch (RuntimeException | Error e) {
            tracker.fail(unexpected(step, e));
            advance();
        }
    }

    private void executeStep(PlanStep step, PreparedPlan planned) {
        if (tracker.begin(step)) {
            listener.stepStarted(tenant, step.id());
            long start = time.nanoTime();
            updates.stepBegun(step.id(), start);
            try {
                String evidence = attempt(step, planned, start);
                finished(step, start, evidence);
            } catch (HcpException e) {
                failed(step, start, e);
            } catch (RuntimeException | Error e) {
                // Errors are caught too, because otherwise await() would never return.
                failed(step, start, unexpected(step, e));
            } finally {
                updates.stepEnded(step.id());
            }
        }
        advance();
    }

    private String attempt(PlanStep step, PreparedPlan planned, long start) {
        for (int attempt = 1; ; attempt++) {
            try {
                return stepExecutor.execute(step, planned);
            } catch (HcpException e) {
                Optional<Duration> pause = environment.retry().pause(e.kind(), attempt, since(start));
                if (pause.isEmpty() || tracker.failure().isPresent()) {
                    throw e;
                }
                listener.stepRetried(tenant, step.id(), e, attempt, pause.get());
                StepActivity.show("waiting to retry after this failure: " + e.problem());
                time.pause(pause.get());
                if (!tracker.beginAgain(step)) {
                    throw e;
                }
                StepActivity.show("");
            }
        }
    }

    private void finished(PlanStep step, long start, String evidence) {
        Duration took = since(start);
        listener.stepFinished(tenant, step.id(), took);
        tracker.done(step, took, evidence);
    }

    private void failed(PlanStep step, long start, HcpException problem) {
        listener.stepFailed(tenant, step.id(), problem.during(tenant, step.id()));
        tracker.failed(step, since(start), problem);
    }

    private void recoverOrEnd() {
        Optional<HcpException> problem = tracker.beginRecovery();
        if (problem.isPresent() && recover(problem.get())) {
            advance();
        } else {
            end();
        }
    }

    private boolean recover(HcpException problem) {
        Optional<PreparedPlan> instead = Optional.empty();
        HcpException otherwise = problem;
        try {
            instead = recovery.instead(problem);
        } catch (HcpException e) {
            otherwise = e;
        } catch (RuntimeException | Error e) {
            otherwise = unexpected("the recovery of tenant \"%s\"".formatted(tenant), e);
        }
        return tracker.endRecovery(instead, otherwise);
    }

    private void end() {
        tracker.conclude();
        if (tracker.failure().isEmpty()) {
            try {
                environment.onSuccess().run();
            } catch (HcpException e) {
                tracker.fail(e);
            } catch (RuntimeException | Error e) {
                tracker.fail(unexpected("completing the operation on tenant \"%s\"".formatted(tenant), e));
            }
        }
        if (tracker.state() == OperationState.DONE && tracker.failure().isPresent()) {
            // The operation failed after it was reported as done, so store a corrected report. Either onSuccess threw,
            // or the last write found that the lease was lost.
            tracker.conclude();
        }
        environment.onEnd().accept(report());
        ended = true; // Set this before notifying the listeners, because they may start the next operation.
        updates.end();
        listener.operationEnded(tenant, id, tracker.state());
        listener.flush(FLUSH_LIMIT);
        tracker.failure().ifPresentOrElse(completion::completeExceptionally, () -> completion.complete(null));
    }

    private Duration since(long start) {
        return Duration.ofNanos(time.nanoTime() - start);
    }

    private HcpException unexpected(PlanStep step, Throwable cause) {
        return unexpected("step \"%s\" of tenant \"%s\"".formatted(step.id(), tenant), cause);
    }

    static HcpException unexpected(String what, Throwable cause) {
        return new HcpException(ErrorKind.IO, what + " failed: " + cause, "check the cause, then retry", cause);
    }

    @Override
    public String id() {
        return id;
    }

    /** Returns the current plan. After a recovery, this is the replacement plan. */
    @Override
    public Plan plan() {
        return tracker.planned().plan();
    }

    @Override
    public OperationReport report() {
        return tracker.report();
    }

    @Override
    public OperationProgress progress() {
        return tracker.progress();
    }

    @Override
    public Flow.Publisher<OperationUpdate> updates() {
        return updates.publisher();
    }

    @Override
    public void cancel() {
        tracker.cancel();
    }

    @Override
    public Execution await(Duration limit) {
        try {
            time.join(completion, limit);
            return this;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HcpException(
                    ErrorKind.CANCELLED,
                    "the wait for tenant \"" + tenant + "\" was interrupted; the operation continues",
                    "wait again, or cancel the operation",
                    e);
        } catch (ExecutionException e) {
            throw (HcpException) e.getCause();
        } catch (TimeoutException e) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    "the operation on tenant \"%s\" did not finish within %s; running steps: %s"
                            .formatted(tenant, limit, progress().running()),
                    "wait longer, or check the logs of these steps");
        }
    }

    @Override
    public CompletableFuture<Void> completion() {
        // completion.copy() is not used, because it would wrap the failure in a CompletionException.
        CompletableFuture<Void> result = new CompletableFuture<>();
        var _ = completion.handle(
                (none, failure) -> failure == null ? result.complete(null) : result.completeExceptionally(failure));
        return result;
    }

    @Override
    public String toString() {
        OperationReport report = report();
        long done = report.steps().stream()
                .filter(step -> step.state() == StepState.DONE)
                .count();
        return "Operation[%s, %s of %s, %s, %d of %d steps done]"
                .formatted(
                        id,
                        report.kind(),
                        tenant,
                        report.state(),
                        done,
                        report.steps().size());
    }

    /** Returns true once no step runs any more and the final report is in the journal. */
    public boolean isEnded() {
        return ended;
    }
}
