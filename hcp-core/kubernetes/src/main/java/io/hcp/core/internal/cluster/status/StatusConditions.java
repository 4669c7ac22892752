package io.hcp.core.internal.cluster.status;

import io.hcp.api.Condition;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationState;
import io.hcp.api.progress.StepState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.engine.SpecValidCondition;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.spec.rules.ClusterRules;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes the conditions of a tenant. {@code Ready} says whether the API is served, and stays true while a change is
 * blocked as long as a replica serves. {@code Reconciled} says whether the running tenant matches the spec. No I/O.
 *
 * @param object the custom resource before the update
 * @param generation the {@code observedGeneration} of the conditions
 * @param now the transition time of conditions that change
 */
public record StatusConditions(ClusterObject object, long generation, Instant now) {
    /**
     * The type of the condition that is set while work is in progress. Tools such as {@code kubectl wait}, Flux and
     * Argo CD read it.
     */
    private static final String RECONCILING = "Reconciling";

    /**
     * Returns an instance for updating conditions outside of an operation. The conditions get the current
     * {@code status.observedGeneration}.
     */
    public static StatusConditions observed(ClusterObject object, Instant now) {
        return new StatusConditions(object, object.observedGeneration(), now);
    }

    List<Map<String, Object>> of(OperationReport operation, StatusFacts facts, OperationBaseline baseline) {
        List<Map<String, Object>> work = ofWork(operation, facts, baseline);
        List<Map<String, Object>> all = new ArrayList<>(work);
        HibernationCondition.of(object, now).ifPresent(hibernation -> {
            all.add(condition(hibernation));
            if (hibernation.status() == Condition.Status.TRUE) {
                all.replaceAll(known -> Condition.READY.equals(known.get("type"))
                        ? condition(Condition.READY, "False", hibernation.reason(), hibernation.message())
                        : known);
            }
        });
        boolean stalled = Refusal.is(operation) || baseline.refusalOf(object).isPresent();
        work.stream()
                .filter(known -> Condition.RECONCILED.equals(known.get("type")) && "False".equals(known.get("status")))
                .map(known -> condition(
                        stalled ? StatusView.STALLED : RECONCILING,
                        "True",
                        String.valueOf(known.get("reason")),
                        String.valueOf(known.get("message"))))
                .forEach(all::add);
        facts.certificates()
                .map(known -> condition(known.valid()))
                .or(() -> stored(Condition.CERTIFICATES_VALID).map(this::again))
                .ifPresent(all::add);
        List<String> types = new ArrayList<>(List.of(
                Condition.WITHIN_QUOTA,
                Condition.DATASTORE_HAS_SPACE,
                Condition.DATASTORE_MEMBERS_READY,
                Condition.API_REACHABLE,
                Condition.KMS_AVAILABLE,
                Condition.RIGHT_SIZED,
                Condition.KEYS_ROTATED,
                Condition.STORED_OBJECTS_ENCRYPTED,
                Condition.SECRETS_ISOLATED));
        if (stalled || !object.objects("spec", "addons", "manifests").isEmpty()) {
            types.add(Condition.MANIFESTS_APPLIED);
        }
        if (!DataLocation.hasOwnEtcd(object)) { // It may have had one before a move.
            types.removeAll(List.of(Condition.DATASTORE_HAS_SPACE, Condition.DATASTORE_MEMBERS_READY));
        }
        for (String type : types) {
            Optional.ofNullable(facts.found().get(type))
                    .map(this::condition)
                    .or(() -> stored(type).map(known -> isPending(type, operation, stalled) ? known : again(known)))
                    .ifPresent(all::add);
        }
        RedundancyCondition.ofSpec(object)
                .or(() -> RedundancyCondition.storedOfPods(object))
                .map(this::condition)
                .ifPresent(all::add);
        MetricsServerCondition.of(object).map(this::condition).ifPresent(all::add);
        MoveCondition.of(object).map(this::condition).ifPresent(all::add);
        IssuersCondition.of(object).map(this::condition).ifPresent(all::add);
        validity(object)
                .filter(known -> !stalled) // The Stalled condition already reports the problem.
                .map(this::condition)
                .ifPresent(all::add);
        return all;
    }

