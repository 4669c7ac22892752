package io.hcp.core.internal.plan;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.snapshot.SnapshotHead;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The precondition checks that all backends share. A failed precondition is an {@link Obstacle}, also called a blocker,
 * and keeps a plan from being executed.
 */
public final class Blockers {
    private Blockers() {}

    /**
     * Throws if the list of failed preconditions is not empty.
     *
     * @throws HcpException that lists all failed preconditions and has the kind of the first
     */
    public static void requireNone(List<Obstacle> blockers) {
        if (blockers.size() == 1) {
            throw blockers.get(0).asException();
        }
        if (!blockers.isEmpty()) {
            throw new HcpException(
                    blockers.get(0).kind(),
                    blockers.stream().map(Obstacle::problem).collect(Collectors.joining("; ")),
                    blockers.stream().map(Obstacle::remedy).distinct().collect(Collectors.joining("; ")));
        }
    }

    /** Collects the non-empty arguments into a list. */
    @SafeVarargs
    public static List<Obstacle> list(Optional<Obstacle>... possible) {
        List<Obstacle> found = new ArrayList<>();
        for (Optional<Obstacle> blocker : possible) {
            blocker.ifPresent(found::add);
        }
        return found;
    }

    /** Returns an {@link Obstacle} with these details if {@code given} is true, and otherwise empty. */
    public static Optional<Obstacle> when(boolean given, ErrorKind kind, String problem, String remedy) {
        return given ? Optional.of(new Obstacle(kind, problem, remedy)) : Optional.empty();
    }

    /**
     * Returns a failed precondition if the tenant is being deleted.
     *
     * @param remedy how to finish the deletion
     */
    public static Optional<Obstacle> deleting(String tenant, ObservedTenant observed, String remedy) {
        return when(observed.isDeleting(), ErrorKind.DELETING, "tenant \"" + tenant + "\" is being deleted", remedy);
    }

    /**
     * Returns a failed precondition if a restore from a snapshot is unfinished. The datastore is then incomplete, and
     * an API server would treat the missing objects as deleted. Only another restore or a deletion may proceed.
     */
    public static Optional<Obstacle> restoring(Optional<TenantRecord> record) {
        return record.flatMap(known -> known.restoring()
                .map(snapshot -> new Obstacle(
                        ErrorKind.BLOCKED,
                        "tenant \"%s\" is being restored from snapshot %s"
                                .formatted(known.spec().name(), snapshot),
                        SnapshotHead.FINISH_RESTORE)));
    }

    /**
     * Returns a failed precondition if a newer version of this library has configured the tenant's components with
     * rules that this version does not know. Reconciling the tenant would undo those changes. A tenant's components
     * must change only with its spec, not with the library version.
     */
    public static Optional<Obstacle> newerRules(Optional<TenantRecord> record) {
        return record.filter(tenant -> tenant.renderRevision() > Blueprint.RENDER_REVISION)
                .map(
                        tenant -> new Obstacle(
                                ErrorKind.BLOCKED,
                                "tenant \"%s\" uses render revision %d, but this library supports only revisions up to %d"
                                        .formatted(
                                                tenant.spec().name(),
                                                tenant.renderRevision(),
                                                Blueprint.RENDER_REVISION),
                                "use the library version that last changed the tenant, or a later one; this version can still take snapshots of it"));
    }

    /**
     * Returns a failed precondition if encryption keys are missing or damaged, which makes the encrypted objects
     * unreadable.
     *
     * @param keys the names of the missing or damaged keys
     * @param remedy where to recover the keys from
     */
    public static Optional<Obstacle> damagedKeys(String tenant, Collection<String> keys, String remedy) {
        return when(
                !keys.isEmpty(),
                ErrorKind.PKI_DAMAGED,
                "encryption keys of tenant \"%s\" are missing or damaged: %s"
                        .formatted(tenant, String.join(", ", keys)),
                remedy);
    }
}
