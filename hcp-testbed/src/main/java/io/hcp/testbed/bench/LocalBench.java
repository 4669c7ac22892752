package io.hcp.testbed.bench;

import io.hcp.api.ControlPlane;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.pki.ApiServerNames;
import io.hcp.pki.CertificateSettings;
import io.hcp.pki.KubernetesCertificates;
import io.hcp.pki.LeafDefinition;
import io.hcp.pki.TenantPki;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Benchmarks for the local backend, which runs control planes as processes: start-up time, certificate creation and
 * idle resource usage.
 */
public final class LocalBench {
    private static final Duration BUILD_LIMIT = Duration.ofMinutes(40);
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final double NANOS = 1e9;

    private LocalBench() {}

    private static TenantControlPlane tenant(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .build();
    }

    /**
     * Measures the seconds from {@code apply} to ready, including certificate creation. The baseline is a shell script
     * that starts the same binaries; see {@link BareControlPlane}.
     *
     * @param rounds how often the library and the baseline each run, in alternation, after one warm-up run
     * @throws IOException if the baseline cannot be set up
     */
    public static Ratio start(int rounds) throws IOException {
        Path directory = Files.createTempDirectory("hcp-bench-").toRealPath();
        Path bare = Files.createDirectory(directory.resolve("bare"));
        List<Double> ours = new ArrayList<>();
        List<Double> theirs = new ArrayList<>();
        try (HostedControlPlanes hcp = HostedControlPlanes.local(o -> o.dataDirectory(directory))) {
            hcp.apply(tenant("bench")).awaitReady(BUILD_LIMIT);
            BareControlPlane floor = BareControlPlane.like(directory.resolve("tenants/bench"), bare);
            hcp.delete("bench").await(LIMIT);
            var _ = floor.secondsToReady();
            for (int round = 0; round < rounds; round++) {
                long begun = System.nanoTime();
                hcp.apply(tenant("bench")).awaitReady(LIMIT);
                ours.add((System.nanoTime() - begun) / NANOS);
                hcp.delete("bench").await(LIMIT);
                theirs.add(floor.secondsToReady());
            }
        } finally {
            remove(directory);
        }
        return new Ratio(ours, theirs);
    }

    /**
     * Measures the seconds to create a tenant's CAs, certificates and keys. The baseline is {@code kubeadm init phase
     * certs all}.
     *
     * @param rounds how often the library and kubeadm each run, in alternation, after one warm-up run
     * @throws IOException if kubeadm cannot be run
     */
    public static Ratio pki(int rounds) throws IOException {
        Path directory = Files.createTempDirectory("hcp-bench-").toRealPath();
        List<Double> ours = new ArrayList<>();
        List<Double> theirs = new ArrayList<>();
        try {
            var _ = secondsForPki();
            var _ = secondsForKubeadm(directory.resolve("warm-up"));
            for (int round = 0; round < rounds; round++) {
                ours.add(secondsForPki());
                theirs.add(secondsForKubeadm(directory.resolve("round-" + round)));
            }
        } finally {
            remove(directory);
        }
        return new Ratio(ours, theirs);
    }

    private static double secondsForPki() {
        List<LeafDefinition> leaves = KubernetesCertificates.definitions(
                CertificateSettings.of(new ApiServerNames(List.of("localhost"), List.of("127.0.0.1", "10.96.0.1"))));
        long begun = System.nanoTime();
        TenantPki pki = TenantPki.create(leaves, Clock.systemUTC());
        double seconds = (System.nanoTime() - begun) / NANOS;
        if (pki.leaf("apiserver").certificatePem().isEmpty()) {
            throw new IllegalStateException("the API server certificate is empty");
        }
        return seconds;
    }

    private static double secondsForKubeadm(Path directory) {
        List<String> command = List.of(
                Programs.provide("kubeadm").toString(),
                "init",
                "phase",
                "certs",
                "all",
                "--kubernetes-version=v" + Programs.KUBERNETES_VERSION,
                "--apiserver-advertise-address=192.0.2.1",
                "--cert-dir=" + directory);
        long begun = System.nanoTime();
        CommandLine.run(LIMIT, Map.of(), command).orThrow();
        return (System.nanoTime() - begun) / NANOS;
    }

    /**
     * The resource usage of idle tenants.
     *
     * @param tenants the number of tenants
     * @param jvmShare the CPU usage of this JVM, in cores
     * @param tenantShare the average CPU usage of one tenant's processes, in cores
     * @param tenantMebibytes the average resident memory of one tenant's processes
     */
    public record Idle(int tenants, double jvmShare, double tenantShare, double tenantMebibytes) {}

    /**
     * Starts {@code tenants} tenants, and measures them and this JVM while they are idle for {@code duration}.
     *
     * @throws IOException if the process statistics cannot be read
     */
    public static Idle idle(int tenants, Duration duration) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("hcp-bench-").toRealPath();
        try (HostedControlPlanes hcp = HostedControlPlanes.local(o -> o.dataDirectory(directory))) {
            List<ProcessHandle> processes = new ArrayList<>();
            for (int i = 0; i < tenants; i++) {
                ControlPlane ready = hcp.apply(tenant("idle-" + i)).awaitReady(BUILD_LIMIT);
                ready.status()
                        .components()
                        .values()
                        .forEach(component -> component
                                .pid()
                                .ifPresent(pid -> ProcessHandle.of(pid).ifPresent(processes::add)));
            }
            Thread.sleep(Duration.ofSeconds(20).toMillis()); // Let controllers and caches settle.
            double jvm = cpuSeconds(Stream.of(ProcessHandle.current()));
            double all = cpuSeconds(processes.stream());
            Thread.sleep(duration.toMillis());
            double jvmShare = (cpuSeconds(Stream.of(ProcessHandle.current())) - jvm) / duration.toSeconds();
            double tenantShare = (cpuSeconds(processes.stream()) - all) / duration.toSeconds() / tenants;
            double mebibytes = mebibytes(processes) / tenants;
            for (int i = 0; i < tenants; i++) {
                hcp.delete("idle-" + i).await(LIMIT);
            }
            return new Idle(tenants, jvmShare, tenantShare, mebibytes);
        } finally {
            remove(directory);
        }
    }

    private static double cpuSeconds(Stream<ProcessHandle> processes) {
        return processes
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .mapToDouble(cpu -> cpu.toNanos() / NANOS)
                .sum();
    }

    private static double mebibytes(List<ProcessHandle> processes) throws IOException {
        double kibibytes = 0;
        for (ProcessHandle process : processes) {
            kibibytes += Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        }
        return kibibytes / 1024;
    }

    private static void remove(Path directory) {
        CommandLine.run(LIMIT, Map.of(), List.of("rm", "-rf", directory.toString()))
                .orThrow();
    }
}
