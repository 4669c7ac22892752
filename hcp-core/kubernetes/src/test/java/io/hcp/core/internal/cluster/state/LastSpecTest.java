package io.hcp.core.internal.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.plan.PlanKind;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.status.OperationBaseline;
import io.hcp.core.internal.gateway.JournalEntry;
import io.hcp.core.internal.journal.JournalCodec;
import io.hcp.core.internal.spec.form.Documents;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LastSpecTest {
    private static final Map<String, Object> FIRST = spec(1);
    private static final Map<String, Object> SECOND = spec(2);

    private static Map<String, Object> spec(int replicas) {
        return Map.of("controlPlane", Map.of("replicas", replicas));
    }

    private static OperationReport report(String operation, OperationState state) {
        return new OperationReport(
                operation,
                PlanKind.RECONCILE,
                "",
                state,
                Instant.EPOCH,
                Optional.of(Instant.EPOCH),
                List.of(),
                Optional.empty());
    }

    /** Returns the object as stored by a library version that does not record the last reconciled spec. */
    private static ClusterObject told(ClusterObject object, String operation, OperationState state) {
        OperationReport report = report(operation, state);
        return object.with(
                        Documents.toJson(JournalCodec.ENTRY, new JournalEntry(report, new TreeMap<>())),
                        "status",
                        StatusView.JOURNAL)
                .with(object.number("metadata", "generation"), "status", "observedGeneration");
    }

    private static ClusterObject written(ClusterObject object, Map<String, Object> spec) {
        return object.with(spec, "spec").with(object.number("metadata", "generation") + 1, "metadata", "generation");
    }

    private static ClusterObject noted(ClusterObject object, String operation) {
        Map<String, Object> status = new TreeMap<>(object.object("status"));
        OperationBaseline.NONE.recordSpec(status, object, report(operation, OperationState.FAILED));
        return told(object.with(status, "status"), operation, OperationState.FAILED);
    }

    private final ClusterObject done =
            told(written(ClusterObject.named(Kind.TENANT, "tenants", "acme"), FIRST), "one", OperationState.DONE);

    @Test
    void of_reconciled_isThePresentSpec() {
        assertThat(LastSpec.of(done)).hasValue(FIRST);
        assertThat(LastSpec.of(written(done, SECOND))).isEmpty();
    }

    @Test
    void note_refusedAgainAndAgain_staysTheLastThatWasReconciled() {
        ClusterObject refused = noted(written(noted(done, "two"), SECOND), "three");
        assertThat(LastSpec.of(refused)).hasValue(FIRST);
        assertThat(LastSpec.of(noted(written(refused, spec(3)), "four"))).hasValue(FIRST);
    }

    @Test
    void of_anotherVersionHasReconciledALaterSpec_isNotTheNotedOne() {
        ClusterObject later = told(written(noted(done, "two"), SECOND), "three", OperationState.DONE);
        assertThat(LastSpec.of(later)).hasValue(SECOND);
        assertThat(LastSpec.of(written(later, spec(3)))).isEmpty();
    }

    @Test
    void of_noteOrJournalGarbled_isUnknown() {
        ClusterObject refused = noted(written(noted(done, "two"), SECOND), "three");
        assertThat(LastSpec.of(refused.with("{", "status", "reconciledSpec"))).isEmpty();
        assertThat(LastSpec.of(refused.with("{", "status", StatusView.JOURNAL))).isEmpty();
    }
}
