package io.hcp.core.internal.cluster.snapshot;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.pki.KeyFiles;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.record.KeyProgress;
import io.hcp.core.internal.cluster.state.DataRecords;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.snapshot.SnapshotHead;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.form.Fingerprints;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compares a tenant's CAs and keys with those of the snapshot that is to be restored. */
record RestoredKeys(TenantReader reader, DataRecords records) {
    /** Throws if the restore would put withdrawn keys back into use, or leave the tenant with keys that do not match. */
    void requireCompatible(StoredTenant stored, SnapshotHead head) {
        requireNoOrphanedRecord(stored, head);
        requireGenerations(stored.secrets(), head);
        requireNoMixedKeys(stored.secrets(), new KeyFiles(head.secrets()));
    }

    /**
     * Returns the tenant's key files. A key that the tenant lists or has withdrawn is taken from the snapshot if its
     * Secret does not exist, unless the data record has another fingerprint for it.
     */
    SortedMap<String, Octets> ofTenant(TenantRecord record, SnapshotHead head) {
        TenantSecrets secrets = reader.cache().readSecrets();
        boolean listsAll = record.encryption()
                .keys()
                .containsAll(head.tenant().encryption().keys());
        if (!secrets.isRotated() && !record.encryption().isRotated() && !listsAll) {
            return secrets.files(record.encryption().storedKeys());
        }
        SortedMap<String, Octets> files = new TreeMap<>(head.secrets());
        KeyFiles inSnapshot = new KeyFiles(head.secrets());
        records.newest()
                .ifPresent(known -> known.fingerprints().forEach((key, expected) -> {
                    String file = TenantSecrets.encryptionFile(key);
                    if (inSnapshot.has(file)
                            && !Fingerprints.digest(inSnapshot.text(file)).equals(expected)) {
                        files.remove(file);
                    }
                }));
        files.putAll(secrets.files(secrets.encryptionKeys()));
        return files;
    }
    /**
     * Throws if the Secret with the rotated keys is lost and the snapshot was taken before the last rotation. Restoring
     * the keys from such a snapshot would put withdrawn keys back into use.
     */
    private void requireGenerations(TenantSecrets secrets, SnapshotHead head) {
        Optional<DataRecord> record = records.newest();
        if (!secrets.generations().isEmpty()) {
            DataRecords.requireKeys(record, secrets);
            return;
        }

        // Without a record, it is known only that the last rotation has begun.
        KeyProgress needed = record.map(known -> DataRecords.neededKeys(known, secrets))
                .orElse(new KeyProgress(secrets.lastRotation(), secrets.isRotated() ? 1 : 0));
        if (progress(head).lacksChangesOf(needed)) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "Secret %s is missing, and snapshot %s was taken before rotation %d changed the keys"
                            .formatted(secrets.names().generations(), head.id(), needed.rotation()),
                    "restore the Secret from a backup, or use a later snapshot. "
                            + (secrets.clusterAuthority().isPresent()
                                    ? DataRecords.howToAccept(secrets.names())
                                    : "Otherwise restore the snapshot under another name"));
        }
    }

    /** Throws if missing keys would come from another tenant. Rotated keys work only with the keys that they replace. */
    private void requireNoMixedKeys(TenantSecrets secrets, KeyFiles files) {
        boolean wasRotated = records.newest()
                .filter(record -> DataRecords.neededKeys(record, secrets).rotation() > 0)
                .isPresent();
        boolean lacksKeys = !secrets.hasAuthorities()
                || (wasRotated && secrets.generations().isEmpty());
        boolean hasRotatedKeys =
                !secrets.generations().isEmpty() || !files.generations().isEmpty();
        if (lacksKeys && hasRotatedKeys && files.areForeignTo(secrets)) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "tenant \"%s\" lacks Secrets with CAs or keys, and its other keys differ from the snapshot: they are damaged, or the snapshot is of an earlier tenant with the same id"
                            .formatted(secrets.names().tenant()),
                    "restore the Secrets from a backup; or delete any damaged one, and use a snapshot that was taken since the tenant was created");
        }
    }

    /** Throws if only the data record is left of the tenant, and it needs keys or a version that the snapshot lacks. */
    private static void requireNoOrphanedRecord(StoredTenant stored, SnapshotHead head) {
        if (stored.resource().isPresent()) {
            return;
        }
        TenantRecord tenant = head.tenant();
        DataRecords.requireNoOrphanedRecord(
                stored.secrets(),
                tenant.spec(),
                record -> progress(head).lacksChangesOf(record.keys())
                        || record.needsNewerThan(tenant.servedSpec().kubernetesVersion())
                        || !tenant.encryption()
                                .keys()
                                .containsAll(record.encryption().keys()));
    }

    private static KeyProgress progress(SnapshotHead head) {
        return KeyProgress.of(
                Optional.ofNullable(new KeyFiles(head.secrets()).generations().get(TenantSecrets.ROTATION)));
    }

    /** Returns whether Secrets of encryption keys are missing, and the snapshot has all of these keys. */
    boolean hasKeysToImport(ObservedClusterTenant observed, SnapshotHead head) {
        return !observed.damagedKeys().isEmpty()
                && observed.damagedKeys().stream()
                        .allMatch(key -> head.tenant().encryption().keys().contains(key)
                                && reader.cache()
                                        .get(Kind.SECRET, reader.names().encryptionKey(key))
                                        .isEmpty());
    }
}
