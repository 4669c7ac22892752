package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Nodes;
import io.hcp.core.internal.cluster.gateway.Nodes.ResourceMetrics;
import io.hcp.core.internal.cluster.gateway.Nodes.Summary;
import io.hcp.core.internal.usage.Load;
import io.hcp.core.internal.usage.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Simulates the kubelets' stats summary, which is sampled every ten seconds. */
final class FakeUnderNodes implements Nodes {
    private static final int MEASURED_EVERY = 10;

    private final FakeUnderCluster cluster;
    private final UnderWorld world;

    FakeUnderNodes(FakeUnderCluster cluster, UnderWorld world) {
        this.cluster = cluster;
        this.world = world;
    }

    @Override
    public Reading<Summary> summary(String node) {
        return cluster.ask("summary Node", () -> cluster.read(() -> measure(node)));
    }

    /** Returns values only if {@link FakeLoads#installMetricsServer} was called. */
    @Override
    public ResourceMetrics resourceMetrics() {
        Map<String, Load> nodes = new HashMap<>();
        Map<String, Map<String, Load>> pods = new HashMap<>();
        Instant now = measured();
        if (world.loads().hasMetricsServer()) {
            world.list(Kind.NODE, Map.of())
                    .forEach(node -> nodes.put(node.name(), Load.ofAverage(now, 1, FakeLoads.MEMORY_BYTES)));
            for (ClusterObject pod : world.list(Kind.POD, Map.of())) {
                Load second = world.loads().program(pod.label("hcp.io/tenant").orElse(""), now.minusSeconds(1), now);
                Load average = Load.ofAverage(now, second.cpu().toNanos() / 1e9, second.memoryBytes());
                pods.put(
                        pod.name(),
                        pod.parts("spec", "containers").stream()
                                .collect(Collectors.toMap(
                                        container -> container.text("name").orElse(""), any -> average)));
            }
        }
        return new ResourceMetrics(nodes, pods);
    }

    private Reading<Summary> measure(String node) {
        if (world.get(Kind.NODE, node).isEmpty()) {
            return Reading.failed("404 nodes \"" + node + "\" not found");
        }
        if (world.isSecretive(node)) {
            return Reading.failed(
                    "metrics-server has no values, and the Kubernetes client may not ask the kubelet: install metrics-server, or bind ClusterRole hcp-usage");
        }
        List<ClusterObject> pods = world.list(Kind.POD, Map.of()).stream()
                .filter(pod -> pod.text("spec", "nodeName").equals(Optional.of(node)))
                .toList();
        Map<Container, Load> containers = new HashMap<>();
        Instant now = measured();
        for (ClusterObject pod : pods) {
            Instant begun = begun(pod);
            if (begun.isBefore(now)) {
                Load load = world.loads().program(pod.label("hcp.io/tenant").orElse(""), begun, now);
                pod.objects("spec", "containers")
                        .forEach(container -> containers.put(
                                new Container(pod.uid().orElse(""), String.valueOf(container.get("name"))), load));
            }
        }
        Duration cpu = containers.values().stream().map(Load::cpu).reduce(Duration.ZERO, Duration::plus);
        long memory = containers.values().stream().mapToLong(Load::memoryBytes).sum();
        return Reading.of(new Summary(Optional.of(new Load(now, cpu, memory)), pods.size(), containers));
    }

    private Instant measured() {
        long seconds = world.time().instant().getEpochSecond();
        return Instant.ofEpochSecond(seconds - seconds % MEASURED_EVERY);
    }

    /** Returns a pod's creation time. */
    static Instant begun(ClusterObject pod) {
        return Instant.parse(pod.text("metadata", "creationTimestamp").orElseThrow());
    }
}
