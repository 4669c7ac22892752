package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import java.util.List;
import java.util.function.Consumer;

/**
 * The part of a plan that changes the Kubernetes version. All steps before {@code rollouts} run with the version that
 * the tenant has now.
 *
 * @param running that version
 * @param first adds the steps that must precede any change of the pods
 * @param rollouts adds the steps that take the tenant through the new versions, or that end a rollback
 * @param blockers why the version must not change
 */
public record VersionChange(
        KubernetesVersion running,
        Consumer<ClusterPlanBuilder> first,
        Consumer<ClusterPlanBuilder> rollouts,
        Position position,
        List<Obstacle> blockers) {
    public VersionChange {
        blockers = List.copyOf(blockers);
    }

    /** The position of the rollouts in the plan. */
    public enum Position {
        /** They also apply the other changes of the replicas, so the running version does not have to be healthy. */
        INSTEAD_OF_REPLICA_ROLL,
        /** Like {@link #INSTEAD_OF_REPLICA_ROLL}, for a version that restarts etcd too. */
        INSTEAD_OF_BOTH_ROLLS,
        /** The tenant is first brought to a ready state with the running version. */
        WHEN_READY,
        /** They follow a revocation, which must not wait for a release that may fail. */
        LAST;

        boolean replacesRoll() {
            return this == INSTEAD_OF_REPLICA_ROLL || this == INSTEAD_OF_BOTH_ROLLS;
        }
    }
}
