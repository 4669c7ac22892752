package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.etcd.VolumeSteps;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The key rotation, the change of the Kubernetes version, the move of the data, the growth of the volumes and the change of hibernation that are
 * pending for a tenant. Each adds its own steps to the plan.
 *
 * @param position where the steps of the rotation go
 */
public record RequestedChanges(
        Consumer<ClusterPlanBuilder> rotation,
        Position position,
        Optional<VersionChange> upgrade,
        DataMove move,
        VolumeSteps.Pending volumes,
        SleepChange sleep) {
    public static final RequestedChanges NONE = new RequestedChanges(plan -> {}, Position.LAST, Optional.empty());

    /** The position of a rotation's steps in the plan. */
    public enum Position {
        LAST,
        /** For a revocation, which a failure to apply the manifests must not delay. */
        BEFORE_MANIFESTS,
        /** For the replacement of an expired CA, without which the usual steps could not issue certificates. */
        ALONE
    }

    /** A move to another datastore, or the deletion of the copies that one has left. */
    public interface DataMove {
        DataMove NONE = plan -> List.of();

        /** Adds the steps, which come after all others. Returns the failed preconditions. */
        List<Obstacle> addTo(ClusterPlanBuilder plan);
    }

    public RequestedChanges(Consumer<ClusterPlanBuilder> rotation, Position position, Optional<VersionChange> upgrade) {
        this(rotation, position, upgrade, DataMove.NONE, VolumeSteps.Pending.NONE, SleepChange.NONE);
    }

    public RequestedChanges withMove(DataMove change) {
        return new RequestedChanges(rotation, position, upgrade, change, volumes, sleep);
    }

    public RequestedChanges withUpgrade(Optional<VersionChange> change) {
        return new RequestedChanges(rotation, position, change, move, volumes, sleep);
    }

    RequestedChanges withVolumes(VolumeSteps.Pending change) {
        return new RequestedChanges(rotation, position, upgrade, move, change, sleep);
    }

    public RequestedChanges withSleep(SleepChange change) {
        return new RequestedChanges(rotation, position, upgrade, move, volumes, change);
    }

    /** Volumes grow before etcd is touched, but must not delay an urgent rotation unless the quota needs them. */
    boolean growsVolumesFirst() {
        return position == Position.LAST || !volumes.quotaFits();
    }
}
