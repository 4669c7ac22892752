package io.hcp.core.internal.cluster.record;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a tenant's data needs in order to be read. The custom resource, the Secrets and the data are backed up
 * separately, so each has a copy of this record, and the counter shows which copy is the newest. The record contains no
 * keys. No I/O.
 *
 * @param counter increases with each change
 * @param encryption the encryption keys and the encrypted resources
 * @param fingerprints the fingerprints of the encryption keys, by key name
 * @param keys how far the rotations of CAs and keys have come
 * @param version the newest Kubernetes version that has run and was not rolled back; empty if it is unknown
 * @param restores when each requested restore completed, by the key of its TenantOperation
 * @param lastRestore whether a restore is unfinished, and when the last one completed
 * @param encrypting the resources that the API servers have begun to encrypt, which they do one rollout after they get
 *     the key for them
 * @param location the datastore that has the data; empty unless the tenant was asked to move
 */
public record DataRecord(
        String tenantId,
        long counter,
        EncryptionState encryption,
        Map<String, String> fingerprints,
        KeyProgress keys,
        Optional<KubernetesVersion> version,
        Map<String, String> restores,
        RestoreProgress lastRestore,
        List<String> encrypting,
        Optional<DataLocation> location) {
    /** The annotation of the cluster CA's Secret that stores the record. That Secret lives as long as the data. */
    public static final String ANNOTATION = "hcp.io/data-record";

    /** The status field with a copy of the record. */
    public static final String STATUS_FIELD = "dataRecord";

    /** The number of restores that are remembered, which keeps the record below 8 KB. */
    private static final int MAX_RESTORES = 100;

    public DataRecord {
        fingerprints = Map.copyOf(fingerprints);
        encrypting = encrypting.stream().distinct().sorted().toList();
        restores = restores.entrySet().stream()
                .sorted(Map.Entry.<String, String>comparingByValue()
                        .thenComparing(Map.Entry::getKey)
                        .reversed())
                .limit(MAX_RESTORES)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the first record of a tenant, which has not been stored yet. */
    public static DataRecord first(String tenantId, RecordAnnotation state, KeyProgress keys) {
        return new DataRecord(
                tenantId,
                0,
                state.encryption(),
                Map.of(),
                keys.step() > 0 ? keys : KeyProgress.NONE,
                Optional.empty(),
                Map.of(),
                RestoreProgress.NONE,
                List.of(),
                Optional.empty());
    }

    /** Reads the record from a Secret's annotation. Returns empty if it is missing or damaged. */
    public static Optional<DataRecord> on(ClusterObject secret) {
        return secret.annotation(ANNOTATION).flatMap(DataRecordText::read);
    }

    /** Returns the newest of the copies that belong to a tenant. Of equally new copies, the first is returned. */
    public static Optional<DataRecord> newest(Optional<String> tenantId, List<Optional<DataRecord>> copies) {
        return copies.stream()
                .flatMap(Optional::stream)
                .filter(copy -> tenantId.equals(Optional.of(copy.tenantId)))
                .reduce((one, other) -> other.isNewerThan(one) ? other : one);
    }

    /** The counters of two copies can be equal if one was started again, from a backup that had no record yet. */
    public boolean isNewerThan(DataRecord other) {
        return counter != other.counter
                ? counter > other.counter
                : other.keys.isBefore(keys)
                        || other.version.filter(this::needsNewerThan).isPresent();
    }

    /** Returns whether the data cannot be given to API servers and etcd of this Kubernetes version. */
    public boolean needsNewerThan(KubernetesVersion other) {
        return version.filter(needed -> needed.compareTo(other) > 0).isPresent();
    }

    /**
     * Corrects the state in annotation {@code hcp.io/record}, which may come from an older copy of the custom resource.
     * That annotation is also written by earlier library versions, which do not know this record. What they add is
     * kept.
     *
     * @param specVersion the version in the spec, which counts as served if the state names none
     * @param present the progress of the tenant's keys, according to its Secrets
     */
    public RecordAnnotation correct(
            RecordAnnotation state, Optional<KubernetesVersion> specVersion, KeyProgress present) {
        boolean isOutdated = state.restoring().isEmpty()
                && state.servedVersion()
                        .or(() -> specVersion)
                        .filter(this::needsNewerThan)
                        .isPresent();
        return new RecordAnnotation(
                state.renderRevision(),
                isOutdated ? version : state.servedVersion(),
                correct(state.encryption(), present),
                state.restoring());
    }

    private EncryptionState correct(EncryptionState stated, KeyProgress present) {
        boolean rotatedByEarlierLibrary =
                present.isAfter(keys) && (stated.newestNumber() >= encryption.newestNumber() || present.isRolledBack());
        boolean onlyAdds = Collections.indexOfSubList(stated.keys(), encryption.keys()) == 0;
        return rotatedByEarlierLibrary || onlyAdds
                ? new EncryptionState(stated.keys(), encryption.reading(stated).resources())
                : encryption.reading(stated.since(encryption.newestNumber()));
    }

    public DataRecord withCounter(long changed) {
        return new DataRecord(
                tenantId,
                changed,
                encryption,
                fingerprints,
                keys,
                version,
                restores,
                lastRestore,
                encrypting,
                location);
    }

    public DataRecord withEncryption(EncryptionState changed) {
        return new DataRecord(
                tenantId, counter, changed, fingerprints, keys, version, restores, lastRestore, encrypting, location);
    }

    /** Returns a copy with a fingerprint for each listed key. A known fingerprint is never replaced. */
    public DataRecord withFingerprints(Function<String, Optional<String>> fingerprint) {
        Map<String, String> listed = new TreeMap<>();
        for (String key : encryption.storedKeys()) {
            Optional.ofNullable(fingerprints.get(key))
                    .or(() -> fingerprint.apply(key))
                    .ifPresent(value -> listed.put(key, value));
        }
        return new DataRecord(
                tenantId, counter, encryption, listed, keys, version, restores, lastRestore, encrypting, location);
    }

    public DataRecord withKeys(KeyProgress changed) {
        return new DataRecord(
                tenantId,
                counter,
                encryption,
                fingerprints,
                changed,
                version,
                restores,
                lastRestore,
                encrypting,
                location);
    }

    public DataRecord withVersion(KubernetesVersion changed) {
        return new DataRecord(
                tenantId,
                counter,
                encryption,
                fingerprints,
                keys,
                Optional.of(changed),
                restores,
                lastRestore,
                encrypting,
                location);
    }

    /** Returns a copy that also lists these completed restores. */
    public DataRecord withRestores(Map<String, String> more) {
        Map<String, String> all = new TreeMap<>(more);
        all.putAll(restores);
        return new DataRecord(
                tenantId, counter, encryption, fingerprints, keys, version, all, lastRestore, encrypting, location);
    }

    public DataRecord withLastRestore(RestoreProgress changed) {
        return new DataRecord(
                tenantId, counter, encryption, fingerprints, keys, version, restores, changed, encrypting, location);
    }

    public DataRecord withEncrypting(List<String> changed) {
        return new DataRecord(
                tenantId, counter, encryption, fingerprints, keys, version, restores, lastRestore, changed, location);
    }

    public DataRecord withLocation(Optional<DataLocation> changed) {
        return new DataRecord(
                tenantId, counter, encryption, fingerprints, keys, version, restores, lastRestore, encrypting, changed);
    }

    /** Returns the record as JSON. */
    public String text() {
        return DataRecordText.write(this);
    }
}
