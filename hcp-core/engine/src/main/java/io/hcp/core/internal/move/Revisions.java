package io.hcp.core.internal.move;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.snapshot.TenantKeys;
import java.util.List;
import java.util.Optional;

/**
 * Raises the revision of a move's target to that of its source. Otherwise a client's old {@code resourceVersion} could
 * match an object that has changed since, and watches would miss events.
 */
public final class Revisions {
    /** A running etcd can be raised only by one write for each revision. This many take a few minutes. */
    private static final long MOST_WRITES = 100_000;

    private Revisions() {}

    /** Returns a blocker if a shared etcd at revision {@code target} is too far behind the source. */
    public static Optional<Obstacle> gap(long source, long target) {
        return Blockers.when(
                source - target > MOST_WRITES,
                ErrorKind.BLOCKED,
                "the shared etcd is at revision %d, but clients of the tenant may have seen revision %d: resource versions would go backwards"
                        .formatted(target, source),
                "move the tenant to PostgreSQL, to a dedicated etcd, or to a shared etcd with a higher revision");
    }

    /** Makes the target's next write get a revision above {@code seen}. */
    public static void raise(TenantKeys target, long seen) {
        target.raise().accept(seen);
        long revision = target.revision();
        Blockers.requireNone(Blockers.list(gap(seen, revision)));
        // No Kubernetes object has the prefix itself as its key.
        Octets filler = Octets.utf8(target.space().prefix());
        while (revision < seen) {
            revision = target.keys().put(List.of(new KeyValue(filler, Octets.of(), 0)));
            if (revision % 1_000 == 0) {
                StepActivity.show("raising the revision: " + revision + " of " + seen);
            }
        }
        var _ = target.keys().delete(KeyRange.only(filler));
    }
}
