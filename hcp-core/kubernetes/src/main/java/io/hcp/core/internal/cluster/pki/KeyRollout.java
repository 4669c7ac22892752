package io.hcp.core.internal.cluster.pki;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptedResource;
import io.hcp.core.internal.blueprint.EncryptionFile;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.render.StartupFiles;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Switches API servers to another encryption key in two rollouts. The first rollout lets every replica decrypt with the
 * new key, and the second makes the replicas encrypt with it. The encryption config of the Deployment shows which
 * rollout is next.
 */
public final class KeyRollout {
    /**
     * The annotation on replicas that encrypt with KMS. If a tenant uses KMS but its replicas lack this annotation, an
     * earlier release of this library started them, and they may be writing plaintext.
     */
    public static final String KMS_ANNOTATION = "hcp.io/encryption";

    private KeyRollout() {}

    /**
     * Returns the spec for the first rollout: the desired spec, but with the current encryption settings.
     *
     * @param live the pod template of the existing replicas
     * @param replicas lists the pods of the API servers; only called if their config is lost or damaged
     * @return empty if no extra rollout is needed, because the replicas can already decrypt data that is written with
     *     the desired settings
     */
    public static Optional<TenantControlPlane> first(
            TenantControlPlane desired,
            EncryptionState keys,
            Optional<PodView> live,
            TenantSecrets secrets,
            Supplier<List<PodView>> replicas) {
        Optional<EncryptionAtRest> next = desired.kubernetes().encryptionAtRest();
        if (next.isEmpty() || live.isEmpty()) {
            return Optional.empty();
        }
        List<String> resources = EncryptionState.resourcesOf(next.get());
        Optional<DataRecord> record = record(desired, secrets);
        List<String> begun = EncryptedResource.common(
                resources,
                Stream.concat(
                                secrets.latestEncryptedResources().stream(),
                                record.stream().flatMap(found -> found.encrypting().stream()))
                        .toList());
        Optional<String> config = secrets.encryptionConfig(live.get());
        boolean isLostOrOlder = config.isEmpty() && live.get().mentions(EncryptionFile.NAME);
        Optional<EncryptionAtRest> now;
        try {
            // A template is an older copy if it leaves out a resource that the API servers have begun to encrypt.
            isLostOrOlder |= !encryptsAll(config.flatMap(EncryptionFile::writing), begun);
            now = (isLostOrOlder ? secrets.latestEncryptionConfig() : config).flatMap(EncryptionFile::writing);
        } catch (InvalidSpecException e) {
            return towards(desired, guess(next.get(), keys, begun, live.get(), replicas));
        }
        // Without a data record, any of the resources may be encrypted already.
        if (isLostOrOlder
                && (secrets.latestEncryptionConfig().isEmpty()
                        || !canStandIn(now, record.isPresent() ? begun : resources, keys))) {
            return towards(desired, guess(next.get(), keys, begun, live.get(), replicas));
        }
        return towards(desired, now);
    }

    /**
     * Returns the settings that the replicas most likely write with, if their config is lost or damaged.
     *
     * @param begun the resources that are known to be encrypted
     * @return empty if they write plaintext
     */
    private static Optional<EncryptionAtRest> guess(
            EncryptionAtRest next,
            EncryptionState keys,
            List<String> begun,
            PodView live,
            Supplier<List<PodView>> replicas) {
        // A replica without an encryption config shows that the first of the two rollouts has not finished.
        if (begun.isEmpty() && replicas.get().stream().anyMatch(KeyRollout::runsWithoutKeys)) {
            return Optional.empty();
        }
        List<String> resources = begun.isEmpty() ? EncryptionState.resourcesOf(next) : begun;
        return Optional.of(inferred(live, keys, resources).orElse(next));
    }

    private static boolean runsWithoutKeys(PodView replica) {
        return !replica.isTerminated() && !replica.mentions(EncryptionFile.NAME);
    }

    private static Optional<TenantControlPlane> towards(TenantControlPlane desired, Optional<EncryptionAtRest> now) {
        return EncryptionFile.isSame(now, desired.kubernetes().encryptionAtRest())
                ? Optional.empty()
                : Optional.of(desired.withKubernetes(kubernetes -> kubernetes.encryptionAtRest(now)));
    }

    /**
     * Returns the settings that the replicas most likely can decrypt, for a template whose config is lost or damaged.
     * Keys reach the replicas in the order of their list, so the oldest one is chosen. Returns empty if no key is known;
     * the caller then keeps the desired settings, so that encryption stays on.
     */
    private static Optional<EncryptionAtRest> inferred(PodView live, EncryptionState keys, List<String> resources) {
        // Templates of earlier render revisions can write with KMS without saying so.
        if (StartupFiles.mountedBy(live).isEmpty()) {
            return Optional.empty();
        }
        EncryptionAtRest.Builder writer = EncryptionAtRest.builder().resources(resources);
        return writesWithKms(live)
                ? Optional.of(writer.kms(true).build())
                : keys.firstProvider().map(provider -> writer.provider(provider).build());
    }

    /** Whether the replicas of a pod template are known to encrypt with KMS. */
    public static boolean writesWithKms(PodView template) {
        return template.object().annotation(KMS_ANNOTATION).isPresent();
    }

    /**
     * Whether a replica is known to write plaintext, or to encrypt with other settings than the desired ones. False if
     * its config is damaged or deleted; a rollout deletes the config only after it has made this check.
     */
    public static boolean writesDifferently(PodView replica, EncryptionAtRest desired, TenantSecrets secrets) {
        if (!replica.mentions(EncryptionFile.NAME) || (desired.kms() && !writesWithKms(replica))) {
            return true;
        }
        try {
            return secrets.encryptionConfig(replica)
                    .filter(config -> !EncryptionFile.isSame(EncryptionFile.writing(config), Optional.of(desired)))
                    .isPresent();
        } catch (InvalidSpecException e) {
            return false;
        }
    }

    /**
     * Returns the tenant's spec and state for the first rollout, or {@code tenant} itself if one rollout is enough. The
     * result keeps the current encryption settings in its spec, but already lists the new key in its encryption state.
     */
    public static TenantRecord first(
            TenantRecord tenant, Optional<PodView> live, TenantSecrets secrets, Supplier<List<PodView>> replicas) {
        return first(tenant.spec(), tenant.encryption(), live, secrets, replicas)
                .map(tenant::withSpec)
                .orElse(tenant);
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
     * encrypts every resource in {@code resources}.
     */
    private static boolean canStandIn(Optional<EncryptionAtRest> writer, List<String> resources, EncryptionState keys) {
        return writer.stream().map(keys::keyFor).allMatch(keys.keys()::contains) && encryptsAll(writer, resources);
    }

    private static boolean encryptsAll(Optional<EncryptionAtRest> writer, List<String> resources) {
        List<String> encrypted = writer.map(EncryptionState::resourcesOf).orElse(List.of());
        return resources.stream().allMatch(resource -> EncryptedResource.isCovered(resource, encrypted));
    }
}
