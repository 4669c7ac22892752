package io.hcp.core.internal.cluster.snapshot;

import io.hcp.core.internal.cluster.deletion.PodRemoval;
import io.hcp.core.internal.cluster.etcd.EmptyEtcd;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.snapshot.Restoration;
import java.time.Duration;
import java.util.List;

/** The steps that give a tenant an empty etcd to restore into. */
public record EtcdRestoreSteps(IssuingClock clock, TenantReader reader, PodRemoval pods, EmptyEtcd empty) {
    /**
     * Deletes the etcd pods and volumes. The etcd image is pulled first, so that no data is deleted if etcd could not
     * be started again.
     */
    ClusterStep clear() {
        return ClusterStep.of("clear datastore", Duration.ofSeconds(10), context -> {
            empty.etcd().images().beforeNewVolumes(context);
            pods.stopMembers(context.lease());
            List<ClusterObject> claims = reader.workloads().claims();
            if (reader.resource().require().record().restoring().isEmpty()) {
                throw context.changedMeanwhile(); // The PVCs may belong to another tenant by now.
            }
            empty.deleteVolumes(context.lease(), claims);
            return "no volume is left";
        });
    }

    /** Starts an empty etcd at a revision higher than any that clients have seen. */
    ClusterStep seed(Restoration restoration) {
        return ClusterStep.of(
                "start empty datastore",
                Duration.ofSeconds(20),
                context -> empty.start(context, restoration.unseenRevision(clock.serverTime())));
    }
}
