package io.hcp.core.internal.cluster.failover;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.status.RedundancyCondition;
import io.hcp.core.internal.cluster.status.RedundancyCondition.Spread;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Field {@code controlPlane.rebalance} and condition {@code HighlyAvailable} of a tenant's custom resource.
 *
 * @param rebalances whether replicas are to spread out again when a node returns
 * @param reportedSpread see {@link RedundancyCondition#reportedSpread}
 */
public record TenantPlacement(boolean rebalances, Optional<Spread> reportedSpread) {

    /** Reads the fields without parsing the spec, which may be invalid. */
    public static TenantPlacement of(ClusterObject resource) {
        Object rebalance = resource.object("spec", "controlPlane")
                .getOrDefault("rebalance", resource.object("spec").getOrDefault("highAvailability", false));
        return new TenantPlacement(rebalance.equals(true), RedundancyCondition.reportedSpread(resource));
    }

    boolean needsReconcile(List<WatchedPod> pods) {
        List<String> nodes = pods.stream()
                .filter(WatchedPod::serves)
                .flatMap(pod -> pod.node().stream())
                .toList();
        int distinct = Set.copyOf(nodes).size();
        return (rebalances && distinct < nodes.size())
                || reportedSpread
                        .filter(reported -> reported != Spread.over(distinct))
                        .isPresent()
                || pods.stream().anyMatch(pod -> pod.role() == WatchedPod.Role.UNSCHEDULABLE_MEMBER);
    }
}
