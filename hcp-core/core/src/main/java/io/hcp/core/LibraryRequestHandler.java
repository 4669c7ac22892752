package io.hcp.core;

import io.hcp.api.ControlPlane;
import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.Operation;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.gateway.SnapshotShelf.Written;
import io.hcp.core.internal.maintain.RequestHandler;
import io.hcp.core.internal.snapshotstore.SnapshotName;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * Executes the snapshots and restores that users request through custom resources such as TenantSnapshot. It does so by
 * calling the library's public API.
 *
 * @param storage the directory or bucket that stores snapshots; empty if this process has no snapshot storage
 */
record LibraryRequestHandler(HostedControlPlanes hcp, Optional<SnapshotPlace> storage) implements RequestHandler {
    @Override
    public boolean hasStorage() {
        return storage.isPresent();
    }

    private SnapshotPlace snapshots() {
        return storage.orElseThrow(() -> new HcpException(
                ErrorKind.UNSUPPORTED,
                "no snapshot storage is configured",
                "call maintain(...) with a directory or a bucket"));
    }

    @Override
    public Written snapshot(String tenant, String recipient) {
        ControlPlane found = hcp.get(tenant)
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND, "tenant \"" + tenant + "\" does not exist", "specify an existing tenant"));
        return snapshots().write(found, recipient);
    }

    @Override
    public WrittenStore snapshotDataStore(String store, String recipient) {
        SharedDataStore found = hcp.sharedDataStores()
                .get(store)
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND,
                        "datastore \"" + store + "\" does not exist",
                        "specify an existing datastore"));
        SnapshotDirectory.Stored<DataStoreSnapshot> file =
                snapshots().store(target -> found.snapshot(target, recipient), SnapshotName::of);
        return new WrittenStore(file.name(), file.about(), file.digest());
    }

    @Override
    public void restoreDataStore(
            String store, String file, String identity, Optional<String> digest, String id, Runnable confirm) {
        var _ = snapshots()
                .withFile(
                        file,
                        path -> hcp.sharedDataStores()
                                .restore(
                                        store,
                                        open(path, identity, digest, confirm).source(),
                                        id));
    }

    private static SnapshotFile open(Path file, String identity, Optional<String> digest, Runnable confirm) {
        SnapshotFile snapshot = SnapshotFile.of(file, identity).confirmedBy(confirm);
        return digest.map(snapshot::withDigest).orElse(snapshot);
    }

    @Override
    public void delete(String file) {
        snapshots().delete(file);
    }

    @Override
    public Operation restore(String tenant, String file, String identity, Optional<String> digest, Runnable confirm) {
        return snapshots()
                .restore(hcp, tenant, file, path -> open(path, identity, digest, confirm))
                .operation()
                .orElseThrow();
    }

    @Override
    public Operation restore(String tenant, Instant moment, Runnable confirm) {
        return new PointInTime(hcp).restore(tenant, moment, confirm).operation().orElseThrow();
    }

    @Override
    public Optional<Runnable> afterDeletion(String tenant) {
        return storage.flatMap(snapshots -> snapshots.afterDeletion(tenant));
    }
}
