package io.hcp.core.internal.cluster.usage;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Nodes;
import io.hcp.core.internal.cluster.gateway.Nodes.Container;
import io.hcp.core.internal.cluster.gateway.Nodes.ResourceMetrics;
import io.hcp.core.internal.cluster.gateway.Nodes.Summary;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.view.ContainerView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.threads.ParallelMap;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.usage.ApiMetrics;
import io.hcp.core.internal.usage.ApiSample;
import io.hcp.core.internal.usage.FleetSample;
import io.hcp.core.internal.usage.Load;
import io.hcp.core.internal.usage.NodeSample;
import io.hcp.core.internal.usage.ProgramSample;
import io.hcp.core.internal.usage.Reading;
import io.hcp.core.internal.usage.TenantSample;
import io.hcp.konnectivity.TunnelState;
import io.hcp.pki.TenantPki;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Samples the resource usage of tenants, with one request to each node and one to each API server. */
public record ClusterUsage(
        UnderCluster cluster, Time time, Executor executor, Function<String, TenantPki> authorities) {
    /** The kubelet summaries by node name, and what the resource metrics API has for the nodes without one. */
    private record Summaries(Map<String, Reading<Summary>> byNode, ResourceMetrics fallback) {
        Optional<Summary> of(String node) {
            return Optional.ofNullable(byNode.get(node)).flatMap(Reading::value);
        }

        Optional<Load> load(String node) {
            return of(node).flatMap(Summary::load)
                    .or(() -> Optional.ofNullable(fallback.nodes().get(node)));
        }

        Optional<Load> load(PodView pod, String container) {
            return pod.node()
                    .flatMap(this::of)
                    .map(summary -> summary.containers().get(new Container(pod.uid(), container)))
                    .or(() -> Optional.ofNullable(
                            fallback.pods().getOrDefault(pod.name(), Map.of()).get(container)));
        }

        List<String> problems() {
            return byNode.entrySet().stream()
                    .filter(node -> node.getValue().value().isEmpty()
                            && !fallback.nodes().containsKey(node.getKey()))
                    .map(node -> "CPU and memory on node " + node.getKey() + ": "
                            + node.getValue().problem())
                    .toList();
        }
    }

    public FleetSample all(List<String> tenants) {
        Instant now = time.instant();
        List<PodView> pods = pods(Map.of(ObjectMetadata.MANAGED_BY_LABEL, ObjectMetadata.MANAGER));
        List<String> problems = new ArrayList<>();
        List<ClusterObject> nodes = nodes(problems);
        Summaries summaries = summaries(Stream.concat(
                nodes.stream().map(ClusterObject::name), pods.stream().flatMap(ClusterUsage::node)));
        problems.addAll(summaries.problems());
        Map<String, Reading<ApiSample>> apis = apis(pods);
        Map<String, TunnelState> tunnels = tunnels(pods);
        Map<String, List<PodView>> byTenant = pods.stream().collect(Collectors.groupingBy(PodView::tenant));
        return new FleetSample(
                now,
                tenants.stream()
                        .map(tenant -> new TenantSample(
                                tenant,
                                programs(byTenant.getOrDefault(tenant, List.of()), summaries),
                                samples(byTenant.getOrDefault(tenant, List.of()), apis),
                                of(byTenant.getOrDefault(tenant, List.of()), tunnels),
                                problems(byTenant.getOrDefault(tenant, List.of()), apis)))
                        .toList(),
                nodes.stream().map(node -> node(node, summaries)).toList(),
                problems);
    }

    public TenantSample one(String tenant) {
        List<PodView> pods = pods(Map.of(ObjectMetadata.TENANT_LABEL, tenant));
        Summaries summaries = summaries(pods.stream().flatMap(ClusterUsage::node));
        Map<String, Reading<ApiSample>> apis = apis(pods);
        List<String> problems = new ArrayList<>(summaries.problems());
        problems.addAll(problems(pods, apis));
        return new TenantSample(
                tenant, programs(pods, summaries), samples(pods, apis), of(pods, tunnels(pods)), problems);
    }

    private List<PodView> pods(Map<String, String> labels) {
        return cluster.objects().list(Kind.POD, labels).stream()
                .map(PodView::new)
                .filter(PodView::isActive)
                .toList();
    }

    private static Stream<String> node(PodView pod) {
        return pod.node().stream();
    }

    private List<ClusterObject> nodes(List<String> problems) {
        try {
            return cluster.objects().list(Kind.NODE, Map.of());
        } catch (HcpException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            problems.add("nodes: " + e.getMessage());
            return List.of();
        }
    }

    private Summaries summaries(Stream<String> nodes) {
        List<String> names = nodes.distinct().sorted().toList();
        Nodes source = cluster.nodes();
        List<Reading<Summary>> read = ParallelMap.map(executor, names, source::summary);
        Map<String, Reading<Summary>> byNode = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            byNode.put(names.get(i), read.get(i));
        }
        boolean isComplete = read.stream().allMatch(summary -> summary.value().isPresent());
        return new Summaries(byNode, isComplete ? new ResourceMetrics(Map.of(), Map.of()) : source.resourceMetrics());
    }

    /** Reads the metrics of each API server, by pod name. Unready pods are not queried. */
    private Map<String, Reading<ApiSample>> apis(List<PodView> pods) {
        List<PodView> replicas = pods.stream().filter(PodView::isReplica).toList();
        List<Reading<ApiSample>> read = ParallelMap.map(executor, replicas, this::api);
        Map<String, Reading<ApiSample>> byPod = new LinkedHashMap<>();
        for (int i = 0; i < replicas.size(); i++) {
            byPod.put(replicas.get(i).name(), read.get(i));
        }
        return byPod;
    }

    private Map<String, TunnelState> tunnels(List<PodView> pods) {
        List<String> servers = pods.stream()
                .filter(pod -> pod.isReady() && pod.runs(Component.KONNECTIVITY_SERVER))
                .map(PodView::name)
                .toList();
        List<Optional<TunnelState>> read =
                ParallelMap.map(executor, servers, pod -> cluster.pods().tunnel(pod));
        Map<String, TunnelState> byPod = new HashMap<>();
        for (int i = 0; i < servers.size(); i++) {
            String pod = servers.get(i);
            read.get(i).ifPresent(state -> byPod.put(pod, state));
        }
        return byPod;
    }

    private static List<TunnelState> of(List<PodView> pods, Map<String, TunnelState> tunnels) {
        return pods.stream()
                .flatMap(pod -> Optional.ofNullable(tunnels.get(pod.name())).stream())
                .toList();
    }

    private Reading<ApiSample> api(PodView pod) {
        if (!pod.isReady()) {
            return Reading.failed("the pod is not ready");
        }
        try {

            Reading<ApiMetrics> metrics = cluster.pods().metrics(pod.name(), authorities.apply(pod.tenant()));
            return metrics.value()
                    .map(read -> Reading.of(new ApiSample(pod.name(), time.instant(), read)))
                    .orElseGet(() -> Reading.failed(metrics.problem()));
        } catch (HcpException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return Reading.failed(String.valueOf(e.getMessage()));
        }
    }

    private static List<ApiSample> samples(List<PodView> pods, Map<String, Reading<ApiSample>> apis) {
        return pods.stream()
                .flatMap(pod -> Optional.ofNullable(apis.get(pod.name())).flatMap(Reading::value).stream())
                .toList();
    }

    private static List<String> problems(List<PodView> pods, Map<String, Reading<ApiSample>> apis) {
        return pods.stream()
                .flatMap(pod -> Optional.ofNullable(apis.get(pod.name()))
                        .filter(api -> api.value().isEmpty())
                        .map(api -> "metrics of kube-apiserver in " + pod.name() + ": " + api.problem())
                        .stream())
                .toList();
    }

    private static List<ProgramSample> programs(List<PodView> pods, Summaries summaries) {
        return pods.stream().flatMap(pod -> programs(pod, summaries)).toList();
    }

    private static Stream<ProgramSample> programs(PodView pod, Summaries summaries) {
        return pod.longRunningContainers().stream()
                .flatMap(container -> component(container)
                        .map(component -> new ProgramSample(
                                component,
                                pod.name(),
                                pod.node(),
                                Amounts.cores(container.requests()),
                                Amounts.bytes(container.requests()),
                                summaries.load(pod, component.binaryName()))));
    }

    private static Stream<Component> component(ContainerView container) {
        return Arrays.stream(Component.values())
                .filter(component -> container.name().equals(component.binaryName()));
    }

    private static NodeSample node(ClusterObject node, Summaries summaries) {
        Map<String, Object> allocatable = node.object("status", "allocatable");
        Optional<Summary> summary = summaries.of(node.name());
        return new NodeSample(
                node.name(),
                Amounts.cores(allocatable).orElse(0),
                Amounts.bytes(allocatable).orElse(0),
                Amounts.pods(allocatable),
                summaries.load(node.name()),
                summary.map(known -> OptionalInt.of(known.pods())).orElse(OptionalInt.empty()));
    }
}
