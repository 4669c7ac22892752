package io.hcp.core.internal.cluster;

import io.hcp.api.Condition;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.record.RecordAnnotation;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.util.List;
import java.util.Optional;

/**
 * Tracks whether all objects of a KMS tenant are known to be encrypted, and publishes condition {@code StoredObjectsEncrypted}.
 *
 * <p>The evidence is an annotation on the Secret of the cluster CA, which outlives the status and a deletion with policy {@code Retain}.
 * It lists the encrypted resources, and is set when a tenant is created with KMS and after a re-encryption.
 * A tenant without it may have unencrypted objects.
 */
record KmsCoverage(TenantCache cache, UnderCluster cluster, Time time) {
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

    static boolean writesWithKms(TenantControlPlane tenant) {
        return tenant.kubernetes()
                .encryptionAtRest()
                .filter(EncryptionAtRest::kms)
                .isPresent();
    }

    /** Returns the Secret of the cluster CA with the evidence. */
    static ClusterObject marked(ClusterObject authority, TenantControlPlane tenant) {
        return marked(
                authority,
                EncryptionState.resourcesOf(
                        tenant.kubernetes().encryptionAtRest().orElseThrow()));
    }

    private static ClusterObject marked(ClusterObject authority, List<String> resources) {
        return authority.with(String.join(",", resources), "metadata", "annotations", COVERED);
    }

    /** Publishes the condition. Call it before a rollout, which hides that replicas have run without KMS. */
    void update(Lease lease) {
        Optional<OwnObject> own = cache.resource().known();
        if (own.flatMap(OwnObject::kept)
                .map(RecordAnnotation::encryption)
                .filter(state -> state.usesKms())
                .isEmpty()) {
            status().remove(lease, Condition.STORED_OBJECTS_ENCRYPTED);
            return;
        }
        if (runsWithoutKms()) {
            reset(lease);
        }
        followResources(lease, own.get().object());
        Optional<ClusterObject> authority = cache.clusterAuthority();
        if (own.get().object().object("spec", "kubernetes").get("encryptionAtRest") == null) {
            status().remove(lease, Condition.STORED_OBJECTS_ENCRYPTED);
        } else if (authority.filter(secret -> !isMarked(secret)).isPresent()) {
            status().set(lease, IN_DOUBT);
        } else if (authority.isPresent()
                && StatusConditions.told(own.get().object(), Condition.STORED_OBJECTS_ENCRYPTED)
                        .isPresent()) {
            status().set(lease, RE_ENCRYPTED);
        }
    }

    /** Existing objects of an added resource are unencrypted, and so are new objects of a removed one. The spec may be invalid. */
    private void followResources(Lease lease, ClusterObject tenant) {
        List<String> listed = tenant.texts("spec", "kubernetes", "encryptionAtRest", "resources");
        List<String> desired = EncryptionState.resourcesOf(
                EncryptionAtRest.builder().resources(listed).build());
        cache.clusterAuthority().filter(KmsCoverage::isMarked).ifPresent(authority -> {
            List<String> covered =
                    List.of(authority.annotation(COVERED).orElseThrow().split(",", -1));
            if (!covered.contains("*.*") && !covered.containsAll(desired)) {
                reset(lease);
            } else if (!covered.equals(desired)) {
                store(lease, marked(authority, desired));
            }
        });
    }

    /** Of a tenant at rest, the cache has only the version of the Deployment. */
    private boolean runsWithoutKms() {
        return cache.live("Deployment " + cache.names().controlPlane())
                .filter(deployment -> !deployment.object("spec").isEmpty() && !KeyAnnotations.hasKms(deployment))
                .isPresent();
    }

    /** Records that all objects were rewritten by replicas that have the present configuration. */
    void recordReEncryption(Lease lease) {
        if (writesWithKms(cache.resource().record().spec())) {
            cache.clusterAuthority()
                    .filter(secret -> !isMarked(secret))
                    .ifPresent(secret -> store(
                            lease, marked(secret, cache.resource().record().spec())));
            update(lease);
        }
    }

    /** Removes the evidence. */
    void reset(Lease lease) {
        cache.clusterAuthority()
                .filter(KmsCoverage::isMarked)
                .ifPresent(secret -> store(lease, secret.with(null, "metadata", "annotations", COVERED)));
    }

    private static boolean isMarked(ClusterObject authority) {
        return authority.annotation(COVERED).isPresent();
    }

    private void store(Lease lease, ClusterObject authority) {
        cache.seen(cluster.objects().replace(lease, authority));
    }

    private ObservedStatus status() {
        return new ObservedStatus(cache, cluster, time);
    }
}
