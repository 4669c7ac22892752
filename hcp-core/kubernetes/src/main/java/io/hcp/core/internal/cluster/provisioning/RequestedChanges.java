package io.hcp.core.internal.cluster.provisioning;

import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The key rotation and the Kubernetes upgrade that a user has requested separately from the spec. Each adds its own
 * steps to the plan.
 *
 * @param position where the steps of the rotation go
 */
public record RequestedChanges(
        Consumer<ClusterPlanBuilder> rotation, Position position, Optional<Consumer<ClusterPlanBuilder>> upgrade) {
    public static final RequestedChanges NONE = new RequestedChanges(plan -> {}, Position.LAST, Optional.empty());

    /** The position of a rotation's steps in the plan. */
    public enum Position {
        LAST,
        /** For a revocation, which a failure to apply the manifests must not delay. */
        BEFORE_MANIFESTS,
        /** For the replacement of an expired CA, without which the usual steps could not issue certificates. */
        ALONE
    }

    public RequestedChanges withUpgrade(Optional<Consumer<ClusterPlanBuilder>> planner) {
        return new RequestedChanges(rotation, position, planner);
    }
}
