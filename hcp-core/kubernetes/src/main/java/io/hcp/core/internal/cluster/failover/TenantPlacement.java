package io.hcp.core.internal.cluster.failover;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.status.RedundancyCondition;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Field {@code controlPlane.rebalance} and condition {@code HighlyAvailable} of a tenant's custom resource.
 *
 * @param rebalances whether replicas are to spread out again when a node returns
 * @param reportedNodes see {@link RedundancyCondition#reportedNodes}
 */
public record TenantPlacement(boolean rebalances, Optional<Integer> reportedNodes) {

    /** Reads the fields without parsing the spec, which may be invalid. */
    public static TenantPlacement of(ClusterObject resource) {
        Object rebalance = resource.object("spec", "controlPlane")
                .getOrDefault("rebalance", resource.object("spec").getOrDefault("highAvailability", false));
        return new TenantPlacement(rebalance.equals(true), RedundancyCondition.reportedNodes(resource));
    }

    boolean needsReconcile(List<WatchedPod> pods) {
        List<String> nodes = pods.stream()
                .filter(WatchedPod::serves)
                .flatMap(pod -> pod.node().stream())
                .toList();
        int distinct = Set.copyOf(nodes).size();
        return (rebalances && distinct < nodes.size())
                || reportedNodes
                        .filter(reported -> reported != Math.min(distinct, 2))
                        .isPresent()
                || pods.stream().anyMatch(pod -> pod.role() == WatchedPod.Role.UNSCHEDULABLE_MEMBER);
    }
}
