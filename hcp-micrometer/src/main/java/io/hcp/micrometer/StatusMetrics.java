package io.hcp.micrometer;

import io.hcp.api.monitoring.FleetMonitor;
import io.hcp.api.monitoring.FleetState;
import io.hcp.api.monitoring.ReconcileCounts;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Monitoring;
import io.hcp.core.internal.threads.DaemonThreads;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the state of all tenants and datastores to a {@link MeterRegistry}: phases, conditions, ready pods and
 * snapshots. Also publishes the counts of this process's reconciles. Thread-safe.
 *
 * <pre>{@code
 * StatusMetrics metrics = StatusMetrics.bind(hcp, registry);
 * // At shutdown:
 * metrics.close();
 * }</pre>
 *
 * <p>The gauges are updated every five seconds, on the Kubernetes backend from watches. {@code
 * docs/reference/metrics.md} lists them. {@link TenantMetrics} has the usage of tenants.
 */
public final class StatusMetrics implements AutoCloseable {
    private static final long PERIOD_SECONDS = 5;
    private static final Logger LOG = LoggerFactory.getLogger(StatusMetrics.class);

    private final FleetMonitor monitor;
    private final Supplier<ReconcileCounts> reconciles;
    private final MeterRegistry registry;
    private final StatusGauges gauges;
    private final List<Meter> counts;
    private final ScheduledExecutorService scheduler =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("hcp-status-"));
    private boolean closed;

    StatusMetrics(
            FleetMonitor monitor, Supplier<ReconcileCounts> reconciles, InstantSource clock, MeterRegistry registry) {
        this.monitor = monitor;
        this.reconciles = reconciles;
        this.registry = registry;
        this.gauges = new StatusGauges(registry, clock);
        this.counts = List.of(
                Gauge.builder(
                                "hcp.reconcile.queue.depth",
                                () -> reconciles.get().queued())
                        .description("Tenants whose reconcile is due, but has not started")
                        .register(registry),
                Gauge.builder("hcp.reconcile.running", () -> reconciles.get().running())
                        .description("Reconciles that are running")
                        .register(registry),
                counter("hcp.reconciles", "Reconciles that have ended", ReconcileCounts::total),
                counter("hcp.reconcile.errors", "Reconciles that have failed", ReconcileCounts::errors));
    }

    /** A counter refers to its source weakly, so the source is a field. */
    private Meter counter(String name, String description, ToDoubleFunction<ReconcileCounts> value) {
        return FunctionCounter.builder(name, reconciles, source -> value.applyAsDouble(source.get()))
                .description(description)
                .register(registry);
    }

    /** Starts publishing. Close the result to remove the meters; that closes neither {@code hcp} nor {@code registry}. */
    public static StatusMetrics bind(HostedControlPlanes hcp, MeterRegistry registry) {
        Monitoring monitoring = hcp.monitoring();
        StatusMetrics metrics =
                new StatusMetrics(monitoring.follow(), monitoring::reconciles, Clock.systemUTC(), registry);
        var _ = metrics.scheduler.scheduleWithFixedDelay(metrics::update, 0, PERIOD_SECONDS, TimeUnit.SECONDS);
        return metrics;
    }

    synchronized void update() {
        try {
            if (!closed) {
                gauges.show(monitor.state());
            }
        } catch (RuntimeException e) { // The next period tries again.
            LOG.warn("the state of the tenants could not be read: {}", e.toString());
        }
    }

    /** Stops the watches, and removes the meters. */
    @Override
    public synchronized void close() {
        closed = true;
        scheduler.shutdownNow();
        monitor.close();
        gauges.show(new FleetState(List.of(), List.of()));
        counts.forEach(registry::remove);
    }
}
