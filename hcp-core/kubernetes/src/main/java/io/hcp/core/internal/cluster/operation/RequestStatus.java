package io.hcp.core.internal.cluster.operation;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.gateway.Lease;
import java.util.Optional;
import java.util.function.Function;

/** Writes the status of a TenantSnapshot or TenantOperation, whose Lease the caller holds. */
record RequestStatus(UnderCluster cluster, Lease lease) {
    /** Updates the request's status. Returns false if the request was deleted, replaced or already finished. */
    boolean update(Request request, Function<Request, ClusterObject> change) {
        return ConflictRetry.run(() -> {
            Optional<Request> found = cluster.objects()
                    .get(request.object().kind(), request.object().name())
                    .map(Request::new)
                    .filter(now -> request.isSame(now) && now.isOpen());
            found.ifPresent(now -> cluster.objects().replaceStatus(lease, change.apply(now)));
            return found.isPresent();
        });
    }
}
