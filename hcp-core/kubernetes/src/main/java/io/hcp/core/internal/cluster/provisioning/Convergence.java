package io.hcp.core.internal.cluster.provisioning;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.manifests.ManifestSteps;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.ClusterPlan;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.plan.Obstacles;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.spec.AssignedEndpoint;
import java.util.stream.Collectors;

/**
 * Reconciles a tenant to a spec from within a step of an upgrade, by creating and running a nested plan.
 */
public record Convergence(
        TenantResourceClient resource, ObjectCache cache, TenantReader reader, Provisioner provisioner) {

    /**
     * Creates the nested plan and returns its context. {@code desired} may differ from the stored spec only in its
     * Kubernetes version.
     */
    public StepContext plan(StepContext outer, TenantControlPlane desired) {
        StoredTenant stored = reader.read();
        if (!AssignedEndpoint.isSame(
                resource.record().spec().withKubernetesVersion(desired.kubernetesVersion()), desired)) {
            throw outer.changedMeanwhile();
        }
        ClusterPlan plan = provisioner.planAccepted(desired, stored, RequestedChanges.NONE);
        Obstacles.requireNone(plan.plan().obstacles());
        return outer.nested(plan.steps());
    }
    /**
     * Stores the spec and updates the Secrets that the tenant's pods mount, without replacing any pod. Returns the
     * context of the nested plan.
     */
    public StepContext prepare(StepContext outer, TenantControlPlane desired) {
        StepContext context = plan(outer, desired);
        ProvisioningPlanner planner = provisioner.planner();
        planner.spec().record().run(context);
        if (context.isPlanned(StepTitles.CREATE_KEY)) { // The spec was edited while the outer step was interrupted.
            planner.encryption().createKey().run(context);
        }
        planner.certificates().issue().run(context);
        return context;
    }
    /**
     * Runs the nested plan. Returns once all pods are up to date, all old replicas are gone, and the objects that nodes
     * read are written to the tenant.
     */
    @CanIgnoreReturnValue
    public String run(StepContext outer, TenantControlPlane desired) {
        StepContext context = plan(outer, desired);
        for (ClusterStep step : context.plan().steps()) {
            if (!step.id().equals(ManifestSteps.APPLY)) {
                StepActivity.show(step.id());
                step.run(context);
            }
        }
        if (!context.isPlanned(StepIds.AWAIT_ROLLOUT)) {
            provisioner.planner().readiness().awaitRollout().run(context);
        }
        provisioner.planner().readiness().awaitOldReplicas();
        provisioner.planner().bootstrap().publish().run(context);
        return cache.replicas().stream().map(PodView::name).collect(Collectors.joining(", ", "replicas ", ""));
    }
}
