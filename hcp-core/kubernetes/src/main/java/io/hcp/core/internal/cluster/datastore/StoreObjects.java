package io.hcp.core.internal.cluster.datastore;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.gateway.Lease;
import java.util.Optional;

/** Reads DataStore objects, and updates them without overwriting concurrent changes. */
record StoreObjects(UnderCluster cluster) {
    /**
     * The suffix of a datastore's Lease name. Tenant names contain no dot, so the name cannot collide with a tenant's
     * Lease.
     */
    private static final String LEASE = ".datastore";

    Optional<DataStoreResource> find(String name) {
        return cluster.objects().get(Kind.DATA_STORE, name).map(DataStoreResource::new);
    }

    @CanIgnoreReturnValue
    ClusterObject replace(Lease lease, DataStoreResource changed) {
        return cluster.objects().replace(lease, changed.object());
    }

    /** The name of the Lease that guards changes of a datastore. */
    static String lease(String name) {
        return name + LEASE;
    }

    Lease acquire(String name) {
        try {
            return cluster.acquire(lease(name));
        } catch (HcpException e) {
            throw e.kind() != ErrorKind.LOCKED
                    ? e
                    : new HcpException(
                            ErrorKind.LOCKED,
                            "datastore \"" + name + "\" is being changed by another process",
                            "wait for that change, check the datastore's spec, and retry",
                            e);
        }
    }

    /** Throws if the DataStore is being deleted, because it then accepts no more finalizers. */
    static void requireStaying(DataStoreResource found) {
        if (found.object().isDeleting()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "datastore \"%s\" is being deleted, and will be removed as soon as no tenant uses it"
                            .formatted(found.object().name()),
                    "create a DataStore with another name, and use it for new tenants and for tenants restored from snapshots"
                            + (found.hasCluster()
                                    ? ". Its deletion also waits for tenants that only name it: cancel their moves, or delete them if they are new, until it is gone"
                                    : ""));
        }
    }
}
