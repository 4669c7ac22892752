package io.hcp.core.internal.cluster.state;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.EncryptedResource;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.record.KeyProgress;
import io.hcp.core.internal.cluster.record.RunningVersion;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.pki.Authority;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Keeps a tenant's {@link DataRecord} up to date in its Secrets. */
public record DataRecords(TenantResourceClient resource, ObjectCache cache) {
    /** Returns the newest copy that this process has seen. Sends no request. */
    public Optional<DataRecord> newest() {
        return resource.dataRecord();
    }

    /** Stores what the tenant has come to need, and repairs outdated copies. Writes nothing if all are up to date. */
    public void update(Lease lease) {
        change(lease, UnaryOperator.identity());
        resource.storeCorrectedState(lease);
    }

    /**
     * Changes the record, and raises its counter. Call this before the same change is made to annotation
     * {@code hcp.io/record}, which would otherwise count as outdated. Does nothing until the tenant has served.
     */
    public void change(Lease lease, UnaryOperator<DataRecord> change) {
        ConflictRetry.run(
                () -> {
                    Optional<ClusterObject> changed = cache.caSecret()
                            .flatMap(ca -> Optional.of(annotate(ca, change)).filter(next -> !next.equals(ca)));
                    changed.ifPresent(ca -> cache.update(lease, ca));
                    return changed;
                },
                cache::readSecrets);
        cache.caSecret()
                .flatMap(DataRecord::on)
                .filter(record -> record.counter() > 1 && newest().equals(Optional.of(record)))
                .ifPresent(record -> new RecordSecret(cache).update(lease, record));
    }

    /** Returns the cluster CA's Secret with an up-to-date record, for a caller that updates this Secret anyway. */
    public ClusterObject annotate(ClusterObject caSecret) {
        return annotate(caSecret, UnaryOperator.identity());
    }

    private ClusterObject annotate(ClusterObject caSecret, UnaryOperator<DataRecord> change) {
        TenantSecrets secrets = cache.secrets();
        Optional<DataRecord> newest = newest();
        return resource.known()
                .flatMap(tenant -> newest.or(() -> first(tenant, caSecret, secrets))
                        .flatMap(known -> following(known, tenant, secrets)))
                .map(change)
                .map(next -> next.withFingerprints(secrets::fingerprint))
                .map(next -> next.counter() > 0 && newest.equals(Optional.of(next))
                        ? next
                        : next.withCounter(next.counter() + 1))
                .map(next -> store(caSecret, next, secrets.lastRotation()))
                .orElse(caSecret);
    }

    private static ClusterObject store(ClusterObject caSecret, DataRecord record, int lastRotation) {
        ClusterObject stored = DataRecord.on(caSecret).equals(Optional.of(record))
                ? caSecret
                : caSecret.withAnnotation(DataRecord.ANNOTATION, record.text());
        int rotation = record.keys().rotation();
        return rotation > lastRotation
                ? stored.withAnnotation(TenantSecrets.ROTATED, String.valueOf(rotation))
                : stored;
    }

    /** Until an adoption is confirmed, the Secret may go back to Kamaji, so it gets no record. */
    private static Optional<DataRecord> first(TenantResource tenant, ClusterObject caSecret, TenantSecrets secrets) {
        boolean hasData = tenant.isBootstrapped() || Served.of(Optional.of(caSecret)) == Served.YES;
        boolean isOthers = caSecret.annotation(TenantResource.RETAINED_ID).isPresent()
                || secrets.adoption().isPresent();
        return tenant.object()
                .text("spec", "tenantId")
                .filter(id -> hasData && !isOthers)
                .flatMap(id -> tenant.recordAnnotation()
                        .map(state -> DataRecord.first(id, state, KeyProgress.of(secrets.rotationText()))));
    }

