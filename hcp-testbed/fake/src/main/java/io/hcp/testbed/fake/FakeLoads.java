package io.hcp.testbed.fake;

import io.hcp.core.internal.usage.ApiMetrics;
import io.hcp.core.internal.usage.ApiMetricsReader;
import io.hcp.core.internal.usage.Load;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The CPU, memory and request load of simulated tenants. Loads are constant, so that tests can predict rates.
 * Thread-safe.
 */
public final class FakeLoads {
    /** The default CPU usage of a component, in cores. */
    public static final double CORES = 0.05;

    /** The memory usage of every component, in bytes. */
    public static final long MEMORY_BYTES = 100 << 20;

    private static final double NANOS = 1e9;

    private final Map<String, Use> uses = new ConcurrentHashMap<>();
    private volatile boolean metricsServer;
    private final Map<String, String> deprecated = new ConcurrentHashMap<>();
    private final Map<String, Boolean> staleTokens = new ConcurrentHashMap<>();

    /** Creates an instance in which every component uses {@link #CORES} of CPU and no tenant receives requests. */
    public FakeLoads() {}

    private record Use(double cores, double requests) {}

    /**
     * Sets a tenant's load. The counters are computed as if this load had applied since the components started.
     *
     * @param cores the CPU usage of each component
     * @param requests the requests per second to each API server
     */
    public void use(String tenant, double cores, double requests) {
        uses.put(tenant, new Use(cores, requests));
    }

    /**
     * Makes the API servers of a tenant report a request for a deprecated API.
     *
     * @param labels the labels of the metric {@code apiserver_requested_deprecated_apis}, as written between its braces
     */
    public void requestDeprecated(String tenant, String labels) {
        deprecated.put(tenant, labels);
    }

    /** Sets whether programs in a tenant keep sending requests with tokens that they have not reloaded. */
    public void useStaleTokens(String tenant, boolean used) {
        staleTokens.put(tenant, used);
    }

    private Use of(String tenant) {
        return uses.getOrDefault(tenant, new Use(CORES, 0));
    }

    /** Returns the resource usage of a component that started at {@code begun}. */
    Load program(String tenant, Instant begun, Instant now) {
        long nanos = Duration.between(begun, now).toNanos();
        return new Load(now, Duration.ofNanos(Math.round(nanos * of(tenant).cores())), MEMORY_BYTES);
    }

    /**
     * Returns the metrics of an API server that started at {@code begun}. The metrics report a latency of at most 10
     * milliseconds for every request.
     */
    ApiMetrics api(String tenant, Instant begun, Instant now) {
        double seconds = Duration.between(begun, now).toNanos() / NANOS;
        double requests = of(tenant).requests() * seconds;
        ApiMetricsReader reader = new ApiMetricsReader();
        reader.line("process_start_time_seconds " + begun.toEpochMilli() / 1e3);
        reader.line("process_cpu_seconds_total " + of(tenant).cores() * seconds);
        reader.line("process_resident_memory_bytes " + MEMORY_BYTES);
        reader.line("apiserver_request_total{code=\"200\",resource=\"pods\",verb=\"GET\"} " + requests);
        reader.line("apiserver_request_total{code=\"200\",resource=\"leases\",verb=\"PUT\"} " + seconds);
        reader.line("apiserver_request_duration_seconds_bucket{verb=\"GET\",le=\"0.01\"} " + requests);
        reader.line("apiserver_request_duration_seconds_bucket{verb=\"GET\",le=\"+Inf\"} " + requests);
        reader.line("apiserver_longrunning_requests{verb=\"WATCH\"} 40");
        reader.line("apiserver_storage_size_bytes 1000000");
        Optional.ofNullable(deprecated.get(tenant))
                .ifPresent(labels -> reader.line("apiserver_requested_deprecated_apis{" + labels + "} 1"));
        Optional.ofNullable(staleTokens.get(tenant))
                .ifPresent(used -> reader.line("serviceaccount_stale_tokens_total " + (used ? seconds : 1)));
        return reader.read();
    }

    /** Makes the under cluster serve the resource metrics API. */
    public void installMetricsServer() {
        metricsServer = true;
    }

    boolean hasMetricsServer() {
        return metricsServer;
    }
}
