package io.hcp.core.internal.cluster.status;

import io.hcp.api.Condition;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.view.PodView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Computes condition {@code HighlyAvailable}, which names a single point of failure. No I/O. */
public final class RedundancyCondition {

    private static final String SINGLE_REPLICA = "SingleReplica";
    private static final String SINGLE_MEMBER = "SingleEtcdMember";
    private static final String NO_REPLICA = "NoReadyReplica";
    private static final String ONE_NODE = "ReplicasOnOneNode";
    private static final String REMEDY = ". Remedy: set spec.highAvailability";

    private RedundancyCondition() {}

    /**
     * Returns the condition; empty if a ready pod names no node, as on a fake cluster without nodes. Gets the pods only
     * if the spec does not decide it.
     */
    public static Optional<Condition> of(ClusterObject resource, Supplier<List<PodView>> pods) {
        return ofSpec(resource)
                .or(() -> Optional.of(
                                pods.get().stream().filter(PodView::isReady).toList())
                        .filter(ready ->
                                ready.stream().allMatch(pod -> pod.node().isPresent()))
                        .map(ready -> ofReadyPods(AssignedFields.merge(resource), ready)));
    }

    /** Returns the condition if the spec has a single point of failure. Does not parse the spec. */
    static Optional<Condition> ofSpec(ClusterObject resource) {
        ClusterObject merged = AssignedFields.merge(resource);
        if (merged.number("spec", "controlPlane", "replicas") == 1) {
            return Optional.of(
                    failing(SINGLE_REPLICA, "the API is unavailable if the node of the only replica fails" + REMEDY));
        }
        return members(merged) == 1
                ? Optional.of(failing(
                        SINGLE_MEMBER, "the API is unavailable if the node of the only etcd member fails" + REMEDY))
                : Optional.empty();
    }

    private static long members(ClusterObject merged) {
        return DataLocation.hasOwnEtcd(merged) ? merged.number("spec", "dataStore", "etcd", "members") : 0;
    }

    private static Condition ofReadyPods(ClusterObject merged, List<PodView> ready) {
        Set<String> nodes = ready.stream()
                .filter(PodView::isReplica)
                .flatMap(pod -> pod.node().stream())
                .collect(Collectors.toSet());
        if (nodes.isEmpty()) {
            return failing(
                    NO_REPLICA,
                    "no replica is ready. Remedy: run kubectl describe pods -l " + ObjectMetadata.TENANT_LABEL + "="
                            + merged.name());
        }
        if (nodes.size() == 1) {
            return failing(
                    ONE_NODE,
                    "all ready replicas are on node " + nodes.iterator().next()
                            + ". Remedy: repair or add a node, and set spec.controlPlane.rebalance");
        }
        if (ready.stream().filter(PodView::isMember).count() < members(merged)) {
            return failing(
                    "EtcdMemberDown",
                    "etcd loses its quorum if another member fails. Remedy: see condition "
                            + Condition.DATASTORE_MEMBERS_READY);
        }
        if (ready.stream()
                        .filter(PodView::isMember)
                        .map(PodView::node)
                        .distinct()
                        .count()
                < members(merged)) {
            return failing(
                    "EtcdMembersOnOneNode",
                    "two etcd members share a node. Remedy: remove the spread constraint that allows this from spec.dataStore.etcd.pods, and replace one member's volume");
        }
        String message = members(merged) == 0
                ? "the replicas are on several nodes; the shared datastore is not assessed"
                : "the replicas and the etcd members are on several nodes";
        return new Condition(Condition.HIGHLY_AVAILABLE, Condition.Status.TRUE, "Redundant", message);
    }

    private static Condition failing(String reason, String message) {
        return new Condition(Condition.HIGHLY_AVAILABLE, Condition.Status.FALSE, reason, message);
    }

    /** Returns the stored condition if it was derived from the pods. */
    static Optional<Condition> storedOfPods(ClusterObject resource) {
        return new StatusView(resource)
                .condition(Condition.HIGHLY_AVAILABLE)
                .filter(known -> !Set.of(SINGLE_REPLICA, SINGLE_MEMBER).contains(known.reason()));
    }

    /** On how many nodes a tenant has ready replicas. */
    public enum Spread {
        NO_NODE,
        ONE_NODE,
        SEVERAL_NODES;

        public static Spread over(int nodes) {
            return switch (nodes) {
                case 0 -> NO_NODE;
                case 1 -> ONE_NODE;
                default -> SEVERAL_NODES;
            };
        }
    }

    /** Returns the spread that the status reports. Empty if the status does not assess it. */
    public static Optional<Spread> reportedSpread(ClusterObject resource) {
        return storedOfPods(resource).map(known -> switch (known.reason()) {
            case NO_REPLICA -> Spread.NO_NODE;
            case ONE_NODE -> Spread.ONE_NODE;
            default -> Spread.SEVERAL_NODES;
        });
    }
}
