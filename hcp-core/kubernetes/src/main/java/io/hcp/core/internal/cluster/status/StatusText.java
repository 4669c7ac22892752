package io.hcp.core.internal.cluster.status;

import io.hcp.api.Condition;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationState;
import io.hcp.api.progress.StepReport;
import io.hcp.api.progress.StepState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.status.StatusFacts.Certificates;
import io.hcp.core.internal.gateway.JournalEntry;
import io.hcp.core.internal.journal.JournalCodec;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.spec.form.Documents;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the status of a tenant's custom resource. No I/O. */
public final class StatusText {

    private static final int LONGEST = 2_000;

    private StatusText() {}

    static ClusterObject of(
            ClusterObject object, JournalEntry entry, StatusFacts facts, OperationBaseline baseline, Instant now) {
        OperationReport operation = entry.operation();
        Map<String, Object> status = new LinkedHashMap<>(object.object("status"));
        status.put("observedGeneration", baseline.observed(object));
        boolean silent = checksNothing(operation) && facts.waiting().isPresent();
        boolean blocked = silent || baseline.refusalOf(object).isPresent(); // A user has to intervene.
        String phase = blocked ? "Blocked" : isWaitingForKeys(operation, facts) ? "Ready" : phase(operation);
        boolean isAsleep = HibernationState.isAsleep(object);
        status.put("phase", isAsleep && phase.equals("Ready") ? StatusView.HIBERNATED : phase);
        String step = step(operation);
        if (step.isEmpty()) {
            status.remove("step");
        } else {
            status.put("step", step);
        }
        facts.endpoint().ifPresent(url -> status.put("endpoint", url));
        facts.published().ifPresent(url -> status.put("published", url));
        facts.version().ifPresent(version -> status.put("version", version));
        facts.selector().ifPresent(selector -> status.put("selector", selector));
        facts.certificates()
                .flatMap(Certificates::expiry)
                .ifPresent(moment -> status.put(StatusView.CERTIFICATE_EXPIRY, moment.toString()));
        if (isAsleep) {
            Stream.of("replicas", "updatedReplicas", "readyReplicas").forEach(count -> status.put(count, 0L));
        } else if (facts.replicas() >= 0) {
            status.put("replicas", facts.replicas());
            status.put("updatedReplicas", facts.updated());
            status.put("readyReplicas", facts.ready());
        }
        new TenantResource(object).recordAnnotation().ifPresent(annotation -> status.put("record", annotation.text()));
        AssignedFields.text(object).ifPresent(fields -> status.put(AssignedFields.STATUS_FIELD, fields));
        status.put(StatusView.JOURNAL, Documents.toJson(JournalCodec.ENTRY, bounded(entry)));
        baseline.recordSpec(status, object, operation);
        status.put(
                "conditions",
                new StatusConditions(object, baseline.observed(object), now).of(operation, facts, baseline));
        return object.with(status, "status");
    }

    /**
     * Returns whether the operation stopped only because a rotation's old keys are still in use. The rest of the spec
     * has then been rolled out, because the rotation steps come last in a plan.
     */
    private static boolean isWaitingForKeys(OperationReport operation, StatusFacts facts) {
        return operation.state() == OperationState.FAILED
                && facts.waiting()
                        .filter(finding -> finding.reason().equals(Finding.OLD_KEYS_IN_USE))
                        .isPresent();
    }

    /** Updates only the certificate expiry and condition. Returns the same object if they are unchanged. */
    static ClusterObject withCertificates(ClusterObject object, Certificates known, Instant now) {
        StatusConditions conditions = StatusConditions.observed(object, now);
        Optional<String> stored = object.text("status", StatusView.CERTIFICATE_EXPIRY);
        Optional<String> expiry = known.expiry().map(Instant::toString).or(() -> stored);
        // Earlier library versions word this message differently, and would write theirs again.
        boolean staysValid = known.valid().status() == Condition.Status.TRUE
                && new StatusView(object)
                        .condition(Condition.CERTIFICATES_VALID)
                        .filter(found -> found.status() == Condition.Status.TRUE)
                        .isPresent();
        if ((staysValid || conditions.contains(known.valid())) && expiry.equals(stored)) {
            return object;
        }
        ClusterObject updated = object.with(conditions.with(known.valid()), "status", "conditions");
        return expiry.map(moment -> updated.with(moment, "status", StatusView.CERTIFICATE_EXPIRY))
                .orElse(updated);
    }

    /** Returns whether the operation has no step that waits for the tenant, so that it can succeed while that is down. */
    static boolean checksNothing(OperationReport operation) {
        return operation.steps().stream().allMatch(step -> step.id().equals(StepTitles.RECORD));
    }

    static String phase(OperationReport operation) {
        boolean deletion = operation.kind() == PlanKind.DELETE;
        return switch (operation.state()) {
            case RUNNING -> deletion ? "Deleting" : "Progressing";
            case DONE -> deletion ? "Deleting" : "Ready";
            case FAILED -> Refusal.is(operation) ? "Blocked" : "Failed";
            case CANCELLED, INTERRUPTED -> "Interrupted";
        };
    }

    private static String step(OperationReport operation) {
        StepState shown = operation.state() == OperationState.RUNNING ? StepState.RUNNING : StepState.FAILED;
        return operation.steps().stream()
                .filter(step -> step.state() == shown)
                .map(StepReport::id)
                .collect(Collectors.joining(", "));
    }

    static String underWay(OperationReport operation) {
        if (operation.kind() == PlanKind.DELETE) {
            return "the deletion has begun";
        }
        String step = step(operation);
        return step.isEmpty() ? "the next step is about to begin" : "step " + step;
    }

    /** Truncates messages, so that the journal cannot make the object too large to store. */
    private static JournalEntry bounded(JournalEntry entry) {
        OperationReport report = entry.operation();
        List<StepReport> steps = report.steps().stream()
                .map(step ->
                        new StepReport(step.id(), step.state(), step.attempts(), step.took(), cut(step.evidence())))
                .toList();
        return new JournalEntry(
                new OperationReport(
                        report.id(),
                        report.kind(),
                        report.digest(),
                        report.state(),
                        report.begun(),
                        report.ended(),
                        steps,
                        report.problem().map(StatusText::cut)),
                entry.took());
    }

    public static String cut(String text) {
        return text.length() <= LONGEST ? text : text.substring(0, LONGEST - 3) + "...";
    }
}
