package io.hcp.core.internal.cluster;

import io.hcp.core.internal.cluster.access.AcceptedCredentials;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.record.OwnObject;
import java.util.List;
import java.util.Map;

/** Credentials that were revoked, and have come back with restored or retained data. */
record RestoredCredentials(StepContext step) {
    /** If the roles of this process do not allow it to list the requests, it revokes all of them: the operator issues them again. */
    void revoke() {
        TenantResource resource = step.cache().resource();
        OwnObject own = resource.known().orElseGet(resource::require);
        if (own.isBootstrapped()
                && own.object().annotation(OwnObject.UNCHECKED_CREDENTIALS).isEmpty()) {
            return;
        }
        String tenant = own.object().name();
        Replicas replicas = new Replicas(step.cache(), step.cluster());
        new AcceptedCredentials(
                        step.cluster().pods().connect(replicas.ready(tenant).name(), replicas.authorities()))
                .revokeOrphans(
                        tenant,
                        kind -> OptionalRequest.orElse(
                                List.of(), () -> step.cluster().objects().list(kind, Map.of())));
        resource.edit(
                step.lease(), object -> object.with(null, "metadata", "annotations", OwnObject.UNCHECKED_CREDENTIALS));
    }
}
