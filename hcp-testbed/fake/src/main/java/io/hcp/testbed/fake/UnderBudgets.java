package io.hcp.testbed.fake;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Simulates PodDisruptionBudgets: computes their status, and checks evictions against them. */
final class UnderBudgets {
    private static final String ALLOWED = "disruptionsAllowed";
    private static final String HEALTHY = "currentHealthy";
    private static final String DESIRED = "desiredHealthy";

    private final UnderWorld world;

    UnderBudgets(UnderWorld world) {
        this.world = world;
    }

    private List<ClusterObject> pods(ClusterObject budget) {
        Map<String, Object> labels = budget.object("spec", "selector", "matchLabels");
        return world.entries().all(Kind.POD).stream()
                .filter(pod -> pod.object("metadata", "labels").entrySet().containsAll(labels.entrySet()))
                .toList();
    }

    static boolean isReady(ClusterObject pod) {
        return pod.objects("status", "conditions").stream()
                .anyMatch(condition -> "Ready".equals(condition.get("type")) && "True".equals(condition.get("status")));
    }

    /** Updates the status of each PodDisruptionBudget. */
    void settle() {
        world.entries().all(Kind.DISRUPTION_BUDGET).forEach(budget -> {
            List<ClusterObject> pods = pods(budget);
            long healthy = pods.stream().filter(UnderBudgets::isReady).count();
            long desired = budget.object("spec").containsKey("minAvailable")
                    ? budget.number("spec", "minAvailable")
                    : Math.max(0, pods.size() - budget.number("spec", "maxUnavailable"));
            Map<String, Object> status = new LinkedHashMap<>();
            status.put("observedGeneration", budget.number("metadata", "generation"));
            status.put(HEALTHY, healthy);
            status.put(DESIRED, desired);
            status.put(ALLOWED, Math.max(0, healthy - desired));
            world.entries().writeStatus(budget, status);
        });
    }

    /** Returns why the eviction of a pod is refused; empty if it is allowed. */
    Optional<String> refusal(ClusterObject pod) {
        List<ClusterObject> budgets = world.entries().all(Kind.DISRUPTION_BUDGET).stream()
                .filter(budget -> pods(budget).contains(pod))
                .toList();
        if (budgets.size() > 1) {
            throw new HcpException(
                    ErrorKind.BLOCKED, pod + " has more than one PodDisruptionBudget", "remove all but one of them");
        }
        return budgets.stream()
                .filter(budget -> !isAllowed(budget, pod))
                .map(budget -> "The disruption budget %s needs %d healthy pods and has %d currently"
                        .formatted(budget.name(), budget.number("status", DESIRED), budget.number("status", HEALTHY)))
                .findFirst();
    }

    /**
     * Returns whether a budget allows the eviction of a pod. A ready pod needs {@code disruptionsAllowed} above zero. A
     * pod that is not ready can be evicted if enough other pods are healthy, or if the policy is {@code AlwaysAllow}.
     */
    private static boolean isAllowed(ClusterObject budget, ClusterObject pod) {
        return isReady(pod)
                ? budget.number("status", ALLOWED) > 0
                : budget.text("spec", "unhealthyPodEvictionPolicy")
                                .filter("AlwaysAllow"::equals)
                                .isPresent()
                        || budget.number("status", HEALTHY) >= budget.number("status", DESIRED);
    }
}
