package io.hcp.core.internal.maintain;

import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.Operation;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.gateway.SnapshotShelf.Written;
import java.time.Instant;
import java.util.Optional;

/** Executes the snapshots and restores that users request through custom resources. Thread-safe. */
public interface RequestHandler {
    /** Returns whether this process has snapshot storage. If not, requests that need it are left to other processes. */
    default boolean hasStorage() {
        return true;
    }

    /**
     * Takes a snapshot, and blocks until it is completely stored.
     *
     * @param recipient the public key to encrypt for, in the format of the age encryption tool
     * @throws HcpException as {@link io.hcp.api.ControlPlane#snapshot} does
     */
    Written snapshot(String tenant, String recipient);

    /** A stored snapshot of a whole datastore. */
    record WrittenStore(String file, DataStoreSnapshot snapshot, String digest) {}

    /** Like {@link #snapshot}, for a whole shared etcd. */
    WrittenStore snapshotDataStore(String store, String recipient);

    /**
     * Restores a managed etcd, and blocks until it serves. The other parameters are those of a tenant's restore.
     *
     * @param id is stored together with the end of the restore
     */
    void restoreDataStore(
            String store, String file, String identity, Optional<String> digest, String id, Runnable confirm);

    /**
     * Deletes a snapshot, if it exists.
     *
     * @param file the snapshot's name in the storage
     */
    void delete(String file);

    /**
     * Starts restoring a tenant from a snapshot.
     *
     * @param file the snapshot's name in the storage
     * @param identity the private key that decrypts the snapshot, in the format of the age encryption tool
     * @param digest the expected digest of the file; empty if the library version that took the snapshot stored no
     *     digests
     * @param confirm called under the tenant's lease, before the tenant is changed; throws to abort the restore
     * @throws HcpException as {@link io.hcp.core.HostedControlPlanes#restore} does
     */
    Operation restore(String tenant, String file, String identity, Optional<String> digest, Runnable confirm);

    /**
     * Starts restoring a tenant to a point in time. Blocks until the data of that time has been read.
     *
     * @param confirm called under the tenant's lease, before the tenant is changed; throws to abort the restore
     * @throws HcpException as {@link io.hcp.core.HostedControlPlanes#restore} does
     */
    Operation restore(String tenant, Instant moment, Runnable confirm);

    /**
     * Called after a tenant was deleted.
     *
     * @return a blocking task that notes the deletion in the snapshot storage; empty if nothing needs to be noted
     */
    default Optional<Runnable> afterDeletion(String tenant) {
        return Optional.empty();
    }
}
