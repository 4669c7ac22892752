package io.hcp.core.internal.cluster;

import io.hcp.api.model.Component;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.TenantNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What can be said of pods. Pure. */
final class Members {
    private static final String REVISION = "controller-revision-hash";

    private Members() {}

    /** The labels of etcd's pods. */
    static Map<String, String> labels(TenantNames names) {
        return Map.of(ObjectMetadata.TENANT_LABEL, names.tenant(), ObjectMetadata.COMPONENT_LABEL, ObjectMetadata.ETCD);
    }

    /** The labels of the control plane's pods. */
    static Map<String, String> replicaLabels(TenantNames names) {
        return Map.of(
                ObjectMetadata.TENANT_LABEL,
                names.tenant(),
                ObjectMetadata.COMPONENT_LABEL,
                ObjectMetadata.CONTROL_PLANE);
    }

    static boolean isReplica(ClusterObject pod) {
        return pod.label(ObjectMetadata.COMPONENT_LABEL)
                .filter(ObjectMetadata.CONTROL_PLANE::equals)
                .isPresent();
    }

    static boolean isMember(ClusterObject pod) {
        return pod.label(ObjectMetadata.COMPONENT_LABEL)
                .filter(ObjectMetadata.ETCD::equals)
                .isPresent();
    }

    /** Whether what a Deployment or a StatefulSet tells of itself is of what it says now. */
    static boolean isObserved(ClusterObject workload) {
        return workload.number("status", "observedGeneration") >= workload.number("metadata", "generation");
    }

    /**
     * Whether a StatefulSet leaves it open that all its pods run as it says now. Which revision it calls its current one
     * tells nothing: with {@code OnDelete} that stays the first one, which a change that is taken back returns to.
     */
    static boolean mayBeStale(ClusterObject set) {
        return !isObserved(set) || set.number("status", "updatedReplicas") < set.number("status", "replicas");
    }

    /**
     * Those that run as something else than their StatefulSet says now; all, as long as it is not known what its pods should
     * be.
     */
    static List<ClusterObject> stale(List<ClusterObject> pods, ClusterObject set) {
        if (!isObserved(set)) {
            return pods;
        }
        String revision = set.text("status", "updateRevision").orElse("");
        return pods.stream()
                .filter(pod -> !pod.label(REVISION).orElse("").equals(revision))
                .toList();
    }

    /** The first member that is not there, not ready, or about to go. */
    static Optional<String> missed(List<ClusterObject> pods, ClusterObject set) {
        Set<String> ready =
                pods.stream().filter(Members::isReady).map(ClusterObject::name).collect(Collectors.toSet());
        return names(set).filter(name -> !ready.contains(name)).findFirst();
    }

    /** The names of the pods that a StatefulSet should have. */
    static Stream<String> names(ClusterObject set) {
        return LongStream.range(0, set.number("spec", "replicas")).mapToObj(number -> set.name() + "-" + number);
    }

    static boolean isReady(ClusterObject pod) {
        return !pod.isDeleting() && condition(pod, "Ready", "True").isPresent();
    }

    /** Finds a condition of an object that has this status. */
    static Optional<Map<String, Object>> condition(ClusterObject object, String type, String status) {
        return object.objects("status", "conditions").stream()
                .filter(condition -> type.equals(condition.get("type")) && status.equals(condition.get("status")))
                .findFirst();
    }

    /** The containers that run for as long as the pod does, those that begin before the others included. */
    static List<Map<String, Object>> containers(ClusterObject pod) {
        return Stream.concat(
                        pod.objects("spec", "containers").stream(),
                        pod.objects("spec", "initContainers").stream()
                                .filter(container -> "Always".equals(container.get("restartPolicy"))))
                .toList();
    }

    static boolean has(ClusterObject pod, Component component) {
        return containers(pod).stream()
                .anyMatch(container -> component.binaryName().equals(container.get("name")));
    }

    /** What is told of all containers. */
    static List<Map<String, Object>> containerStatuses(ClusterObject pod) {
        return Stream.concat(
                        pod.objects("status", "containerStatuses").stream(),
                        pod.objects("status", "initContainerStatuses").stream())
                .toList();
    }

    /** Tells whether a pod has ended for good, as one that its node has evicted: it stays to be looked at, and counts for nothing. */
    static boolean isOver(ClusterObject pod) {
        String phase = pod.text("status", "phase").orElse("");
        return phase.equals("Failed") || phase.equals("Succeeded");
    }

    /** The names of the claims of those members that are ready. */
    static Set<String> readyClaims(TenantNames names, List<ClusterObject> members) {
        return members.stream()
                .filter(Members::isReady)
                .map(pod -> names.claim(pod.name()))
                .collect(Collectors.toSet());
    }
}