    /**
     * Returns whether a condition keeps its old {@code observedGeneration}. Only {@code ManifestsApplied} does, until
     * the new spec has been applied.
     */
    private static boolean isPending(String type, OperationReport operation, boolean stalled) {
        return type.equals(Condition.MANIFESTS_APPLIED) && (stalled || operation.state() != OperationState.DONE);
    }

    /** Whether the stored condition about the spec's validity is up to date. */
    static boolean isValidityPublished(ClusterObject object) {
        return new StatusView(object).condition(Condition.DESCRIPTION_VALID).equals(validity(object));
    }

    private static Optional<Condition> validity(ClusterObject object) {
        return new TenantResource(object)
                .recordIfIntact()
                .flatMap(record -> SpecValidCondition.of(record.spec(), ClusterRules.ALL))
                .map(known ->
                        new Condition(known.type(), known.status(), known.reason(), StatusText.cut(known.message())));
    }

    /**
     * Returns the stored conditions with {@code condition} added. It replaces any stored condition of the same type.
     */
    public List<Object> with(Condition condition) {
        List<Object> all = new ArrayList<>(object.objects("status", "conditions"));
        all.removeIf(known -> known instanceof Map<?, ?> map && condition.type().equals(map.get("type")));
        all.add(condition(condition));
        return all;
    }

    /**
     * Returns the stored conditions with {@code Ready} replaced, for resources other than tenants. Also sets
     * {@code Reconciling} while the resource is not ready, because some tools ignore {@code Ready}.
     */
    List<Object> withReady(Condition ready) {
        List<Object> all = with(ready);
        all.removeIf(known -> known instanceof Map<?, ?> map && RECONCILING.equals(map.get("type")));
        if (ready.status() != Condition.Status.TRUE) {
            all.add(condition(RECONCILING, "True", ready.reason(), ready.message()));
        }
        return all;
    }

    /** Like {@link #withReady}, but replaces all other stored conditions with {@code others}. */
    public List<Object> ofDataStore(Condition ready, List<Condition> others) {
        List<Object> all = withReady(ready);
        all.removeIf(known -> known instanceof Map<?, ?> map
                && !Condition.READY.equals(map.get("type"))
                && !RECONCILING.equals(map.get("type")));
        others.forEach(other -> all.add(condition(other)));
        return all;
    }

    /** Whether the stored condition of this type has the same status, reason and message. */
    boolean contains(Condition condition) {
        return stored(condition.type())
                .filter(known -> text(condition.status()).equals(known.get("status"))
                        && condition.reason().equals(known.get("reason"))
                        && condition.message().equals(known.get("message")))
                .isPresent();
    }

    private Optional<Map<String, Object>> stored(String type) {
        return object.objects("status", "conditions").stream()
                .filter(known -> type.equals(known.get("type")))
                .findFirst();
    }

    /** Carries a stored condition over to the current generation. */
    private Map<String, Object> again(Map<String, Object> known) {
        Map<String, Object> condition = new LinkedHashMap<>(known);
        condition.put("observedGeneration", generation);
        return condition;
    }

    private Map<String, Object> condition(Condition known) {
        return condition(known.type(), text(known.status()), known.reason(), known.message());
    }

    private static String text(Condition.Status status) {
        return switch (status) {
            case TRUE -> "True";
            case FALSE -> "False";
            case UNKNOWN -> "Unknown";
        };
    }

