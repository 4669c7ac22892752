package io.hcp.core.internal.spec.kamaji;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What became of one resource of a file.
 *
 * @param source its kind, namespace and name, for example {@code TenantControlPlane team/acme}
 * @param metadata its name, namespace and labels, of which a description has the name only
 * @param tenant its description, if it is a tenant
 * @param dataStore its description, if it is a datastore of a kind that is supported
 * @param notes the most urgent first
 */
public record ConvertedResource(
        String source,
        Map<String, Object> metadata,
        Optional<TenantControlPlane> tenant,
        Optional<DataStore> dataStore,
        List<KamajiNote> notes) {
    /** {@return whether it is a tenant whose minor is too old, which its first note then says} */
    public boolean isTooOld() {
        return tenant.map(TenantControlPlane::kubernetesVersion)
                .filter(SupportedVersions::isTooOld)
                .isPresent();
    }
}
