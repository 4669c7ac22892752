package io.hcp.core.internal.cluster.rotation;

import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Names the credentials and keys that a rotation does not replace. No I/O. */
final class RemainingCredentials {
    private RemainingCredentials() {}

    static List<String> after(RotationState state, TenantRecord tenant) {
        List<String> left = new ArrayList<>(afterRevocation(state, tenant));
        if (hasKubeletServingCertificates(state, tenant.spec())) {
            left.add(
                    "the serving certificates of kubelets (delete pki/kubelet-server-current.pem on each node, restart the kubelet, and approve its request)");
        }
        if (state.replaces(RotatedKey.ENCRYPTION_KEYS)) {
            EncryptionState keys = tenant.encryption();
            List<String> current = keys.rewritten(tenant.spec().kubernetes().encryptionAtRest())
                    .keys();
            keys.keys().stream()
                    .filter(key -> !current.contains(key))
                    .forEach(key -> left.add("encryption key " + key + " (stored values still need it)"));
        }
        return left;
    }

    /** Returns whether kubelets serve certificates from a CA that the rotation withdraws. */
    static boolean hasKubeletServingCertificates(RotationState state, TenantControlPlane spec) {
        return state.replaces(RotatedKey.CLUSTER_AUTHORITY)
                && !state.rolledBack()
                && spec.kubernetes()
                        .kubelet()
                        .configuration()
                        .filter(config -> Boolean.TRUE.equals(config.fields().get("serverTLSBootstrap")))
                        .isPresent();
    }

    /** Returns each credential with the way to replace it. Empty unless the rotation revokes all keys that it can. */
    private static List<String> afterRevocation(RotationState state, TenantRecord tenant) {
        RotationSchedule schedule = new RotationSchedule(tenant, Optional.empty());
        Set<RotatedKey> rotated = state.request().keys();
        if (!state.request().revoke() || state.rolledBack() || !rotated.containsAll(schedule.resolve(Set.of()))) {
            return List.of();
        }
        List<String> left = new ArrayList<>();
        schedule.available().stream()
                .filter(key -> !rotated.contains(key) && key != RotatedKey.ENCRYPTION_KEYS)
                .forEach(key -> left.add("the provided " + key + " (name it in a revocation's keys)"));
        tenant.spec()
                .dataStore()
                .name()
                .ifPresent(store -> left.add("the tenant's login to datastore \"" + store
                        + "\" and that datastore's own credentials (replace its signer and administrator)"));
        return List.copyOf(left);
    }
}
