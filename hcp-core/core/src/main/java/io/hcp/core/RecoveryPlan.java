package io.hcp.core;

import io.hcp.core.RecoveredTenant.Outcome;
import io.hcp.core.internal.snapshotstore.BucketReceipt;
import io.hcp.core.internal.snapshotstore.DeletionRecord;
import io.hcp.core.internal.snapshotstore.SnapshotName;
import java.nio.file.Path;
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

/** Chooses the snapshot to restore for each tenant from a bucket listing. Does no I/O. */
final class RecoveryPlan {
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
            plan.add(
                    gone && chosen.isEmpty()
                            ? new RecoveredTenant(
                                    tenant,
                                    Outcome.DELETED,
                                    newest.name(),
                                    "the tenant was deleted; select it by name to restore it anyway")
                            : new RecoveredTenant(
                                    tenant, Outcome.PLANNED, newest.name(), predecessor(all, newest, now)));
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

    private static String predecessor(List<SnapshotName> all, SnapshotName newest, Instant now) {
        List<SnapshotName> others = all.stream()
                .filter(snapshot -> !snapshot.tenantId().equals(newest.tenantId()))
                .toList();
        return others.isEmpty()
                ? ""
                : "another tenant had this name until " + newest(others, now).takenAt();
    }
}
