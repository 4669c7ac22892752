package io.hcp.core;

import io.hcp.api.ControlPlane;
import io.hcp.core.internal.gateway.SnapshotShelf;
import io.hcp.core.internal.gateway.SnapshotShelf.Written;
import io.hcp.core.internal.snapshotstore.SnapshotName;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Snapshot storage: the common base of {@link SnapshotDirectory} and {@link SnapshotBucket}. */
abstract class SnapshotPlace {
    /**
     * Stores a snapshot. An interrupted write leaves nothing that looks like a complete snapshot.
     *
     *
     */
    abstract Written keep(SnapshotShelf.Writer writer, SnapshotName.Purpose purpose);

    /**
     * Lists the complete snapshots of the tenant with this name, including those of deleted tenants that had the same
     * name.
     */
    abstract Stream<SnapshotName> named(String tenant);

    /** Deletes a snapshot; does nothing if there is none. */
    abstract void delete(String name);

    /** Deletes all but the newest snapshots of a tenant. */
    abstract void prune(String tenant, int newest);

    /** Starts restoring a tenant from a snapshot in this storage. */
    abstract ControlPlane restore(
            HostedControlPlanes hcp, String tenant, String name, Function<Path, SnapshotFile> opening);

    /**
     * Returns a task that writes a marker for a deleted tenant to this storage, so that a disaster recovery skips the
     * tenant. The task blocks. Returns empty if this storage has no such markers.
     */
    Optional<Runnable> afterDeletion(String tenant) {
        return Optional.empty();
    }

    /**
     * Finishes uploads that failed or were interrupted earlier, even in an earlier process. Does nothing by default.
     */
    void catchUp() {}

    final Written write(ControlPlane tenant, String recipient) {
        return keep(target -> tenant.snapshot(target, recipient), SnapshotName.Purpose.REGULAR);
    }

    /**
     * Stores the final snapshot of a tenant that is being deleted. Pruning of old snapshots never deletes a final
     * snapshot, even if a later tenant has the same name.
     */
    final Written keepLast(SnapshotShelf.Writer writer) {
        return keep(writer, SnapshotName.Purpose.LAST);
    }

    /**
     * Returns when the newest snapshot of the tenant with this name and id was taken, to the second. Ignores the final
     * snapshots of deleted tenants, and snapshots that are dated in the future.
     */
    final Optional<Instant> newest(String tenant, Optional<String> tenantId, Instant now) {
        return replaceable(tenant, now)
                .filter(snapshot ->
                        snapshot.tenantId().isEmpty() || snapshot.tenantId().equals(tenantId))
                .map(SnapshotName::takenAt)
                .max(Comparator.naturalOrder());
    }

    /**
     * Returns the sorted paths of the snapshots to delete, so that only the {@code newest} most recent snapshots
     * remain. If several tenants have had this name, the snapshots of each tenant id are counted separately.
     */
    final List<Path> outdated(String tenant, int newest) {
        return replaceable(tenant, Instant.now())
                .collect(Collectors.groupingBy(SnapshotName::tenantId))
                .values()
                .stream()
                .flatMap(all -> all.stream()
                        .sorted(Comparator.comparing(SnapshotName::takenAt).reversed())
                        .skip(Math.max(0, newest)))
                .map(SnapshotName::file)
                .sorted()
                .toList();
    }

    private Stream<SnapshotName> replaceable(String tenant, Instant now) {
        return named(tenant)
                .filter(snapshot -> snapshot.purpose() == SnapshotName.Purpose.REGULAR && !snapshot.isInFuture(now));
    }
}
