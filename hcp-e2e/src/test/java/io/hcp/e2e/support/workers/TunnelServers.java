package io.hcp.e2e.support.workers;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.under.UnderCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The servers of a tenant's tunnel, as their metrics and the machine show them. */
public record TunnelServers(UnderCluster cluster) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();
    private static final String PREFIX = "konnectivity_network_proxy_server_";

    /** The sums of a metric, one for each server; -1 for one that does not answer. */
    public List<Long> metric(String name) {
        return pods().stream().map(pod -> metric(pod, PREFIX + name)).toList();
    }

    private List<Pod> pods() {
        return cluster.client()
                .pods()
                .inNamespace(TenantWithNodes.NAMESPACE)
                .withLabel("app.kubernetes.io/component", "control-plane")
                .list()
                .getItems();
    }

    /** The names of the pods that are ready, and are not about to end. */
    public Set<String> ready() {
        return pods().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null && Readiness.isPodReady(pod))
                .map(pod -> pod.getMetadata().getName())
                .collect(Collectors.toSet());
    }

    /**
     * How many tokens the API servers have been asked about.
     *
     * @param kubectl of an administrator of the tenant
     */
    public long tokenReviews(Kubectl kubectl) {
        return pods().stream()
                .map(pod -> kubectl.run(
                                "get",
                                "--raw=/metrics",
                                "--server=https://" + pod.getStatus().getPodIP() + ":6443",
                                "--tls-server-name=kubernetes")
                        .orThrow())
                .flatMap(String::lines)
                .filter(line -> line.startsWith("apiserver_request_total{") && line.contains("\"tokenreviews\""))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private static long metric(Pod pod, String name) {
        URI uri = URI.create("http://" + pod.getStatus().getPodIP() + ":8134/metrics");
        try {
            return (long) HTTP.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofLines())
                    .body()
                    .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        } catch (IOException e) {
            return -1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses()
                .filter(process -> commandLine(process).startsWith("/proxy-server"))
                .toList();
    }

    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
        } catch (IOException e) {
            return ""; // it has ended
        }
    }

    /** Kills all of them at once. */
    public void kill() {
        processes().forEach(ProcessHandle::destroyForcibly);
    }

    /** The memory of the largest, in MiB. */
    public long megabytes() {
        return processes().stream().mapToLong(TunnelServers::megabytes).max().orElse(0);
    }

    private static long megabytes(ProcessHandle process) {
        try (var lines = Files.lines(Path.of("/proc/" + process.pid() + "/status"))) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
