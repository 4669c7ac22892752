package io.hcp.core.internal.usage;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Parses a kube-apiserver's metrics, which are megabytes of text, line by line. It keeps only the sums of a few metric
 * families, so its memory use is bounded. The metric names are those of Kubernetes 1.34 to 1.37. Not thread-safe.
 */
public final class ApiMetricsReader {
    /**
     * The verbs of long-running requests, which are excluded from latencies. These requests last until the client
     * disconnects, so their duration says nothing about the API server.
     */
    private static final Set<String> ENDLESS_VERBS = Set.of("WATCH", "WATCHLIST", "CONNECT");

    private static final Set<String> ENDLESS_SUBRESOURCES = Set.of("attach", "exec", "log", "portforward", "proxy");

    /**
     * The values of the {@code resource} label whose requests do not count as client activity. The label is empty for
     * health checks and similar requests.
     */
    private static final Set<String> NO_CLIENT = Set.of("", "leases");

    /**
     * The maximum number of distinct series that are kept, which is more than a real API server has. The limit bounds
     * memory use, because a tenant could forge the response.
     */
    private static final int MOST_SUMS = 2_000;

    private static final String NONE = "the response does not contain valid kube-apiserver metrics";

    private final Map<String, Double> requests = new HashMap<>();
    private final Map<String, SortedMap<Double, Double>> latencies = new HashMap<>();
    private final SortedMap<Double, Double> datastore = new TreeMap<>();
    private final Map<String, Double> process = new HashMap<>();
    private final Set<DeprecatedApi> deprecated = new HashSet<>();
    private int sums;
    private double clientRequests;
    private double inFlight;
    private double watches;
    private OptionalDouble datastoreBytes = OptionalDouble.empty();

    public ApiMetricsReader() {}

    /**
     * Parses one line of the metrics text, without its line terminator.
     *
     * @throws IllegalArgumentException if the line belongs to a relevant metric and is malformed
     */
    public void line(String line) {
        String name = MetricLine.name(line);
        switch (name) {
            case "apiserver_request_total" -> request(MetricLine.after(name, line));
            case "apiserver_request_duration_seconds_bucket" -> latency(MetricLine.after(name, line));
            case "etcd_request_duration_seconds_bucket" -> bucket(datastore, MetricLine.after(name, line));
            case "apiserver_current_inflight_requests" ->
                inFlight += MetricLine.after(name, line).value();
            case "apiserver_requested_deprecated_apis" -> deprecated(MetricLine.after(name, line));
            case "apiserver_longrunning_requests" -> watch(MetricLine.after(name, line));
            case "apiserver_storage_size_bytes" ->
                datastoreBytes = OptionalDouble.of(
                        datastoreBytes.orElse(0) + MetricLine.after(name, line).value());
            case "process_cpu_seconds_total",
                    "process_resident_memory_bytes",
                    "process_start_time_seconds",
                    "serviceaccount_stale_tokens_total" ->
                process.put(name, MetricLine.after(name, line).value());
            default -> {}
        }
    }

    private void request(MetricLine line) {
        add(requests, label(line, "code"), line.value());
        if (!NO_CLIENT.contains(label(line, "resource"))) {
            clientRequests += line.value();
        }
    }

    private void latency(MetricLine line) {
        String verb = label(line, "verb");
        if (!ENDLESS_VERBS.contains(verb) && !ENDLESS_SUBRESOURCES.contains(label(line, "subresource"))) {
            bucket(latencies.computeIfAbsent(verb, key -> new TreeMap<>()), line);
        }
    }

    private void deprecated(MetricLine line) {
        String release = label(line, "removed_release");
        String group = label(line, "group");
        if (release.matches("1\\.\\d{1,3}") && line.value() > 0 && deprecated.size() < MOST_SUMS) {
            deprecated.add(new DeprecatedApi(
                    (group.isEmpty() ? "" : group + "/") + label(line, "version"),
                    label(line, "resource"),
                    Integer.parseInt(release.substring(2))));
        }
    }

    private void watch(MetricLine line) {
        if (label(line, "verb").startsWith("WATCH")) {
            watches += line.value();
        }
    }

    private void bucket(SortedMap<Double, Double> buckets, MetricLine line) {
        add(buckets, MetricLine.number(label(line, "le")), line.value());
    }

    private <K> void add(Map<K, Double> all, K key, double value) {
        if (!all.containsKey(key)) {
            sums++;
        }
        if (sums > MOST_SUMS) {
            throw new IllegalArgumentException(NONE);
        }
        all.merge(key, value, Double::sum);
    }

    private static String label(MetricLine line, String name) {
        return line.labels().getOrDefault(name, "");
    }

    /**
     * Returns the metrics from all lines so far.
     *
     * @throws IllegalArgumentException if the lines were not the metrics of a kube-apiserver
     */
    public ApiMetrics read() {
        if (!isComplete()) {
            throw new IllegalArgumentException(NONE);
        }
        Map<String, Histogram> byVerb = new HashMap<>();
        latencies.forEach((verb, buckets) -> byVerb.put(verb, new Histogram(buckets)));
        return new ApiMetrics(
                requests,
                clientRequests,
                byVerb,
                new Histogram(datastore),
                inFlight,
                watches,
                datastoreBytes,
                process.getOrDefault("process_cpu_seconds_total", 0.0),
                process.getOrDefault("process_resident_memory_bytes", 0.0),
                process.getOrDefault("process_start_time_seconds", 0.0),
                deprecated,
                process.getOrDefault("serviceaccount_stale_tokens_total", 0.0));
    }

    boolean isComplete() {
        return !requests.isEmpty() && process.containsKey("process_start_time_seconds");
    }
}
