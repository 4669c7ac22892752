package io.hcp.api.monitoring;

/** Follows the state of all tenants and datastores, until it is closed. Thread-safe. */
public interface FleetMonitor extends AutoCloseable {
    /**
     * Returns the latest known state. The Kubernetes backend answers from its watches, without a request, so the state
     * is incomplete for the first seconds, and does not change while the under cluster is unreachable.
     */
    FleetState state();

    @Override
    void close();
}
