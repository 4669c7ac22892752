package io.hcp.core;

import io.hcp.api.ControlPlane;
import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.gateway.SnapshotShelf.Written;
import io.hcp.core.internal.maintain.RequestHandler;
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
    public void delete(String file) {
        snapshots().delete(file);
    }

    @Override
    public Operation restore(String tenant, String file, String identity, Optional<String> digest, Runnable confirm) {
        return snapshots()
                .restore(hcp, tenant, file, path -> {
                    SnapshotFile snapshot = SnapshotFile.of(path, identity).confirmedBy(confirm);
                    return digest.map(snapshot::withDigest).orElse(snapshot);
                })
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
