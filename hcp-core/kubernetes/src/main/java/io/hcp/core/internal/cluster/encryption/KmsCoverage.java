package io.hcp.core.internal.cluster.encryption;

import io.hcp.api.Condition;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.RecordAnnotation;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.KeyAnnotations;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.status.StatusWriter;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.gateway.Lease;
import java.util.List;
import java.util.Optional;

/**
 * Tracks whether all stored objects of a tenant that uses KMS encryption are known to be encrypted, and publishes the
 * condition {@code StoredObjectsEncrypted}.
 *
 * <p>An annotation on the cluster CA's Secret lists the resource types that are fully encrypted. That Secret is used
 * because it outlives the status, and a deletion with policy {@code Retain}. The annotation is set when a tenant is
 * created with KMS, and after a re-encryption. A tenant without the annotation may have unencrypted objects.
 */
public record KmsCoverage(TenantNames names, TenantResourceClient resource, ObjectCache cache, StatusWriter status) {
    private static final String COVERED = "hcp.io/kms-covered";
    private static final Condition IN_DOUBT = new Condition(
            Condition.STORED_OBJECTS_ENCRYPTED,
            Condition.Status.FALSE,
            "ReEncryptionNeeded",
            "objects may be stored unencrypted: the tenant was managed by a library version that wrote in plaintext during rollouts,"
                    + " was restored, or has run without KMS for some resources. Remedy: rotate key EncryptionKeys, with rotations().start(...) or a"
                    + " TenantOperation with spec.rotate.keys [EncryptionKeys]");
    private static final Condition RE_ENCRYPTED = new Condition(
            Condition.STORED_OBJECTS_ENCRYPTED,
            Condition.Status.TRUE,
            "ReEncrypted",
            "a rotation has rewritten all objects of the encrypted resources; earlier backups may still contain plaintext");

    /**
     * Returns the cluster CA's Secret with the annotation that marks the resource types in the tenant's spec as fully
     * encrypted.
     */
    public static ClusterObject marked(ClusterObject caSecret, TenantControlPlane tenant) {
        return marked(
                caSecret,
                EncryptionState.resourcesOf(
                        tenant.kubernetes().encryptionAtRest().orElseThrow()));
    }

    private static ClusterObject marked(ClusterObject caSecret, List<String> resources) {
        return caSecret.withAnnotation(COVERED, String.join(",", resources));
    }
    /**
     * Updates the condition {@code StoredObjectsEncrypted}. Call this before a rollout, because afterwards the
     * Deployment no longer shows that its replicas ran without KMS.
     */
    public void update(Lease lease) {
        Optional<TenantResource> tenant = resource.known();
        if (tenant.flatMap(TenantResource::recordAnnotation)
                .map(RecordAnnotation::encryption)
                .filter(EncryptionState::usesKms)
                .isEmpty()) {
            status.removeCondition(lease, Condition.STORED_OBJECTS_ENCRYPTED);
            return;
        }
        ClusterObject object = tenant.get().object();
        if (runsWithoutKms()) {
            reset(lease);
        }
        followResources(lease, object);
        Optional<ClusterObject> caSecret = cache.caSecret();
        if (object.object("spec", "kubernetes").get("encryptionAtRest") == null) {
            status.removeCondition(lease, Condition.STORED_OBJECTS_ENCRYPTED);
        } else if (caSecret.filter(secret -> !isMarked(secret)).isPresent()) {
            status.setCondition(lease, IN_DOUBT);
        } else if (caSecret.isPresent()
                && new StatusView(object)
                        .condition(Condition.STORED_OBJECTS_ENCRYPTED)
                        .isPresent()) {
            status.setCondition(lease, RE_ENCRYPTED);
        }
    }
    /**
     * Updates the annotation that lists the fully encrypted resource types, after the list in the spec has changed. If
     * a type was added, the annotation is removed, because the existing objects of that type are unencrypted. If a type
     * was removed, the annotation drops it, because its new objects are unencrypted. The spec is read as raw fields,
     * because it may be invalid.
     */
    private void followResources(Lease lease, ClusterObject tenant) {
        List<String> desired = new TenantResource(tenant).resourcesToEncrypt();
        cache.caSecret().filter(KmsCoverage::isMarked).ifPresent(secret -> {
            List<String> covered =
                    List.of(secret.annotation(COVERED).orElseThrow().split(",", -1));
            if (!covered.contains("*.*") && !covered.containsAll(desired)) {
                reset(lease);
            } else if (!covered.equals(desired)) {
                cache.update(lease, marked(secret, desired));
            }
        });
    }
    /**
     * Returns whether the Deployment's API servers run without KMS. Always false between operations, because the cache
     * then holds only the Deployment's metadata.
     */
    private boolean runsWithoutKms() {
        return cache.get(Kind.DEPLOYMENT, names.controlPlane())
                .filter(deployment -> deployment.hasSpec() && !KeyAnnotations.hasKms(new DeploymentView(deployment)))
                .isPresent();
    }
    /** Records that all objects were rewritten by replicas with the current encryption configuration. */
    public void recordReEncryption(Lease lease) {
        TenantControlPlane spec = resource.record().spec();
        if (KeyAnnotations.writesWithKms(spec)) {
            cache.caSecret()
                    .filter(secret -> !isMarked(secret))
                    .ifPresent(secret -> cache.update(lease, marked(secret, spec)));
            update(lease);
        }
    }
    /** Removes the annotation which says that all stored objects are encrypted. */
    public void reset(Lease lease) {
        cache.caSecret()
                .filter(KmsCoverage::isMarked)
                .ifPresent(secret -> cache.update(lease, secret.withAnnotation(COVERED, null)));
    }

    private static boolean isMarked(ClusterObject caSecret) {
        return caSecret.annotation(COVERED).isPresent();
    }
}
