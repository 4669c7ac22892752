package io.hcp.core.internal.cluster.state;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.SecretObjects;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.gateway.Lease;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Secret that shows that a deletion has retained the tenant's data. The cluster CA's Secret records that too, but its
 * copy from before the deletion does not, and a second deletion would then destroy the data. Restoring such a backup
 * leaves this Secret in place.
 */
public final class RetentionMarker {
    private static final Logger LOG = LoggerFactory.getLogger(RetentionMarker.class);

    private RetentionMarker() {}

    /** Creates the Secret, unless a quota or the deletion of the namespace forbids that. */
    public static void create(Lease lease, ObjectCache cache, String tenantId) {
        TenantNames names = cache.secrets().names();
        ClusterObject marker = Models.tree(
                new SecretObjects(new ObjectMetadata(names, Optional.empty())).marker(names.retentionMarker()));
        boolean isCreated = OptionalRequest.orElse(false, () -> {
            cache.createIfAbsent(lease, marker.withAnnotation(TenantResource.RETAINED_ID, tenantId));
            return true;
        });
        if (!isCreated) {
            LOG.warn(
                    "creating Secret {} is forbidden, so only the cluster CA's Secret records that the data of tenant {} is retained",
                    marker.name(),
                    names.tenant());
        }
    }

    public static void delete(Lease lease, ObjectCache cache) {
        find(cache.secrets()).ifPresent(marker -> cache.delete(lease, marker));
    }

    /** Returns the id of the retained tenant, from the cluster CA's Secret or else from the marker beside it. */
    public static Optional<String> tenantId(TenantSecrets secrets) {
        return secrets.clusterAuthority()
                .flatMap(ca -> ca.annotation(TenantResource.RETAINED_ID)
                        .or(() -> find(secrets).flatMap(marker -> marker.annotation(TenantResource.RETAINED_ID))));
    }

    private static Optional<ClusterObject> find(TenantSecrets secrets) {
        return Optional.ofNullable(secrets.secrets().get(secrets.names().retentionMarker()));
    }
}
