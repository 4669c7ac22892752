package io.hcp.core.internal.engine;

import io.hcp.api.Installation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.api.monitoring.FleetMonitor;
import io.hcp.api.monitoring.FleetState;
import io.hcp.api.monitoring.TenantState;
import io.hcp.api.spi.ControlPlaneBackend;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.Preemption;
import io.hcp.core.internal.maintain.MaintainedBackend;
import io.hcp.core.internal.spec.LabelSelector;
import io.hcp.core.internal.spec.rules.Rule;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.usage.FleetSample;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.slf4j.LoggerFactory;

/** The engine's interface to a backend: the public backend SPI plus internal features. Thread-safe. */
public interface EngineBackend extends ControlPlaneBackend {
    /** Returns a built-in backend as it is, and wraps a third-party backend in an adapter. */
    static EngineBackend of(ControlPlaneBackend backend) {
        return backend.feature(EngineBackend.class).orElseGet(() -> new ForeignBackend(backend));
    }

    /** Returns the time source for all timestamps, waits and timeouts of this backend. */
    Time time();

    /** Returns the random source for ids and for the jitter of delays. */
    RandomGenerator random();

    /** Returns this backend's validation rules for specs, in addition to the common ones. */
    default List<Rule> rules() {
        return List.of();
    }

    /** Returns the namespace of this backend's tenants; empty if the backend has no namespaces. */
    default Optional<String> namespace() {
        return Optional.empty();
    }

    default TenantDirectory directory() {
        return new PolledDirectory(this);
    }

    @Override
    Lease acquire(String tenant);

    /**
     * Returns whether the process that holds the tenant's lease may be running a background reconcile, which
     * {@link #preempt} can cancel.
     *
     * @return false if that process is known to run only operations that a caller has requested
     */
    default boolean isPreemptible(String tenant) {
        return false;
    }

    /**
     * Asks other processes to cancel their work on a tenant and release its lease. Does not wait for them.
     *
     * @param preemption names a tenant for which {@link #isPreemptible} is true
     * @return an action that withdraws the request; run it after acquiring the lease or giving up
     */
    default Runnable preempt(Preemption preemption) {
        throw new UnsupportedOperationException();
    }

    /**
     * Returns whether this process has to supervise a tenant's components after an operation. If so, the engine keeps
     * the tenant's lease until the tenant is deleted or the engine is closed. Otherwise the engine holds the lease only
     * during operations.
     */
    default boolean watchesOver() {
        return true;
    }

    /**
     * Returns the interface through which this backend's tenants are reconciled in the background, or empty if the
     * backend does not support that.
     */
    default Optional<MaintainedBackend> maintenance() {
        return Optional.empty();
    }

    /**
     * Returns the earliest certificate expiry of each tenant, by tenant name. Omits tenants for which it is unknown.
     *
     * @throws HcpException if the tenants cannot be listed
     */
    Map<String, Instant> certificateExpiries();

    /**
     * Samples the resource usage of all tenants and the capacity of the nodes.
     *
     * @param executor runs the reads in parallel
     * @return the values that could be read, and the reasons for the missing ones
     * @throws HcpException if the tenants cannot be listed
     */
    FleetSample sample(Executor executor);

    /** Starts following the state of all tenants. By default, each call of the monitor reads them. */
    default FleetMonitor monitor() {
        return new FleetMonitor() {
            @Override
            public FleetState state() {
                return new FleetState(
                        directory().summaries(LabelSelector.parse("")).stream()
                                .map(TenantState::of)
                                .toList(),
                        List.of());
            }

            @Override
            public void close() {}
        };
    }

    /** Opens the metrics of a component in a tenant's pod, in the text format of Prometheus. */
    default InputStream scrape(String pod, Component component) {
        throw new HcpException(
                ErrorKind.UNSUPPORTED, "this backend has no pods to scrape", "use the Kubernetes backend");
    }

    /** Returns the shared datastores of this backend. */
    DataStoreBackend dataStores();

    @Override
    EngineTenant tenant(String name);

    /**
     * Installs the objects that all tenants need, such as CRDs and RBAC.
     *
     * @param write false for a dry run
     * @return the changes that were or would be made
     * @throws HcpException with kind {@code UNSUPPORTED} if this backend needs no installation
     */
    default Installation install(boolean write) {
        throw new HcpException(
                ErrorKind.UNSUPPORTED,
                "the local backend has nothing to install",
                "remove the call: tenants can be applied without an installation");
    }

    /**
     * Releases the given tenant leases. Called right before {@link #close}. If releasing one lease fails, the others
     * are still released.
     */
    default void release(List<Lease> leases) {
        for (Lease lease : leases) {
            try {
                lease.close();
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(EngineBackend.class)
                        .warn("could not release the lease of tenant \"{}\"", lease.tenant(), e);
            }
        }
    }
}
