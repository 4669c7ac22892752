package io.hcp.core.internal.cluster.view;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A typed view of a Node of the under cluster. */
public record NodeView(ClusterObject object) {

    private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

    public String name() {
        return object.name();
    }

    /** Whether an administrator has declared with a taint that the node is shut down. */
    public boolean isOutOfService() {
        return object.parts("spec", "taints").stream()
                .anyMatch(taint -> text(taint, "key").equals(OUT_OF_SERVICE));
    }

    /** Returns when the node became ready; empty if it is not ready. */
    public Optional<Instant> readySince() {
        return object.parts("status", "conditions").stream()
                .filter(condition -> text(condition, "type").equals("Ready")
                        && text(condition, "status").equals("True"))
                .flatMap(condition -> condition.instant("lastTransitionTime").stream())
                .findFirst();
    }

    /**
     * Returns whether the node is ready and schedulable, and fits the pod's node selector, node affinity and
     * tolerations. The scheduler also considers free resources and other pods.
     */
    public boolean accepts(PodView pod) {
        ClusterObject spec = new ClusterObject(Kind.POD, pod.object().object("spec"));
        List<ClusterObject> terms = spec.parts(
                "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms");
        return readySince().isPresent()
                && !Boolean.TRUE.equals(object.object("spec").get("unschedulable"))
                && object.object("metadata", "labels")
                        .entrySet()
                        .containsAll(spec.object("nodeSelector").entrySet())
                && (terms.isEmpty() || matchesAny(terms))
                && object.parts("spec", "taints").stream()
                        .filter(taint -> !text(taint, "effect").equals("PreferNoSchedule"))
                        .allMatch(taint -> spec.parts("tolerations").stream().anyMatch(one -> tolerates(one, taint)));
    }

    /** Whether the node accepts the pod, and runs none of its siblings yet. */
    public boolean isFreeFor(PodView pod, List<PodView> siblings) {
        return siblings.stream().noneMatch(sibling -> sibling.node().equals(Optional.of(name()))) && accepts(pod);
    }

    /** Whether the node matches one of these node selector terms. */
    boolean matchesAny(List<ClusterObject> terms) {
        return terms.stream()
                .anyMatch(term -> term.parts("matchExpressions").stream()
                                .allMatch(rule -> matches(rule, object.label(text(rule, "key"))))
                        && term.parts("matchFields").stream().allMatch(rule -> matches(rule, Optional.of(name()))));
    }

    private static boolean matches(ClusterObject requirement, Optional<String> value) {
        List<String> values = requirement.texts("values");
        return switch (text(requirement, "operator")) {
            case "In" -> value.filter(values::contains).isPresent();
            case "NotIn" -> value.filter(values::contains).isEmpty();
            case "DoesNotExist" -> value.isEmpty();
            default -> value.isPresent(); // Exists. The values of Gt and Lt are not compared.
        };
    }

    private static boolean tolerates(ClusterObject toleration, ClusterObject taint) {
        return Stream.of("key", "effect")
                        .allMatch(field -> text(toleration, field).isEmpty()
                                || text(toleration, field).equals(text(taint, field)))
                && (text(toleration, "operator").equals("Exists")
                        || text(toleration, "value").equals(text(taint, "value")));
    }

    private static String text(ClusterObject part, String field) {
        return part.text(field).orElse("");
    }
}
