package io.hcp.core.internal.gateway;

import io.hcp.api.error.HcpException;
import io.hcp.core.internal.usage.NodeSample;
import java.util.List;
import java.util.Optional;

/** A machine on which the control plane components of tenants run as local processes. */
public interface Machine extends AutoCloseable {
    /** The node name that stands for this machine in usage reports. */
    String NODE = "localhost";

    /** Returns the name to use for this machine in messages. */
    String name();

    /** Returns the sorted names of all tenants that have files on this machine. */
    List<String> tenants();

    /**
     * Acquires a tenant's lease, the lock for changing that tenant, without waiting. The tenant need not exist. Closing
     * the lease releases it.
     *
     * @throws HcpException with kind {@code LOCKED}, naming the holder, if the lease is taken
     */
    Lease acquire(String tenant);

    /** Returns a description of the lease holder, or empty if the tenant's lease is free. */
    Optional<String> holder(String tenant);

    /** Returns the machine's port allocator. */
    PortSpace ports();

    /** Returns whether components can read the file at this absolute path. */
    boolean isReadable(String file);

    /** Returns the datastores that this machine's tenants share. */
    DataStores dataStores();

    /** Returns the provider of component binaries. */
    Programs programs();

    /** Returns the machine's capacity and the total usage of all its processes, as a node named {@link #NODE}. */
    NodeSample load();

    /**
     * Returns the interfaces to a tenant's files, processes and API. The tenant need not exist. The same name always
     * yields the same instance.
     */
    TenantGateways tenant(String name);

    /**
     * Releases all resources. Tenants keep running, unless the machine is configured to stop them when it is closed.
     */
    @Override
    void close();
}
