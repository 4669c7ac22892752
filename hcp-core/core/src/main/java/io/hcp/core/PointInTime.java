package io.hcp.core;

import io.hcp.api.ControlPlane;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** Restores a tenant to a point in time, through a temporary snapshot that is deleted when the restore ends. */
final class PointInTime {
    private final HostedControlPlanes hcp;

    PointInTime(HostedControlPlanes hcp) {
        this.hcp = hcp;
    }

    ControlPlane restore(String name, Instant moment, Runnable confirm) {
        ControlPlane tenant = hcp.get(name)
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND, "tenant \"" + name + "\" does not exist", "restore it from a snapshot"));
        try {
            Path file = Files.createTempFile("hcp-past-", ".age");
            try {
                return restore(tenant, moment, confirm, file);
            } catch (IOException | RuntimeException e) {
                Files.deleteIfExists(file);
                throw e;
            }
        } catch (IOException e) {
            throw new HcpException(
                    ErrorKind.IO,
                    "cannot use a temporary file for the point-in-time snapshot: " + e,
                    "free space in the temporary directory",
                    e);
        }
    }

    /**
     * Writes a snapshot of the tenant as of {@code moment} to a temporary file, and starts restoring from that file.
     * The file is encrypted with a key that exists only in memory, so a file that a crash leaves behind is unreadable.
     */
    private ControlPlane restore(ControlPlane tenant, Instant moment, Runnable confirm, Path file) throws IOException {
        SnapshotKey key = SnapshotKey.generate();
        var _ = tenant.snapshot(moment, Files.newOutputStream(file), key.recipient());
        return TemporarySnapshot.restore(
                hcp,
                tenant.spec().name(),
                file,
                past -> SnapshotFile.of(past, key.identity()).confirmedBy(confirm));
    }
}
