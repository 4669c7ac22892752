package io.hcp.e2e.cost;

import static io.hcp.e2e.support.pods.Screen.tell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.api.model.ExposureType;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.e2e.load.BusyClients;
import io.hcp.e2e.load.QuietWatches;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.TenantPods;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.bench.Ratio;
import io.hcp.testbed.under.UnderClusterExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each tenant has one replica and its own etcd. The clients share the machine's cores with them. */
@EndToEnd(
        name = "profiles",
        method =
                "Compares each performance profile with the same tenant on Go's and kubeadm's defaults. Mixed: 16 clients create and patch"
                        + " 2,000 ConfigMaps of 2 KB, read them twice and list them 96 times. Watched: 500 creations reach 200 watchers."
                        + " Medians of three alternating runs; CPU of API server and etcd")
class ProfilesE2E {

    private static final String NAMESPACE = "tenants";
    private static final String BASELINE = "kubeadm";
    private static final List<String> TENANTS = List.of(BASELINE, "compact", "standard", "large");
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int RUNS = 3;

    @RegisterExtension
    static final UnderClusterExtension UNDER =
            UnderClusterExtension.shared(options -> options.nodes(1).volumesPerNode(TENANTS.size()));

    private final Workloads workloads = new Workloads(UNDER.cluster().client(), NAMESPACE);
    private final Map<String, TenantAccess> access = new LinkedHashMap<>();

    /** The wall-clock and CPU seconds of each run of one workload on one tenant. */
    private record Runs(List<Double> seconds, List<Double> cpu, List<Double> clientCpu) {}

