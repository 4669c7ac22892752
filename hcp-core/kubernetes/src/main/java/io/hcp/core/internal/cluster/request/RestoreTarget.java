package io.hcp.core.internal.cluster.request;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.gateway.Lease;
import java.util.Optional;

/** The tenant that a TenantOperation has begun to restore. A restore creates a missing tenant, so its retry would undo a deletion. */
record RestoreTarget(UnderCluster cluster, Lease lease) {
    private static final String UID = "hcp.io/tenant-uid";

    /** Throws if the tenant was deleted since the first attempt; otherwise records it, if it exists and the roles allow that. */
    void require(Request request) {
        Optional<String> present =
                cluster.objects().get(Kind.TENANT, request.tenant()).flatMap(ClusterObject::uid);
        Optional<String> recorded = request.object().annotation(UID);
        if (request.begun().isPresent() && recorded.isPresent() && !recorded.equals(present)) {
            throw new HcpException(
                    ErrorKind.NOT_FOUND,
                    "tenant \"" + request.tenant() + "\" was deleted while it was being restored",
                    "to restore it all the same, create a TenantOperation of another name");
        }
        if (!recorded.equals(present)) {
            boolean unused = OptionalRequest.orElse(false, () -> ConflictRetry.run(() -> record(request, present)));
        }
    }

    private boolean record(Request request, Optional<String> uid) {
        return cluster.objects()
                .get(Kind.OPERATION, request.object().name())
                .filter(found -> request.isSame(new Request(found)))
                .map(found ->
                        cluster.objects().replace(lease, found.with(uid.orElse(null), "metadata", "annotations", UID)))
                .isPresent();
    }
}
