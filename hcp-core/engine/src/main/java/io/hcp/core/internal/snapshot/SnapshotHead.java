package io.hcp.core.internal.snapshot;

import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.core.internal.spec.TenantRecord;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The header of a snapshot, which is everything except the tenant's etcd data. Immutable and thread-safe;
 * {@code toString()} shows no secrets.
 *
 * @param id the snapshot's unique id
 * @param takenAt when the snapshot was started
 * @param revision the revision at which the etcd data was read
 * @param prefix the prefix of the etcd keys in the source datastore; the snapshot stores the keys without this prefix
 * @param tenant the tenant's stored spec and state
 * @param secrets the tenant's CAs, certificates and keys by file name, for example {@code pki/ca.key}
 */
public record SnapshotHead(
        String id,
        Instant takenAt,
        long revision,
        String prefix,
        TenantRecord tenant,
        SortedMap<String, Octets> secrets) {
    /** The advice that error messages give if a tenant's restore is unfinished. */
    public static final String FINISH_RESTORE =
            "finish the restore by calling restore again, with the same snapshot or another one";

    public SnapshotHead {
        secrets = Collections.unmodifiableSortedMap(new TreeMap<>(secrets));
    }

    /**
     * Checks that the header contains all of the tenant's encryption keys. Call this method before writing a snapshot,
     * because a snapshot without these keys could not be restored.
     *
     * @param place describes where the named key is stored, for the error message
     * @throws HcpException with kind {@code PKI_DAMAGED} if a key is missing
     */
    public SnapshotHead requireKeys(UnaryOperator<String> place) {
        for (String key : tenant.encryption().storedKeys()) {
            if (!secrets.containsKey(Restoration.ENCRYPTION + key + ".key")) {
                throw new HcpException(
                        ErrorKind.PKI_DAMAGED,
                        "cannot take a snapshot of tenant \"%s\": %s is missing or damaged"
                                .formatted(tenant.spec().name(), place.apply(key)),
                        "restore it from a backup");
            }
        }
        return this;
    }

    /** Returns a copy whose spec uses the given datastore. */
    SnapshotHead into(DataStoreProfile dataStore) {
        TenantRecord moved = tenant.withSpec(tenant.spec().withDataStore(dataStore));
        return new SnapshotHead(id, takenAt, revision, prefix, moved, secrets);
    }

    /** Returns the snapshot's metadata for the public API, given the number of etcd keys and their total size. */
    TenantSnapshot summary(long keys, long bytes) {
        return new TenantSnapshot(
                id,
                tenant.spec().name(),
                tenant.spec().tenantId().orElse(""),
                tenant.spec().kubernetesVersion(),
                takenAt,
                revision,
                keys,
                bytes);
    }

    /**
     * Checks that the tenant's data is complete, so that a snapshot can be taken.
     *
     * @throws HcpException with kind {@code BLOCKED} if the tenant is being created, restored or deleted
     */
    public static TenantRecord requireWhole(TenantRecord tenant) {
        String name = tenant.spec().name();
        if (tenant.deleting()) {
            throw incomplete(name, "deleted", finishDeletion(tenant));
        }
        if (tenant.restoring().isPresent()) {
            throw incomplete(name, "restored", FINISH_RESTORE);
        }
        if (!tenant.bootstrapped()) {
            throw incomplete(
                    name, "created", "call reconcile(\"" + name + "\"), wait for it to finish, then take the snapshot");
        }
        return tenant;
    }

    private static HcpException incomplete(String tenant, String change, String remedy) {
        return new HcpException(
                ErrorKind.BLOCKED,
                "cannot take a snapshot of tenant \"" + tenant + "\" while it is being " + change,
                remedy);
    }

    private static String finishDeletion(TenantRecord tenant) {
        return tenant.retainsData()
                ? "call delete(\"%s\") again to finish the deletion, then apply the tenant with tenantId %s to recover its data"
                        .formatted(
                                tenant.spec().name(), tenant.spec().tenantId().orElse("(none)"))
                : "use an earlier snapshot";
    }
}
