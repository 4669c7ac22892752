package io.hcp.core.internal.cluster.pki;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionFile;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Switches API servers to another encryption key in two rollouts. The first rollout lets every replica decrypt with the
 * new key, and the second makes the replicas encrypt with it. The encryption config of the Deployment shows which
 * rollout is next.
 */
public final class KeyRollout {
    private KeyRollout() {}

    /**
     * Returns the spec for the first rollout: the desired spec, but with the current encryption settings.
     *
     * @param live the pod template of the existing replicas
     * @return empty if no extra rollout is needed, because the replicas can already decrypt data that is written with
     *     the desired settings
     */
    public static Optional<TenantControlPlane> first(
            TenantControlPlane desired, EncryptionState keys, Optional<PodView> live, TenantSecrets secrets) {
        Optional<EncryptionAtRest> next = desired.kubernetes().encryptionAtRest();
        if (next.isEmpty() || live.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> config = secrets.encryptionConfig(live.get());
        boolean isLost = config.isEmpty() && live.get().mentions(EncryptionFile.NAME);
        Optional<EncryptionAtRest> now;
        try {
            // A template that does not encrypt is an older copy if the API servers have already begun to encrypt.
            isLost |= config.flatMap(EncryptionFile::writing).isEmpty() && hasEncrypted(desired, secrets);
            now = (isLost ? secrets.latestEncryptionConfig() : config).flatMap(EncryptionFile::writing);
        } catch (InvalidSpecException e) {
            return Optional.empty(); // The config is damaged, so replicas still run with the earlier one.
        }
        if (isLost
                && !now.map(writer -> canStandIn(writer, next.get(), keys))
                        .orElseGet(() -> isInFirstRollout(desired, secrets))) {
            return Optional.empty();
        }
        return EncryptionFile.isSame(now, next)
                ? Optional.empty()
                : Optional.of(desired.withKubernetes(kubernetes -> kubernetes.encryptionAtRest(now)));
    }

    /**
     * Returns the tenant's spec and state for the first rollout, or {@code tenant} itself if one rollout is enough. The
     * result keeps the current encryption settings in its spec, but already lists the new key in its encryption state.
     */
    public static TenantRecord first(TenantRecord tenant, Optional<PodView> live, TenantSecrets secrets) {
        return first(tenant.spec(), tenant.encryption(), live, secrets)
                .map(tenant::withSpec)
                .orElse(tenant);
    }

    /** Returns whether the API servers are getting their first key, and none has encrypted with it yet. */
    private static boolean isInFirstRollout(TenantControlPlane tenant, TenantSecrets secrets) {
        return secrets.latestEncryptionConfig().isPresent()
                && record(tenant, secrets).isPresent()
                && !hasEncrypted(tenant, secrets);
    }

    private static boolean hasEncrypted(TenantControlPlane tenant, TenantSecrets secrets) {
        return secrets.latestConfigEncrypts()
                || record(tenant, secrets).filter(DataRecord::encrypts).isPresent();
    }

    private static Optional<DataRecord> record(TenantControlPlane tenant, TenantSecrets secrets) {
        return DataRecord.newest(
                tenant.tenantId(),
                Stream.concat(secrets.clusterAuthority().stream(), secrets.recordCopies().stream())
                        .map(DataRecord::on)
                        .toList());
    }

    /**
     * The other copy of a lost config may come from a backup. So it counts only if its key is still in use, and it
     * leaves no resource unencrypted.
     */
    private static boolean canStandIn(EncryptionAtRest writer, EncryptionAtRest desired, EncryptionState keys) {
        return keys.keys().contains(keys.keyFor(writer))
                && EncryptionState.resourcesOf(writer).containsAll(EncryptionState.resourcesOf(desired));
    }
}
