package io.hcp.core.internal.cluster.move;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import java.util.List;
import java.util.Optional;

/**
 * The state of a tenant's moves. Datastores are named as in {@link Stores}.
 *
 * @param spec the spec with the {@code dataStore} that the user asks for
 * @param copies the datastores that may have a copy of the data
 * @param pending the move that the spec asks for, until it has switched the datastore
 * @param failed the last move, if it has failed
 */
record ObservedMoves(
        TenantControlPlane spec, List<String> copies, Optional<Pending> pending, Optional<FailedMove> failed) {
    /**
     * A move that has yet to run.
     *
     * @param keys the number of the tenant's etcd keys; 0 if it is unknown
     * @param reEncrypts whether values have to be encrypted again for the target's key prefix
     */
    record Pending(String target, long keys, boolean reEncrypts, List<Obstacle> blockers) {}
}
