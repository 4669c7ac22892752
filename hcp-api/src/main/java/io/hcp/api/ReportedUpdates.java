package io.hcp.api;

import io.hcp.api.plan.PlanStep;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationUpdate;
import io.hcp.api.progress.StepProgress;
import io.hcp.api.progress.StepReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.stream.Collectors;

/**
 * The default implementation of {@link Operation#updates}. It publishes only the operation's current state and its
 * final state, and takes both from the operation's report.
 */
record ReportedUpdates(Operation operation) implements Flow.Publisher<OperationUpdate> {
    @Override
    public void subscribe(Flow.Subscriber<? super OperationUpdate> subscriber) {
        var updates = new SubmissionPublisher<OperationUpdate>(Thread::startVirtualThread, Flow.defaultBufferSize());
        updates.subscribe(subscriber);
        CompletableFuture<Void> completion = operation.completion();
        if (!completion.isDone()) {
            updates.submit(update());
        }
        var _ = completion.whenComplete((none, failure) -> {
            updates.submit(update());
            updates.close();
        });
    }

    private OperationUpdate update() {
        OperationReport report = operation.report();
        Map<String, String> reasons =
                operation.plan().steps().stream().collect(Collectors.toMap(PlanStep::id, PlanStep::reason));
        List<StepProgress> steps = report.steps().stream()
                .map(step -> progress(step, reasons.getOrDefault(step.id(), "")))
                .toList();
        return new OperationUpdate(
                operation.plan().wanted().name(),
                report.id(),
                report.kind(),
                report.state(),
                Duration.between(report.begun(), report.ended().orElseGet(Instant::now)),
                steps,
                List.of(),
                report.problem());
    }

    private static StepProgress progress(StepReport step, String reason) {
        return new StepProgress(step.id(), reason, step.state(), step.attempts(), step.took(), step.evidence());
    }
}
