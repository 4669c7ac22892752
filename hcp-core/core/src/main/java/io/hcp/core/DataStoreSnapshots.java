package io.hcp.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.snapshotstore.SnapshotName;
import io.hcp.core.internal.spec.SpecValidator;
import java.util.List;
import java.util.Optional;

/**
 * Takes, lists, verifies and restores the snapshots of whole datastores in one directory or bucket. Snapshots are
 * identified by their file name, which starts with {@code NAME.datastore-}. Immutable and thread-safe.
 *
 * <pre>{@code
 * DataStoreSnapshots snapshots = hcp.snapshots(SnapshotDirectory.at(Path.of("/backup"))).ofDataStores();
 * String name = snapshots.take("shared", key.recipient());
 * snapshots.restore("shared", name, key.identity());
 * }</pre>
 */
public final class DataStoreSnapshots {
    private final HostedControlPlanes hcp;
    private final SnapshotPlace storage;

    DataStoreSnapshots(HostedControlPlanes hcp, SnapshotPlace storage) {
        this.hcp = hcp;
        this.storage = storage;
    }

    /**
     * Takes a snapshot, and blocks until it is stored.
     *
     * @param recipient the age public key to encrypt for; see {@link SnapshotKey#recipient()}
     * @return the name of the snapshot
     * @throws HcpException with kind {@code NOT_FOUND} if the datastore does not exist, or as {@link SharedDataStore#snapshot} does
     */
    @CanIgnoreReturnValue
    public String take(String store, String recipient) {
        return new LibraryRequestHandler(hcp, Optional.of(storage))
                .snapshotDataStore(store, recipient)
                .file();
    }

    /** Returns the names of the snapshots of all datastores that have had this name, oldest first. */
    public List<String> list(String store) {
        SpecValidator.checkName(store);
        return storage.oldestFirst(SnapshotName.ofDataStore(store));
    }

    /**
     * Reads a whole snapshot and checks its integrity, without restoring it.
     *
     * @param identity the age private key; see {@link SnapshotKey#identity()}
     * @throws HcpException as {@link DataStoreFile#verify} does
     */
    @CanIgnoreReturnValue
    public DataStoreSnapshot verify(String snapshot, String identity) {
        storage.requireStored(snapshot);
        return storage.withFile(
                snapshot, file -> DataStoreFile.of(file, identity).verify());
    }

    /** Replaces all data of a managed etcd, like {@link SharedDataStores#restore(String, DataStoreFile)}. Blocking. */
    @CanIgnoreReturnValue
    public DataStoreSnapshot restore(String store, String snapshot, String identity) {
        storage.requireStored(snapshot);
        return storage.withFile(
                snapshot, file -> hcp.sharedDataStores().restore(store, DataStoreFile.of(file, identity)));
    }
}
