package io.hcp.core.internal.engine;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DataStore;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.core.internal.snapshot.SnapshotSource;
import java.util.List;
import java.util.Optional;

/** Manages the shared datastores of a backend. Thread-safe. */
public interface DataStoreBackend {
    /**
     * Connects to a datastore and, if tenants can use it, stores its spec.
     *
     * @throws InvalidSpecException if the spec is invalid, or would switch existing tenants to a server that does not
     *     have their data
     * @throws HcpException if a precondition fails; the kind is that of the first failed precondition
     */
    SharedDataStore apply(DataStore desired);

    /**
     * Returns what {@link #apply} would do. Changes nothing.
     *
     * @throws InvalidSpecException as {@link #apply} does
     */
    DataStorePlan plan(DataStore desired);

    /** Returns handles for all datastores, sorted by name. */
    List<SharedDataStore> all();

    /** Returns a handle for the datastore, or empty if no spec of this name is stored. */
    Optional<SharedDataStore> find(String name);

    /**
     * Deletes the spec of a datastore that no tenant uses.
     *
     * @throws HcpException with kind {@code NOT_FOUND} if there is no such datastore, {@code BLOCKED} if tenants use it
     */
    void delete(String name);

    /**
     * Replaces all data of a managed etcd with that of a snapshot, and returns the snapshot's metadata.
     *
     * @param id identifies this restore in the datastore's records; has no comma
     */
    @CanIgnoreReturnValue
    DataStoreSnapshot restore(String name, SnapshotSource snapshot, String id);
}
