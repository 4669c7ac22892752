package io.hcp.core.internal.cluster.provisioning;

import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The key rotation and the change of the Kubernetes version that are pending for a tenant. Each adds its own
 * steps to the plan.
 *
 * @param position where the steps of the rotation go
 */
public record RequestedChanges(
        Consumer<ClusterPlanBuilder> rotation, Position position, Optional<VersionChange> upgrade) {
    public static final RequestedChanges NONE = new RequestedChanges(plan -> {}, Position.LAST, Optional.empty());

    /** The position of a rotation's steps in the plan. */
    public enum Position {
        LAST,
        /** For a revocation, which a failure to apply the manifests must not delay. */
        BEFORE_MANIFESTS,
        /** For the replacement of an expired CA, without which the usual steps could not issue certificates. */
        ALONE
    }

    public RequestedChanges withUpgrade(Optional<VersionChange> change) {
        return new RequestedChanges(rotation, position, change);
    }
}
