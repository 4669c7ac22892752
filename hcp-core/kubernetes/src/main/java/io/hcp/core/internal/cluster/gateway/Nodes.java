package io.hcp.core.internal.cluster.gateway;

import io.hcp.core.internal.usage.Load;
import io.hcp.core.internal.usage.Reading;
import java.util.Map;
import java.util.Optional;

/** Reads resource usage from the kubelets of an under cluster, or from its resource metrics API. */
public interface Nodes {
    /**
     * Identifies a container.
     *
     * @param pod the pod's uid
     */
    record Container(String pod, String name) {}

    /**
     * The resource usage of a node.
     *
     * @param load the usage of the whole node
     * @param pods the number of all pods, not only those of tenants
     * @param containers the usage of the containers that have been measured
     */
    record Summary(Optional<Load> load, int pods, Map<Container, Load> containers) {
        public Summary {
            containers = Map.copyOf(containers);
        }
    }

    /**
     * Returns a node's resource usage, or the reason why it is unavailable. The kubelet measures about every ten
     * seconds, and returns the same values and timestamps in between.
     */
    Reading<Summary> summary(String node);

    /** Returns what the resource metrics API, {@code metrics.k8s.io}, has; empty maps if it is not available. */
    default ResourceMetrics resourceMetrics() {
        return new ResourceMetrics(Map.of(), Map.of());
    }

    /**
     * The usage according to the resource metrics API.
     *
     * @param nodes by node name
     * @param pods by the name of a tenant's pod, and then by container name
     */
    record ResourceMetrics(Map<String, Load> nodes, Map<String, Map<String, Load>> pods) {}
}
