package io.hcp.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.ControlPlane;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.spec.SpecValidator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Takes, lists, verifies and restores the snapshots in one directory or bucket. Snapshots are identified by their file
 * name. Immutable and thread-safe.
 *
 * <pre>{@code
 * Snapshots snapshots = hcp.snapshots(SnapshotDirectory.at(Path.of("/backup")));
 * String name = snapshots.take("acme", key.recipient());
 * snapshots.restore("acme", name, key.identity()).awaitReady(Duration.ofMinutes(10));
 * }</pre>
 */
public final class Snapshots {
    private final HostedControlPlanes hcp;
    private final SnapshotPlace storage;

    Snapshots(HostedControlPlanes hcp, SnapshotPlace storage) {
        this.hcp = hcp;
        this.storage = storage;
    }

    /**
     * Takes a snapshot, and blocks until it is stored.
     *
     * @param recipient the age public key to encrypt for; see {@link SnapshotKey#recipient()}
     * @return the name of the snapshot
     * @throws HcpException as {@link ControlPlane#snapshot(java.io.OutputStream, String)} does
     */
    @CanIgnoreReturnValue
    public String take(String tenant, String recipient) {
        return new LibraryRequestHandler(hcp, Optional.of(storage))
                .snapshot(tenant, recipient)
                .file();
    }

    /** Returns the names of the snapshots of all tenants that have had this name, oldest first. */
    public List<String> list(String tenant) {
        SpecValidator.checkName(tenant);
        return storage.oldestFirst(tenant);
    }

    /**
     * Reads a whole snapshot and checks its integrity, without restoring it.
     *
     * @param identity the age private key; see {@link SnapshotKey#identity()}
     * @throws HcpException as {@link SnapshotFile#verify} does
     */
    @CanIgnoreReturnValue
    public TenantSnapshot verify(String snapshot, String identity) {
        storage.requireStored(snapshot);
        return storage.verify(snapshot, identity);
    }

    /**
     * Starts restoring a tenant, like {@link HostedControlPlanes#restore(String, SnapshotFile)}.
     *
     * <p>If the tenant does not exist, it is created with the spec and CAs from the snapshot. If {@code tenant} differs
     * from the name in the snapshot, the new tenant is a copy with its own id.
     *
     * <p>Clients never see {@code resourceVersion} go backwards; their watches end and they relist. No other call
     * starts the tenant until all data is restored. Repeat the call to resume an interrupted restore.
     */
    public ControlPlane restore(String tenant, String snapshot, String identity) {
        storage.requireStored(snapshot);
        return storage.restore(hcp, tenant, snapshot, file -> SnapshotFile.of(file, identity));
    }

    /** Returns the snapshots of whole datastores in the same directory or bucket. */
    public DataStoreSnapshots ofDataStores() {
        return new DataStoreSnapshots(hcp, storage);
    }

    /** Deletes a snapshot permanently. Does nothing if it is gone. */
    public void delete(String snapshot) {
        storage.delete(snapshot);
    }

    /**
     * Takes snapshots of all tenants periodically, until the result is closed.
     *
     * @param keep how many snapshots of each tenant to keep
     */
    public SnapshotSchedule schedule(String recipient, Duration interval, int keep) {
        return storage.schedule(hcp, recipient, interval, keep);
    }
}