    /** Adds the tenant's current state to a record. Returns empty if this library version cannot read that state. */
    private static Optional<DataRecord> following(DataRecord known, TenantResource tenant, TenantSecrets secrets) {
        return tenant.recordAnnotation()
                .filter(state -> state.renderRevision() <= Blueprint.RENDER_REVISION)
                .map(state -> {
                    KeyProgress present = KeyProgress.of(secrets.rotationText());
                    KeyProgress needed = neededKeys(known, secrets);
                    DataRecord next = known.withEncryption(state.encryption())
                            .withEncrypting(encrypting(known, tenant, secrets))
                            .withLastRestore(known.lastRestore().following(tenant))
                            .withLocation(DataLocation.newer(DataLocation.stored(tenant.object()), known.location()))
                            .withKeys(present.isAfter(needed) ? present : needed);
                    return RunningVersion.committed(tenant)
                            .filter(version -> state.restoring().isEmpty() && !known.needsNewerThan(version))
                            .map(next::withVersion)
                            .orElse(next);
                });
    }

    /** Only the spec can remove a resource. A config that lacks one may be an older copy. */
    private static List<String> encrypting(DataRecord known, TenantResource tenant, TenantSecrets secrets) {
        List<String> kept = tenant.recordIfIntact()
                .map(record -> record.spec()
                        .kubernetes()
                        .encryptionAtRest()
                        .map(desired ->
                                EncryptedResource.common(known.encrypting(), EncryptionState.resourcesOf(desired)))
                        .orElse(List.of()))
                .orElse(known.encrypting());
        return Stream.concat(kept.stream(), secrets.latestEncryptedResources().stream())
                .toList();
    }

    /**
     * Returns the progress that the tenant's keys must have. A user accepts older keys by removing annotation
     * {@code hcp.io/rotated}, which is always stored together with the record.
     */
    public static KeyProgress neededKeys(DataRecord record, TenantSecrets secrets) {
        boolean accepted = !secrets.isRotated()
                && secrets.clusterAuthority()
                        .flatMap(DataRecord::on)
                        .filter(stored -> stored.keys().equals(record.keys()))
                        .isPresent();
        return accepted ? KeyProgress.NONE : record.keys();
    }

    /** Throws if the Secret with the rotated keys is an older copy, which would undo a rotation or a revocation. */
    public static void requireKeys(Optional<DataRecord> record, TenantSecrets secrets) {
        KeyProgress present = KeyProgress.of(secrets.rotationText());
        KeyProgress needed = record.map(known -> neededKeys(known, secrets)).orElse(KeyProgress.NONE);
        boolean isDamaged =
                present.equals(KeyProgress.NONE) && !secrets.generations().isEmpty();
        if (!isDamaged && (present.lacksChangesOf(needed) || present.rotation() < secrets.lastRotation())) {
            TenantNames names = secrets.names();
            throw new HcpException(
                    ErrorKind.PKI_DAMAGED,
                    "Secret %s is missing or outdated: it lacks changes of key rotation %d"
                            .formatted(names.generations(), Math.max(needed.rotation(), secrets.lastRotation())),
                    "delete it, and then restore it from a later backup, or restore a later snapshot of the tenant. "
                            + howToAccept(names));
        }
    }

    /** Throws if the cluster CA is gone, but a Secret still has a record of this tenant that matches the predicate. */
    public static void requireNoOrphanedRecord(
            TenantSecrets secrets, TenantControlPlane spec, Predicate<DataRecord> wouldBeUndone) {
        for (ClusterObject copy : secrets.recordCopies()) {
            if (secrets.clusterAuthority().isEmpty()
                    && DataRecord.on(copy)
                            .filter(record -> spec.tenantId().equals(Optional.of(record.tenantId())))
                            .filter(wouldBeUndone)
                            .isPresent()) {
                throw new HcpException(
                        ErrorKind.BLOCKED,
                        "the CA Secrets of tenant \"%s\" are missing, and %s records keys or a version that would be lost"
                                .formatted(spec.name(), copy.id()),
                        "restore the TenantControlPlane and its other Secrets from a backup, or restore a snapshot that was taken after the last rotation, upgrade and restore. To continue with new keys, or with those of an older snapshot even if they were revoked: kubectl delete secret "
                                + copy.name());
            }
        }
    }

    public static String howToAccept(TenantNames names) {
        return "To continue with the older keys, which locks out nodes and makes revoked credentials valid again: kubectl annotate secret %s %s-"
                .formatted(names.authority(Authority.CLUSTER), TenantSecrets.ROTATED);
    }
}
