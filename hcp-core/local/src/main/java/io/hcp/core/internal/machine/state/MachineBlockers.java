package io.hcp.core.internal.machine.state;

import static io.hcp.core.internal.plan.Blockers.when;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.plan.Blockers;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Finds the failed preconditions of a plan. Reports them all together, so that users need not discover them one by one.
 */
public record MachineBlockers(TenantControlPlane desired, ObservedMachineTenant observed) {
    /** The minimum space for a new etcd: two write-ahead log files of 64 MB each, and the database. */
    public static final long LEAST_USABLE_BYTES = 256L << 20;

    /**
     * Returns the failed preconditions of an apply. For a partly deleted tenant, reports only that the deletion must be
     * finished. The other checks are skipped then, because any file may already be gone.
     */
    public List<Obstacle> toApply() {
        return deleting()
                .map(List::of)
                .orElseGet(() -> Blockers.list(
                        Blockers.restoring(observed.record()),
                        Blockers.newerRules(observed.record()),
                        lostRecord(),
                        authorities().or(() -> keys(List.of())),
                        datastore()));
    }

    /**
     * Returns the failed preconditions of a restore. If the PKI directory is missing, the snapshot's CAs and keys
     * replace it. Otherwise the existing keys must be intact.
     */
    public List<Obstacle> toRestore(Collection<String> savedKeys) {
        return Blockers.list(
                deleting(),
                leftovers(),
                occupied(),
                Blockers.newerRules(observed.record()),
                keys(observed.pkiPresent() ? List.of() : savedKeys));
    }

    private String tenant() {
        return "tenant \"" + desired.name() + "\"";
    }

    private boolean isRecorded() {
        return observed.record().isPresent();
    }

    private Optional<Obstacle> deleting() {
        return Blockers.deleting(
                desired.name(),
                observed,
                "call delete(\"" + desired.name() + "\") again to finish the deletion, then apply");
    }

    /**
     * Blocks an apply if data exists but {@code tenant.yaml} is missing, unless the spec has the id of the tenant that
     * owns the data. This keeps a new tenant with the same name from getting that data.
     */
    private Optional<Obstacle> lostRecord() {
        if (isRecorded() || !observed.datastorePresent() || observed.isOwnedBy(desired)) {
            return Optional.empty();
        }
        return observed.store()
                .map(store -> store.foreign(desired.name()))
                .or(() -> Optional.of(new Obstacle(
                        ErrorKind.BLOCKED,
                        "the record of " + tenant() + " is missing, but its datastore exists",
                        "restore its tenant.yaml from a backup" + appliedAgain())));
    }

    private String appliedAgain() {
        return observed.certifiedId()
                .map(id -> ", or apply its last spec with tenantId " + id)
                .orElse("");
    }

    private Optional<Obstacle> occupied() {
        return observed.store()
                .filter(store -> !isRecorded() && observed.datastorePresent())
                .map(store -> store.occupied(desired.name()));
    }

    /**
     * Blocks a restore if certificates or data exist but {@code tenant.yaml} is missing. Without that file, there is no
     * way to check that they belong to the snapshot's tenant.
     */
    private Optional<Obstacle> leftovers() {
        boolean hasDedicatedData = observed.store().isEmpty() && observed.datastorePresent();
        return when(
                !isRecorded() && (observed.pkiPresent() || hasDedicatedData),
                ErrorKind.BLOCKED,
                "the record of " + tenant() + " is missing, but its certificates or data still exist",
                "restore the snapshot under another name, or first restore the file tenant.yaml from a backup"
                        + appliedAgain());
    }

    private Optional<Obstacle> authorities() {
        return when(
                !observed.pkiPresent() && observed.datastorePresent(),
                ErrorKind.PKI_DAMAGED,
                "the certificates of " + tenant() + " are missing, but its datastore exists",
                "restore its pki directory from a backup, or restore "
                        + (isRecorded() ? "the tenant from a snapshot" : "a snapshot under another name")
                        + " (snapshots include the certificates); a new CA would lock out all existing clients");
    }

    private Optional<Obstacle> keys(Collection<String> saved) {
        return Blockers.damagedKeys(
                desired.name(),
                observed.damagedKeys().stream()
                        .filter(key -> !saved.contains(key))
                        .toList(),
                "restore its pki directory from a backup, or restore a snapshot under another name (snapshots include the"
                        + " keys); the encrypted data cannot be read without them");
    }

    private Optional<Obstacle> datastore() {
        if (observed.datastorePresent()) {
            return Optional.empty();
        }
        if (observed.store().isPresent()) {
            return observed.store().filter(store -> observed.bootstrapped()).map(store -> store.lost(desired.name()));
        }
        return when(
                        observed.bootstrapped(),
                        ErrorKind.BLOCKED,
                        "the datastore of " + tenant() + " is missing, and with it all of the tenant's data",
                        "restore its etcd directory from a backup, or the tenant from a snapshot; delete the tenant only if you have"
                                + " neither (starting with an empty datastore would hide the loss)")
                .or(() -> when(
                        observed.usableBytes() < LEAST_USABLE_BYTES,
                        ErrorKind.DISK_FULL,
                        "the file system of %s has %d MiB free".formatted(tenant(), observed.usableBytes() >> 20),
                        "free at least " + (LEAST_USABLE_BYTES >> 20) + " MiB, or choose another data directory"));
    }
}
