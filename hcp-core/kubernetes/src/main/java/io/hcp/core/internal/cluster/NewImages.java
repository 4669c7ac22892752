package io.hcp.core.internal.cluster;

import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.plan.ClusterTask;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.function.Supplier;

/** Pulls new images before the pods that run are replaced by pods with these images. */
record NewImages(StepContext step) {

    /** Pulls the images of new replicas, unless that was done before the members of etcd were replaced. */
    void beforeControlPlane() {
        if (step.isPlanned(ClusterTask.ROLL_CONTROL_PLANE) && !isDatastoreRolledFirst()) {
            trial().pullForReplicas(step.objects());
        }
    }

    /** Pulls the images of new members, and of new replicas if these are next; then replaces the members. */
    String whileRollingDatastore(Supplier<String> roll) {
        ImageTrial trial = trial();
        if (isDatastoreRolledFirst()) {
            trial.pullForReplicas(step.objects());
        }
        return trial.whileExchanging(step.objects(), roll);
    }

    /** Pulls the images of members on the nodes of those that run. */
    void beforeMembersJoin() {
        trial().pullForMembers(step.objects());
    }

    /** Pulls the images of members that get new volumes, and may run on any node. */
    void beforeNewVolumes() {
        trial().pullForNewMembers(step.objects());
    }

    /** Pulls all images of a later version, those of replicas by a pod that needs as much room as a replica. */
    void beforeUpgrade(TenantObjects later) {
        ImageTrial trial = trial(false);
        trial.tryReplica(later);
        if (PodTopology.members(later.tenant()) > 0) {
            trial.pullForMembers(later);
        }
    }

    /** Removes what an interrupted operation has left. */
    void clean() {
        trial().clean();
    }

    private boolean isDatastoreRolledFirst() {
        return step.isPlanned(ClusterTask.ROLL_DATASTORE)
                && step.isPlanned(ClusterTask.ROLL_CONTROL_PLANE)
                && !step.isPlanned(ClusterTask.ADD_MEMBERS)
                && !step.isPlanned(ClusterTask.RECOVER_DATASTORE);
    }

    private ImageTrial trial() {
        return trial(step.planned().plan().kind() == PlanKind.RECONCILE); // a call of a user is always tried
    }

    private ImageTrial trial(boolean pauses) {
        TenantRecord tenant = step.approved().record();
        return new ImageTrial(step.cache(), step.cluster(), step.time(), step.lease(), step.applying(), tenant, pauses);
    }
}
