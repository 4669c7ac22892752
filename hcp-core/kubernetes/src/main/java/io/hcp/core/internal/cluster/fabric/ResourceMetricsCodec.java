package io.hcp.core.internal.cluster.fabric;

import io.fabric8.kubernetes.api.model.Quantity;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Nodes.ResourceMetrics;
import io.hcp.core.internal.usage.Load;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Parses the NodeMetricsList and the PodMetricsList of the resource metrics API. No I/O. */
final class ResourceMetricsCodec {
    private ResourceMetricsCodec() {}

    static ResourceMetrics read(Map<String, Object> nodeList, Map<String, Object> podList) {
        Map<String, Load> nodes = new HashMap<>();
        for (ClusterObject node : new ClusterObject(Kind.NODE, nodeList).parts("items")) {
            load(node, node).ifPresent(load -> nodes.put(node.name(), load));
        }
        Map<String, Map<String, Load>> pods = new HashMap<>();
        for (ClusterObject pod : new ClusterObject(Kind.POD, podList).parts("items")) {
            for (ClusterObject container : pod.parts("containers")) {
                load(pod, container)
                        .ifPresent(load -> pods.computeIfAbsent(pod.name(), any -> new HashMap<>())
                                .put(container.text("name").orElse(""), load));
            }
        }
        return new ResourceMetrics(nodes, pods);
    }

    private static Optional<Load> load(ClusterObject item, ClusterObject measured) {
        try {
            return item.instant("timestamp")
                    .map(at -> Load.ofAverage(
                            at,
                            amount(measured, "cpu").doubleValue(),
                            amount(measured, "memory").longValue()));
        } catch (IllegalArgumentException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    private static BigDecimal amount(ClusterObject measured, String resource) {
        return new Quantity(measured.text("usage", resource).orElse("")).getNumericalAmount();
    }
}
