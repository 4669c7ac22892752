package io.hcp.core;

import io.hcp.api.model.Component;
import io.hcp.api.monitoring.FleetMonitor;
import io.hcp.api.monitoring.ReconcileCounts;
import io.hcp.core.internal.engine.Engine;
import java.io.InputStream;

/**
 * Provides what a monitoring system needs. Module {@code hcp-micrometer} turns it into metrics. Thread-safe.
 *
 * <pre>{@code
 * try (FleetMonitor monitor = hcp.monitoring().follow()) {
 *     monitor.state().tenants().stream().filter(tenant -> !tenant.ready()).forEach(System.out::println);
 * }
 * }</pre>
 */
public final class Monitoring {
    private final Engine engine;
    private final Maintenance maintenance;

    Monitoring(Engine engine, Maintenance maintenance) {
        this.engine = engine;
        this.maintenance = maintenance;
    }

    /** Starts following the state of all tenants. Only the Kubernetes backend also reports snapshots and datastores. */
    public FleetMonitor follow() {
        engine.requireOpen();
        return engine.backend().monitor();
    }

    /** Returns the counts of the reconciles that {@link HostedControlPlanes#maintain()} runs in this process. */
    public ReconcileCounts reconciles() {
        return maintenance.counts();
    }

    /**
     * Opens the metrics of a component in a tenant's pod, with the tenant's own credentials. Close the result. Reading
     * fails after 30 seconds.
     *
     * @return the text format of Prometheus, in UTF-8
     * @throws HcpException with kind {@code NOT_FOUND} if no tenant has such a pod and component, {@code IO} if the
     *     component does not answer, or {@code UNSUPPORTED} on other backends than Kubernetes
     */
    public InputStream scrape(String pod, Component component) {
        engine.requireOpen();
        return engine.backend().scrape(pod, component);
    }
}
