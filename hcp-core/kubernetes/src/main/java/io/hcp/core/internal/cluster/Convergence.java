package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.Observation.Found;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.plan.ClusterTask;
import io.hcp.core.internal.cluster.plan.RequestedChanges;
import io.hcp.core.internal.plan.Obstacles;
import io.hcp.core.internal.plan.PlannedWork;
import io.hcp.core.internal.plan.WorkStep;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.spec.AssignedEndpoint;
import java.time.Duration;
import java.util.stream.Collectors;

/**
 * Brings a tenant to a description within a step that has changed what its pods need, by a plan of its own.
 *
 * @param outer what that step works with
 */
record Convergence(StepContext outer) {
    /** Longer than a replica takes to end. */
    private static final Duration ENDING = Duration.ofMinutes(3);

    /** Plans; returns what carries out steps of that plan. */
    ClusterSteps plan(TenantControlPlane wanted) {
        TenantCache cache = outer.cache();
        Found found = new Observation(cache, outer.cluster()).find();
        TenantControlPlane stored = cache.resource().record().spec();
        if (!AssignedEndpoint.isSame(stored.withKubernetesVersion(wanted.kubernetesVersion()), wanted)) {
            throw outer.approved().changed();
        }
        PlannedWork work = new ClusterPlanning(cache, outer.cluster(), outer.time())
                .plan(PlanKind.RECONCILE, wanted, found, false, RequestedChanges.NONE);
        Obstacles.requireNone(work.plan().obstacles());
        return new ClusterSteps(cache, outer.cluster(), outer.time(), outer.lease(), work);
    }

    /** Returns once every pod is as it should be, no former replica is left, and the tenant has what nodes read. */
    String run(TenantControlPlane wanted) {
        ClusterSteps steps = plan(wanted);
        for (WorkStep work : steps.context().planned().steps()) {
            if (work.task() != ClusterTask.APPLY_MANIFESTS) {
                StepActivity.show(work.id());
                String unused = steps.carryOut(work);
            }
        }
        if (!steps.context().isPlanned(ClusterTask.AWAIT_ROLLOUT)) {
            String unused = steps.carryOut(ClusterTask.AWAIT_ROLLOUT);
        }
        awaitFormerReplicas();
        String unused = steps.carryOut(ClusterTask.PUBLISH);
        return outer.cache().replicas().stream()
                .map(ClusterObject::name)
                .collect(Collectors.joining(", ", "replicas ", ""));
    }

    /** A Deployment does not count replicas that are ending, and these still answer and write with what they had. */
    void awaitFormerReplicas() {
        ClusterObjects objects = outer.cluster().objects();
        for (ClusterObject pod : objects.listMetadata(
                Kind.POD, Members.replicaLabels(outer.cache().names()))) {
            if (pod.isDeleting()) {
                StepActivity.show("waiting for the end of pod " + pod.name());
                if (!objects.awaitEnd(pod, ENDING)) {
                    throw new HcpException(
                            ErrorKind.TIMEOUT,
                            "former replica " + pod.name() + " did not end within " + ENDING,
                            "see whether its node is there; force its deletion if that is gone for good, then reconcile the tenant");
                }
            }
        }
    }
}
