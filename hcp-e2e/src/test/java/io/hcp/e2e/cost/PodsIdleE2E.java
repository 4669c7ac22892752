package io.hcp.e2e.cost;

import static io.hcp.e2e.support.pods.Screen.tell;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.TenantPods;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.under.UnderClusterExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "pods-idle",
        method =
                "Measures one more idle tenant with profile `Compact` beside ten, and the same binaries with kubeadm's flags and probes")
class PodsIdleE2E {
    private static final String NAMESPACE = "tenants";
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration SETTLED = Duration.ofMinutes(2);

    /** Go collects garbage at least every two minutes. */
    private static final Duration MEASURED = Duration.ofMinutes(4);

    private static final int NEIGHBOURS = 10;
    private static final List<String> OURS = List.of("ours-1", "ours-2", "ours-3");
    private static final List<String> KUBEADM = List.of("kubeadm-1", "kubeadm-2", "kubeadm-3");
    private static final double MOST_PROCESSOR = Bounds.of("pods-idle.max-cpu-ratio");
    private static final double MOST_MEMORY = Bounds.of("pods-idle.max-memory-ratio");

    @RegisterExtension
    static final UnderClusterExtension UNDER =
            UnderClusterExtension.shared(o -> o.nodes(1).volumesPerNode(NEIGHBOURS + OURS.size() + KUBEADM.size()));

    private final KubernetesClient client = UNDER.cluster().client();
    private final Workloads workloads = new Workloads(client, NAMESPACE);

    @Test
    void idle_comparedWithKubeadm(TestReporter reporter) {
        createTenants();
        KUBEADM.forEach(workloads::giveKubeadmsFlags);
        for (int i = 0;
                i < OURS.size();
                i++) { // restart ours too, so that neither side has garbage from its first start
            workloads.restart(List.of(OURS.get(i), KUBEADM.get(i)));
        }
        IdleCost.pass(SETTLED);
        Map<String, SortedMap<String, Long>> tenants = Stream.concat(OURS.stream(), KUBEADM.stream())
                .collect(Collectors.toMap(name -> name, TenantProcesses::of));
        Map<Long, IdleCost> costs = IdleCost.measure(
                tenants.values().stream()
                        .flatMap(pids -> pids.values().stream())
                        .toList(),
                MEASURED);

        IdleCost ours = median(OURS, tenants, costs);
        IdleCost kubeadm = median(KUBEADM, tenants, costs);
        double processor = ours.millicores() / kubeadm.millicores();
        double memory = ours.own() / kubeadm.own();
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "beside ten others, an idle tenant with one replica used %.0f mCPU and %.0f MiB of anonymous memory: %.2f times the CPU and %.2f times the memory"
                                + " of the same tenant with kubeadm's flags",
                        ours.millicores(),
                        ours.own(),
                        processor,
                        memory));
        assertThat(processor).isLessThanOrEqualTo(MOST_PROCESSOR);
        assertThat(memory).isLessThanOrEqualTo(MOST_MEMORY);
    }

    /** Prints the cost of each process of each tenant, and returns the median over the tenants. */
    private static IdleCost median(
            List<String> names, Map<String, SortedMap<String, Long>> tenants, Map<Long, IdleCost> costs) {
        List<IdleCost> sums = new ArrayList<>();
        for (String name : names) {
            SortedMap<String, Long> programs = Objects.requireNonNull(tenants.get(name));
            IdleCost sum = programs.values().stream()
                    .map(costs::get)
                    .reduce(IdleCost::plus)
                    .orElseThrow();
            tell(String.format(Locale.ROOT, "%-26s %s", name, sum));
            programs.forEach((program, pid) -> tell(String.format(Locale.ROOT, "  %-24s %s", program, costs.get(pid))));
            sums.add(sum);
        }
        return IdleCost.median(sums);
    }

    private void createTenants() {
        Tenants.createNamespace(client, NAMESPACE);
        Stream<TenantControlPlane> all = Stream.concat(
                IntStream.rangeClosed(1, NEIGHBOURS).mapToObj(i -> neighbour("neighbour-" + i)),
                Stream.concat(OURS.stream(), KUBEADM.stream())
                        .map(name -> TenantPods.small(name, ExposureType.CLUSTER_IP)));
        try (Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, "idle")) {
            tenants.hcp().install();
            all.forEach(tenant -> tenants.hcp()
                    .apply(tenant.withControlPlane(plane -> plane.performanceProfile(PerformanceProfile.COMPACT)))
                    .awaitReady(LIMIT));
        }
    }

    /** Returns a tenant with small resource requests, so that all tenants fit on a node with two cores. */
    private static TenantControlPlane neighbour(String name) {
        ResourceProfile small = ResourceProfile.builder()
                .requests(amounts -> amounts.cpu("5m").memory("64Mi"))
                .build();
        return TenantPods.small(name, ExposureType.CLUSTER_IP)
                .withControlPlane(plane -> plane.apiServer(server -> server.resources(small))
                        .controllerManager(manager -> manager.resources(small))
                        .scheduler(scheduler -> scheduler.resources(small)))
                .withDataStore(store -> store.etcd(etcd -> etcd.resources(small)));
    }
}
