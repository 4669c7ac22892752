package io.hcp.micrometer;

import io.hcp.api.usage.UsageMeter;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.threads.DaemonThreads;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the resource usage of all tenants to a {@link MeterRegistry}.
 *
 * <pre>{@code
 * TenantMetrics metrics = TenantMetrics.bind(hcp, registry); // measures once a minute
 * // At shutdown:
 * metrics.close();
 * }</pre>
 *
 * <p>A background thread measures the tenants periodically, so reading a gauge causes no request. A value that could
 * not be measured has no gauge, and the gauges of deleted tenants and nodes are removed with the next measurement.
 * Thread-safe.
 *
 * <p>The gauges cover the last period. Their names start with {@code hcp.tenant}, {@code hcp.fleet} or {@code hcp.node},
 * and {@code docs/reference/metrics.md} lists them.
 *
 * <p>Timer {@code hcp.usage.sample} records how long measurements take, and counter {@code hcp.usage.failures} counts
 * failed measurements. After a failure, the gauges keep their previous values.
 */
public final class TenantMetrics implements AutoCloseable {
    /** The default interval between measurements. */
    public static final Duration PERIOD = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(TenantMetrics.class);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

    private final Supplier<UsageMeter> meters;
    private final Supplier<Map<String, Instant>> expiries;
    private final InstantSource clock;
    private final FleetGauges gauges;
    private final Timer sampling;
    private final Counter failures;
    private final ScheduledExecutorService scheduler =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("hcp-usage-"));
    private @Nullable UsageMeter meter;

    /**
     * Creates the metrics without starting to measure.
     *
     * @param meters creates the {@code UsageMeter}, which takes a baseline reading when it is created
     * @param expiries returns the earliest certificate expiry of each tenant
     */
    TenantMetrics(
            Supplier<UsageMeter> meters,
            Supplier<Map<String, Instant>> expiries,
            InstantSource clock,
            MeterRegistry registry) {
        this.meters = meters;
        this.expiries = expiries;
        this.clock = clock;
        this.gauges = new FleetGauges(registry);
        this.sampling = Timer.builder("hcp.usage.sample")
                .description("Time taken to measure all tenants")
                .register(registry);
        this.failures = Counter.builder("hcp.usage.failures")
                .description("Failed measurements, after which the gauges keep their values")
                .register(registry);
    }

    /**
     * Starts measuring the tenants once a minute. Close the result to stop measuring and remove the gauges; that closes
     * neither {@code hcp} nor {@code registry}.
     */
    public static TenantMetrics bind(HostedControlPlanes hcp, MeterRegistry registry) {
        return bind(hcp, registry, PERIOD);
    }

    /**
     * Starts measuring the tenants periodically. The usage gauges appear after the first period. Close the result to
     * stop measuring and remove the gauges; that closes neither {@code hcp} nor {@code registry}.
     *
     * @param period the interval between measurements. Use 20 seconds or more on the Kubernetes backend, because
     *     kubelets sample every 10 seconds
     * @throws IllegalArgumentException if the period is zero or negative
     */
    public static TenantMetrics bind(HostedControlPlanes hcp, MeterRegistry registry, Duration period) {
        return schedule(hcp, registry, period, metrics -> metrics.measure());
    }

    /**
     * Starts publishing only the certificate expiry gauge, updated once a minute. On the Kubernetes backend this takes
     * one request for all tenants. Close the result to remove the gauges; that closes neither {@code hcp} nor
     * {@code registry}.
     */
    public static TenantMetrics bindCertificates(HostedControlPlanes hcp, MeterRegistry registry) {
        return schedule(hcp, registry, PERIOD, metrics -> metrics.measure(metrics::readExpiries));
    }

    private static TenantMetrics schedule(
            HostedControlPlanes hcp, MeterRegistry registry, Duration period, Consumer<TenantMetrics> task) {
        TenantMetrics created = new TenantMetrics(hcp::meter, hcp::certificateExpiries, Clock.systemUTC(), registry);
        var _ = created.scheduler.scheduleAtFixedRate(
                () -> task.accept(created), 0, period.toMillis(), TimeUnit.MILLISECONDS);
        return created;
    }

    /**
     * Measures all tenants and updates the gauges. Usage is the difference between two readings, so the first call
     * publishes only the certificate expiries.
     */
    void measure() {
        measure(this::read);
    }

    private void measure(Runnable reading) {
        try {
            sampling.record(reading);
        } catch (RuntimeException e) { // The next period tries again.
            if (!scheduler.isShutdown()) {
                failures.increment();
                LOG.warn("tenants could not be measured: {}", e.toString());
            }
        }
    }

    private synchronized void readExpiries() {
        gauges.showExpiries(expiries.get(), clock);
    }

    private synchronized void read() {
        readExpiries();
        UsageMeter known = meter;
        if (known == null) {
            meter = meters.get();
            return;
        }
        gauges.show(known.read());
    }

    /** Stops measuring and removes the gauges. Waits up to ten seconds for a running measurement. */
    @Override
    public void close() {
        scheduler.shutdownNow();
        try {
            if (!scheduler.awaitTermination(CLOSE_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                LOG.warn("the measurement of tenants did not stop within {}", CLOSE_LIMIT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        gauges.clear();
    }
}
