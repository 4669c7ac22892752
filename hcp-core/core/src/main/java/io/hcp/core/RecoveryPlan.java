package io.hcp.core;

import io.hcp.core.RecoveredTenant.Outcome;
import io.hcp.core.internal.snapshotstore.BucketReceipt;
import io.hcp.core.internal.snapshotstore.DeletionRecord;
import io.hcp.core.internal.snapshotstore.SnapshotName;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the snapshot to restore for each tenant from a bucket listing. Does no I/O. */
final class RecoveryPlan {
    /** A copy that has outlived the original by this time is not a drill: the tenant has moved. */
    private static final Duration MOVED = Duration.ofDays(7);

    private RecoveryPlan() {}

    static List<RecoveredTenant> of(List<String> objects, SortedSet<String> chosen, Instant before, Instant now) {
        SortedMap<String, List<SnapshotName>> snapshots = SnapshotBucket.receipts(objects)
                .map(BucketReceipt::snapshot)
                .filter(snapshot ->
                        !snapshot.isOfDataStore() && snapshot.takenAt().isBefore(before))
                .collect(Collectors.groupingBy(SnapshotName::tenant, TreeMap::new, Collectors.toList()));
        Map<String, Instant> deleted = objects.stream()
                .flatMap(object -> DeletionRecord.parse(object).stream())
                .filter(deletion -> deletion.at().isBefore(before))
                .collect(Collectors.toMap(
                        DeletionRecord::tenant, DeletionRecord::at, BinaryOperator.maxBy(Comparator.naturalOrder())));
        List<RecoveredTenant> plan = new ArrayList<>();
        for (String tenant : chosen.isEmpty() ? snapshots.keySet() : chosen) {
            List<SnapshotName> all = snapshots.getOrDefault(tenant, List.of());
            if (all.isEmpty()) {
                plan.add(new RecoveredTenant(
                        tenant,
                        Outcome.FAILED,
                        "",
                        "the bucket has no snapshot of this tenant. Remedy: choose from " + snapshots.keySet()));
                continue;
            }
            SnapshotName newest = newest(all, now);
            boolean gone =
                    newest.last() || !deleted.getOrDefault(tenant, Instant.MIN).isBefore(newest.takenAt());
            Optional<SnapshotName> ofOriginal = continuedElsewhere(all, newest, now);
            if (ofOriginal.isPresent() && chosen.isEmpty() && !gone) {
                plan.add(new RecoveredTenant(tenant, Outcome.FAILED, newest.name(), forked(newest, ofOriginal.get())));
                continue;
            }
            plan.add(
                    gone && chosen.isEmpty()
                            ? new RecoveredTenant(
                                    tenant,
                                    Outcome.DELETED,
                                    newest.name(),
                                    "the tenant was deleted; select it by name to restore it anyway")
                            : new RecoveredTenant(tenant, Outcome.PLANNED, newest.name(), remark(all, newest, now)));
        }
        return plan;
    }

    /** Returns the name of the snapshot that was taken of the same tenant before the named one. */
    static Optional<String> preceding(List<String> objects, String name) {
        SnapshotName later = SnapshotName.of(Path.of(name)).orElseThrow();
        return SnapshotBucket.receipts(objects)
                .map(BucketReceipt::snapshot)
                .filter(snapshot -> snapshot.tenant().equals(later.tenant())
                        && snapshot.tenantId().equals(later.tenantId())
                        && snapshot.name().compareTo(name) < 0)
                .map(SnapshotName::name)
                .max(Comparator.naturalOrder());
    }

    /**
     * Returns the newest snapshot. Snapshots that are dated in the future, because the writer's clock was wrong, are
     * considered only if there are no other snapshots.
     */
    private static SnapshotName newest(List<SnapshotName> all, Instant now) {
        return Collections.max(
                all,
                Comparator.<SnapshotName, Boolean>comparing(snapshot -> !snapshot.isInFuture(now))
                        .thenComparing(SnapshotName::takenAt));
    }

    /**
     * Returns the newest snapshot of the original tenant, if {@code newest} is of a copy that was restored while the
     * original kept running, as in a recovery drill.
     */
    private static Optional<SnapshotName> continuedElsewhere(List<SnapshotName> all, SnapshotName newest, Instant now) {
        return newest.origin()
                .flatMap(restored -> ofOtherClusters(all, newest)
                        .filter(other -> other.origin().orElseThrow().isBefore(restored)
                                && other.takenAt().isAfter(restored)
                                && !other.isInFuture(now))
                        .max(Comparator.comparing(SnapshotName::takenAt)))
                .filter(other -> !other.last() && other.takenAt().plus(MOVED).isAfter(newest.takenAt()));
    }

    private static Stream<SnapshotName> ofOtherClusters(List<SnapshotName> all, SnapshotName newest) {
        return all.stream()
                .filter(other -> other.tenantId().equals(newest.tenantId())
                        && other.origin().isPresent()
                        && !other.origin().equals(newest.origin()));
    }

    private static String forked(SnapshotName newest, SnapshotName ofOriginal) {
        return ("the newest snapshot is of a copy that was restored at %s, but the original tenant took another one at %s. Remedy: select the"
                        + " tenant by name, which restores the copy; for the original, also recover from before %s")
                .formatted(
                        newest.origin().orElseThrow(),
                        ofOriginal.takenAt(),
                        ofOriginal.takenAt().plusSeconds(1));
    }

    private static String remark(List<SnapshotName> all, SnapshotName newest, Instant now) {
        return newest.origin()
                .filter(origin -> ofOtherClusters(all, newest)
                        .anyMatch(other -> other.origin().orElseThrow().isBefore(origin)))
                .map(origin -> "this snapshot is of a copy of the tenant that was restored at " + origin)
                .orElseGet(() -> predecessor(all, newest, now));
    }

    private static String predecessor(List<SnapshotName> all, SnapshotName newest, Instant now) {
        List<SnapshotName> others = all.stream()
                .filter(snapshot -> !snapshot.tenantId().equals(newest.tenantId()))
                .toList();
        return others.isEmpty()
                ? ""
                : "another tenant had this name until " + newest(others, now).takenAt();
    }
}