    @Test
    void profiles_comparedWithDefaults(TestReporter reporter) {
        Tenants.createNamespace(workloads.client(), NAMESPACE);
        try (Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, "profiles")) {
            tenants.hcp().install();
            TENANTS.forEach(name -> access.put(
                    name, TenantAccess.of(tenants.hcp().apply(spec(name)).awaitReady(LIMIT))));
            workloads.giveKubeadmsFlags(BASELINE);
            workloads.restart(TENANTS.subList(0, 2));
            workloads.restart(TENANTS.subList(2, 4));
            idle(reporter);
            List<String> flapped = busy(reporter);
            rollout(tenants.hcp(), reporter);
            assertThat(flapped).noneMatch(pod -> pod.startsWith("standard") || pod.startsWith("large"));
        }
    }

    private static TenantControlPlane spec(String name) {
        PerformanceProfile profile =
                PerformanceProfile.valueOf((name.equals(BASELINE) ? "standard" : name).toUpperCase(Locale.ROOT));
        return TenantPods.small(name, ExposureType.CLUSTER_IP)
                .withControlPlane(plane -> plane.performanceProfile(profile));
    }

    private static void idle(TestReporter reporter) {
        IdleCost.pass(Duration.ofSeconds(30));
        Map<String, Collection<Long>> pids = new LinkedHashMap<>();
        TENANTS.forEach(name -> pids.put(name, TenantProcesses.of(name).values()));
        Map<Long, IdleCost> costs = IdleCost.measure(
                pids.values().stream().flatMap(Collection::stream).toList(), Duration.ofMinutes(2));
        Figure.publish(
                reporter,
                "idle: "
                        + pids.entrySet().stream()
                                .map(tenant -> {
                                    IdleCost sum = tenant.getValue().stream()
                                            .map(costs::get)
                                            .reduce(IdleCost::plus)
                                            .orElseThrow();
                                    return String.format(
                                            Locale.ROOT,
                                            "%s %.0f mCPU and %.0f MiB",
                                            tenant.getKey(),
                                            sum.millicores(),
                                            sum.own());
                                })
                                .collect(Collectors.joining(", ")));
    }

    /** Returns the pods that became unready. */
    private List<String> busy(TestReporter reporter) {
        Map<String, BusyClients> clients = new LinkedHashMap<>();
        access.forEach((name, tenant) -> clients.put(name, new BusyClients(tenant)));
        try {
            List<String> readiness = readiness();
            clients.values().forEach(BusyClients::mixed); // Otherwise the baseline's first run would warm up this JVM.
            Objects.requireNonNull(clients.get("compact")).watched();
            compare("mixed", clients, BusyClients::mixed, reporter);
            compare("watched", clients, BusyClients::watched, reporter);
            List<String> flapped = new ArrayList<>(readiness());
            flapped.removeAll(readiness);
            Figure.publish(
                    reporter,
                    "pods that became unready under load: "
                            + (flapped.isEmpty()
                                    ? "none"
                                    : flapped.stream()
                                            .map(pod -> pod.split(" ", -1)[0])
                                            .toList()));
            return flapped;
        } finally {
            clients.values().forEach(BusyClients::close);
        }
    }

    private List<String> readiness() {
        return TENANTS.stream()
                .flatMap(name -> workloads.pods(name).stream())
                .flatMap(pod -> pod.getStatus().getConditions().stream()
                        .filter(condition -> condition.getType().equals("Ready"))
                        .map(condition -> pod.getMetadata().getName() + " " + condition.getLastTransitionTime()))
                .toList();
    }

    private static void compare(
            String workload, Map<String, BusyClients> clients, Consumer<BusyClients> work, TestReporter reporter) {
        Map<String, Runs> all = new LinkedHashMap<>();
        TENANTS.forEach(name -> all.put(name, new Runs(new ArrayList<>(), new ArrayList<>(), new ArrayList<>())));
        for (int run = 0; run < RUNS; run++) {
            List<String> order = new ArrayList<>(TENANTS);
            Collections.rotate(order, run);
            order.forEach(name -> measure(
                    name,
                    Objects.requireNonNull(all.get(name)),
                    () -> work.accept(Objects.requireNonNull(clients.get(name)))));
        }
        Runs base = Objects.requireNonNull(all.get(BASELINE));
        Figure.publish(
                reporter,
                String.format(
                                Locale.ROOT,
                                "%s: kubeadm took %.1f to %.1f s and %.1f to %.1f s of CPU, and its clients %.1f s; ",
                                workload,
                                Collections.min(base.seconds()),
                                Collections.max(base.seconds()),
                                Collections.min(base.cpu()),
                                Collections.max(base.cpu()),
                                Ratio.median(base.clientCpu()))
                        + all.entrySet().stream()
                                .skip(1)
                                .map(tenant -> String.format(
                                        Locale.ROOT,
                                        "%s has %.2f times its throughput with %.2f times its CPU",
                                        tenant.getKey(),
                                        new Ratio(
                                                        base.seconds(),
                                                        tenant.getValue().seconds())
                                                .ofMedians(),
                                        new Ratio(tenant.getValue().cpu(), base.cpu()).ofMedians()))
                                .collect(Collectors.joining(", ")));
        Runs standard = Objects.requireNonNull(all.get("standard"));
        Figure.goalAtMost(
                reporter,
                "profiles.goal-standard-time-ratio",
                Ratio.median(standard.seconds()) / Collections.max(base.seconds()));
        Figure.goalAtMost(
                reporter,
                "profiles.goal-standard-cpu-ratio",
                Ratio.median(standard.cpu()) / Collections.max(base.cpu()));
        Figure.goalAtMost(
                reporter,
                "profiles.goal-large-time-ratio",
                new Ratio(Objects.requireNonNull(all.get("large")).seconds(), base.seconds()).ofMedians());
    }

    private static void measure(String tenant, Runs runs, Runnable work) {
        Map<String, Long> processes = TenantProcesses.of(tenant);
        processes.keySet().retainAll(Set.of("etcd", "kube-apiserver"));
        double cpuBefore = cpuSeconds(processes.values());
        double clientBefore = cpuSeconds(List.of(ProcessHandle.current().pid()));
        long begun = System.nanoTime();
        work.run();
        double seconds = (System.nanoTime() - begun) / 1e9;
        double cpu = cpuSeconds(processes.values()) - cpuBefore;
        double clientCpu = cpuSeconds(List.of(ProcessHandle.current().pid())) - clientBefore;
        runs.clientCpu().add(clientCpu);
        runs.seconds().add(seconds);
        runs.cpu().add(cpu);
        tell(String.format(
                Locale.ROOT, "%-8s %5.1f s, %5.1f s of CPU; the clients used %.1f s", tenant, seconds, cpu, clientCpu));
    }

    private static double cpuSeconds(Collection<Long> pids) {
        return pids.stream()
                        .mapToLong(pid -> ProcessHandle.of(pid)
                                .flatMap(process -> process.info().totalCpuDuration())
                                .orElseThrow()
                                .toMillis())
                        .sum()
                / 1e3;
    }

    /** Shows what etcd's interval of progress notifications is worth: 2 minutes in one profile, and 5 s in the other. */
    private void rollout(HostedControlPlanes hcp, TestReporter reporter) {
        List<String> rolled = List.of("compact", "standard");
        try (QuietWatches compact = new QuietWatches(Objects.requireNonNull(access.get("compact")));
                QuietWatches standard = new QuietWatches(Objects.requireNonNull(access.get("standard")))) {
            IdleCost.pass(Duration.ofSeconds(QuietWatches.COUNT + 5));
            rolled.stream()
                    .map(name -> hcp.apply(
                            spec(name).withControlPlane(plane -> plane.apiServer(api -> api.putExtraArg("v", "1")))))
                    .toList()
                    .forEach(tenant -> tenant.awaitReady(LIMIT));
            await().atMost(LIMIT)
                    .until(() -> rolled.stream()
                            .allMatch(name -> workloads.pods(name).size() == 2));
            IdleCost.pass(Duration.ofSeconds(5));
            await().atMost(LIMIT).until(() -> compact.areOpen() && standard.areOpen());
            Figure.publish(
                    reporter,
                    "in a rollout, of %d quiet watches %d listed again with compact, and %d with standard"
                            .formatted(QuietWatches.COUNT, compact.repeatedLists(), standard.repeatedLists()));
        }
    }
}
