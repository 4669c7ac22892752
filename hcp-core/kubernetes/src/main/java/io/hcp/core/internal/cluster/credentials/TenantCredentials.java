package io.hcp.core.internal.cluster.credentials;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.state.AcceptedSpecs;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.List;
import java.util.Map;

/** Gives the credential reconciler access to a tenant, and revokes credentials that reappeared with restored data. */
public record TenantCredentials(ClusterObjects objects, TenantResourceClient resource, ApiServers apiServers) {
    /** Returns the running tenant. Throws while it is being created or restored. */
    public ServingTenant serving() {
        TenantResource tenant = resource.require();
        TenantRecord record = tenant.record();
        if (record.restoring().isPresent() || mayHaveRevoked(tenant)) {
            throw new HcpException(
                    ErrorKind.TENANT_API,
                    "tenant \"" + tenant.object().name() + "\" is being created or restored",
                    "wait until it is ready");
        }
        TenantControlPlane served = AcceptedSpecs.last(tenant.object()).orElseGet(record::servedSpec);
        return new ServingTenant(served, apiServers.authorities(), apiServers.readyPod(), record.renderRevision());
    }
    /**
     * Revokes the credentials that came back with the tenant's old data, but whose TenantJoinToken or TenantKubeconfig
     * no longer exists. Old data comes from a restore, or from a deletion that kept it. If this process may not list
     * these requests, it revokes all credentials, and the operator reissues them.
     */
    public void revokeRestored(Lease lease) {
        TenantResource tenant = resource.known().orElseGet(resource::require);
        if (mayHaveRevoked(tenant)) {
            new AcceptedCredentials(apiServers.connect(apiServers.knownReadyPod()))
                    .revokeOrphans(
                            tenant.object().name(),
                            kind -> OptionalRequest.orElse(List.of(), () -> objects.list(kind, Map.of())));
            resource.edit(lease, object -> object.withAnnotation(TenantResource.UNCHECKED_CREDENTIALS, null));
        }
    }

    private static boolean mayHaveRevoked(TenantResource tenant) {
        return !tenant.isBootstrapped()
                || tenant.object()
                        .annotation(TenantResource.UNCHECKED_CREDENTIALS)
                        .isPresent();
    }
}