    /** Returns {@code Ready} and {@code Reconciled}, in this order. */
    private List<Map<String, Object>> ofWork(OperationReport operation, StatusFacts facts, OperationBaseline baseline) {
        boolean deletion = operation.kind() == PlanKind.DELETE;
        boolean done = operation.state() == OperationState.DONE && !deletion;
        if (done && baseline.refusalOf(object).isPresent()) {
            return List.of(
                    asBefore(ready(operation, facts)),
                    refused(baseline.refusalOf(object).get()));
        }
        if (done && baseline.isAbout(object)) {
            return List.of(
                    ready(operation, facts),
                    condition(Condition.RECONCILED, "True", "AsDescribed", "the control plane matches the spec"));
        }
        if (done) {
            return List.of(
                    ready(operation, facts),
                    condition(
                            Condition.RECONCILED,
                            "False",
                            "Edited",
                            "the spec was edited while the last change was in progress. Remedy: reconcile the tenant"));
        }
        String reason = facts.waiting().map(Finding::reason).orElse(StatusText.phase(operation));
        String message = facts.waiting()
                .map(Finding::message)
                .or(operation::problem)
                .orElseGet(() -> StatusText.underWay(operation));
        boolean outage = facts.waiting().filter(Finding::outage).isPresent();
        boolean serves =
                baseline.served() && !deletion && !outage && !(facts.waiting().isEmpty() && isMissed(operation));
        return List.of(
                serves ? asBefore(serving("the API is served")) : condition(Condition.READY, "False", reason, message),
                baseline.refusalOf(object)
                        .map(this::refused)
                        .orElseGet(() -> condition(Condition.RECONCILED, "False", reason, message)));
    }

    private Map<String, Object> refused(Finding refusal) {
        return condition(Condition.RECONCILED, "False", refusal.reason(), refusal.message());
    }

    /**
     * Gives the {@code Ready} condition its previous {@code observedGeneration}, because the replicas still run the
     * previous spec. Otherwise {@code kubectl wait} would treat the new spec as ready.
     */
    private Map<String, Object> asBefore(Map<String, Object> ready) {
        stored(Condition.READY)
                .map(known -> known.get("observedGeneration"))
                .ifPresent(before -> ready.put("observedGeneration", before));
        return ready;
    }

    /**
     * Returns the {@code Ready} condition after a finished operation. If the operation had steps, they have checked
     * that every replica is ready. Otherwise the condition reflects the last probe of the tenant's API.
     */
    private Map<String, Object> ready(OperationReport operation, StatusFacts facts) {
        return facts.waiting()
                .filter(finding -> StatusText.checksNothing(operation))
                .map(finding -> condition(
                        Condition.READY, finding.outage() ? "False" : "Unknown", finding.reason(), finding.message()))
                .orElseGet(() -> serving("all replicas are ready"));
    }

    /**
     * Returns whether a step failed while waiting for the replicas to become ready. Failures of other steps do not
     * affect the replicas' readiness.
     */
    private static boolean isMissed(OperationReport operation) {
        return operation.steps().stream()
                .filter(step -> step.state() == StepState.FAILED)
                .anyMatch(step ->
                        step.id().equals(StepIds.AWAIT_ROLLOUT) || step.id().equals(StepTitles.AWAIT_READY));
    }

    private Map<String, Object> serving(String message) {
        return condition(Condition.READY, "True", "Serving", message);
    }

    private Map<String, Object> condition(String type, String status, String reason, String message) {
        Optional<String> since = object.objects("status", "conditions").stream()
                .filter(known -> type.equals(known.get("type")) && status.equals(known.get("status")))
                .map(known -> String.valueOf(known.get("lastTransitionTime")))
                .findFirst();
        Map<String, Object> condition = new LinkedHashMap<>();
        condition.put("type", type);
        condition.put("status", status);
        condition.put(
                "lastTransitionTime",
                since.orElseGet(() -> now.truncatedTo(ChronoUnit.SECONDS).toString()));
        condition.put("reason", reason);
        condition.put("message", StatusText.cut(message));
        condition.put("observedGeneration", generation);
        return condition;
    }
}
