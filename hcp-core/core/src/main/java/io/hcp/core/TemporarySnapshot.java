package io.hcp.core;

import io.hcp.api.ControlPlane;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Function;

/** Restores a tenant from a temporary file, and deletes the file afterwards. */
final class TemporarySnapshot {
    /** The age at which a temporary file counts as abandoned and is deleted. No restore takes this long. */
    private static final Duration ABANDONED = Duration.ofDays(1);

    private TemporarySnapshot() {}

    /** Starts the restore, and deletes the file when the restore succeeds or fails. */
    static ControlPlane restore(
            HostedControlPlanes hcp, String tenant, Path file, Function<Path, SnapshotFile> opening) {
        try {
            ControlPlane restored = hcp.restore(tenant, opening.apply(file));
            var _ = restored.operation()
                    .orElseThrow()
                    .completion()
                    .whenComplete((done, failure) -> file.toFile().delete());
            return restored;
        } catch (RuntimeException e) {
            var _ = file.toFile().delete();
            throw e;
        }
    }

    /**
     * Deletes the files in a directory that are more than a day old. Such files remain if a process is killed during a
     * restore.
     */
    static void deleteAbandoned(Path directory) {
        long before = Instant.now().minus(ABANDONED).toEpochMilli();
        for (File file : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
            var _ = file.lastModified() < before && file.delete();
        }
    }
}
