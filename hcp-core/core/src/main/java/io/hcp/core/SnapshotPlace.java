package io.hcp.core;

import io.hcp.api.ControlPlane;
import io.hcp.api.TenantSnapshot;
import io.hcp.core.internal.gateway.SnapshotShelf;
import io.hcp.core.internal.gateway.SnapshotShelf.Written;
import io.hcp.core.internal.snapshotstore.SnapshotName;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Snapshot storage: the common base of {@link SnapshotDirectory} and {@link SnapshotBucket}. */
abstract class SnapshotPlace {
    /** Throws with kind {@code NOT_FOUND} if it is known without a request that the snapshot is missing. */
    void requireStored(String name) {}

    final TenantSnapshot verify(String name, String identity) {
        return withFile(name, file -> SnapshotFile.of(file, identity).verify());
    }

    /** Runs work with the file of a snapshot, which may be a temporary copy. */
    abstract <T> T withFile(String name, Function<Path, T> work);

    abstract SnapshotSchedule schedule(HostedControlPlanes hcp, String recipient, Duration interval, int keep);

    /** Stores a snapshot. An interrupted write leaves nothing that looks like a complete snapshot. */
    abstract <T> SnapshotDirectory.Stored<T> store(SnapshotDirectory.Content<T> content, Function<T, String> naming);

    final Written keep(SnapshotShelf.Writer writer, SnapshotName.Purpose purpose) {
        SnapshotDirectory.Stored<TenantSnapshot> file = store(writer::write, taken -> SnapshotName.of(taken, purpose));
        return new Written(file.name(), file.about(), file.digest());
    }

    /**
     * Lists the complete snapshots of the tenant with this name, including those of deleted tenants that had the same
     * name.
     */
    abstract Stream<SnapshotName> named(String tenant);

    final List<String> oldestFirst(String tenant) {
        return named(tenant)
                .sorted(Comparator.comparing(SnapshotName::takenAt))
                .map(SnapshotName::name)
                .toList();
    }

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
     * snapshots of deleted tenants, snapshots that are dated in the future, and those of the tenant's copies.
     *
     * @param origin the origin of this tenant's snapshots; if it is unknown, the earliest one counts
     */
    final Optional<Instant> newest(String tenant, Optional<String> tenantId, Optional<Instant> origin, Instant now) {
        List<SnapshotName> all = replaceable(tenant, now)
                .filter(snapshot ->
                        snapshot.tenantId().isEmpty() || snapshot.tenantId().equals(tenantId))
                .toList();
        Optional<Instant> own = origin.or(() -> firstOrigin(all));
        return all.stream()
                .filter(snapshot ->
                        snapshot.origin().isEmpty() || snapshot.origin().equals(own))
                .map(SnapshotName::takenAt)
                .max(Comparator.naturalOrder());
    }

    private static Optional<Instant> firstOrigin(List<SnapshotName> snapshots) {
        return snapshots.stream()
                .flatMap(snapshot -> snapshot.origin().stream())
                .min(Comparator.naturalOrder());
    }

    /** Separates the snapshots of a tenant from those of its copies. One without an origin counts as the original's. */
    private static Stream<List<SnapshotName>> byOrigin(List<SnapshotName> snapshots) {
        Optional<Instant> first = firstOrigin(snapshots);
        return snapshots.stream()
                .collect(Collectors.groupingBy(snapshot ->
                        snapshot.origin().or(() -> first.filter(origin -> !origin.isAfter(snapshot.takenAt())))))
                .values()
                .stream();
    }

    /**
     * Returns the sorted paths of the snapshots to delete, so that only the {@code newest} most recent snapshots
     * remain. If several tenants have had this name, the snapshots of each tenant id are counted separately, and so are
     * those of a copy in another under cluster.
     */
    final List<Path> outdated(String tenant, int newest) {
        return replaceable(tenant, Instant.now())
                .collect(Collectors.groupingBy(SnapshotName::tenantId))
                .values()
                .stream()
                .flatMap(SnapshotPlace::byOrigin)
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
