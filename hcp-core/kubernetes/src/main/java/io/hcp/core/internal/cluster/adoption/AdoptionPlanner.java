package io.hcp.core.internal.cluster.adoption;

import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.deletion.DeletionSteps;
import io.hcp.core.internal.cluster.provisioning.ProvisioningPlanner;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.step.ClusterPlan;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.plan.Changes;
import io.hcp.core.internal.spec.TenantRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Orders the steps that adopt a tenant from Kamaji, hand the tenant back, or confirm the adoption. All steps are
 * idempotent, so an interrupted plan can restart from the beginning. Planning makes no API calls.
 */
public record AdoptionPlanner(
        AdoptionSteps adoption,
        HandBackSteps handBack,
        KamajiRemoval removal,
        ProvisioningPlanner provisioning,
        DeletionSteps deletion) {
    /** Plans the replacement of Kamaji's pods, which keep serving until the new pods are ready. */
    ClusterPlan adopt(ClusterPlanBuilder plan, PlanKind kind, List<String> lostFlags, List<Obstacle> blockers) {
        TenantControlPlane spec = plan.spec();
        plan.add(provisioning.spec().record(plan), "with the tenant's current address, ports and key prefix");
        plan.add(adoption.pause(), "and copy its objects to Secret " + new TenantNames("", spec.name()).adoption());
        plan.add(
                adoption.adoptKeys(),
                "the CAs and the service-account key are kept, so that nodes, kubeconfigs and tokens keep working");
        plan.add(
                adoption.adoptData(),
                "the data stays below /%s/ in datastore %s"
                        .formatted(
                                spec.tenantId().orElse(""),
                                spec.dataStore().name().orElse("")));
        plan.add(provisioning.certificates().issue(), "the new pods need them");
        plan.add(adoption.orphanDeployment(), "the new Deployment needs its name; its pods keep serving");
        plan.add(
                provisioning.controlPlane().start(),
                "version " + spec.kubernetesVersion() + ", alongside Kamaji's pods"
                        + (lostFlags.isEmpty() ? "" : "; without " + String.join(", ", lostFlags)));
        plan.add(provisioning.readiness().awaitRollout(), "of every replica");
        plan.add(adoption.saveAddons(), "so that a hand-back can restore them");
        plan.add(
                provisioning.bootstrap().bootstrap(),
                "and update the objects that kubeadm join reads; the add-on pods are replaced");
        plan.add(adoption.switchService(), "to the new pods; it keeps its address and ports");
        plan.add(adoption.stopPods(), "open connections are closed, and clients reconnect");
        plan.add(provisioning.bootstrap().publish(), "Kamaji's API servers remove it when they shut down");
        plan.add(provisioning.readiness().awaitReady(), "of the whole control plane");
        plan.add(adoption.markAdopted(), "afterwards, confirm the adoption or hand the tenant back");
        if (!spec.addons().manifests().isEmpty()) {
            plan.add(provisioning.manifests().apply(), "they stay if the tenant is handed back");
        }
        return build(plan, kind, plan.changes(), blockers);
    }
    /** Plans handing the tenant back to Kamaji. Deletes nothing in the datastore. */
    ClusterPlan handBack(ClusterPlanBuilder plan, List<Obstacle> blockers) {
        plan.add(handBack.mark(), "its adoption is not confirmed: the tenant goes back to Kamaji, with its data");
        plan.add(handBack.startPods(), "from the copy of its Deployment");
        plan.add(handBack.restoreService(), "to Kamaji's pods; it keeps its address and ports");
        plan.add(handBack.restoreAddons(), "as they were before the adoption; their pods are replaced");
        plan.add(deletion.stopControlPlane(), "open connections are closed, and clients reconnect");
        plan.add(handBack.resume(), "and return the cluster CA Secret to it");
        plan.add(deletion.mark(), "Kamaji manages the tenant again");
        plan.add(deletion.remove(), "only the objects that hcp created");
        return build(plan, PlanKind.DELETE, List.of(), blockers);
    }
    /**
     * Plans the confirmation of an adoption, which removes Kamaji's remaining objects. If the tenant is already being
     * deleted, its deletion policy becomes {@code Retain}, so that its data is kept.
     */
    ClusterPlan confirm(ClusterPlanBuilder plan, List<Obstacle> blockers) {
        TenantControlPlane spec = plan.spec();
        plan.add(
                removal.step(),
                "Kamaji's TenantControlPlane (remove it from Git too) and Secrets; use %1$s-kubeconfig instead of %1$s-admin-kubeconfig"
                        .formatted(spec.name()));
        TenantControlPlane next =
                plan.observed().record().filter(TenantRecord::deleting).isPresent()
                        ? spec.withLifecycle(lifecycle -> lifecycle.deletionPolicy(DeletionPolicy.RETAIN))
                        : spec;
        return build(plan, PlanKind.RECONCILE, Changes.between(Optional.of(spec), next), blockers);
    }

    private static ClusterPlan build(
            ClusterPlanBuilder plan, PlanKind kind, List<FieldChange> changes, List<Obstacle> blockers) {
        return new ClusterPlan(plan.build(kind, changes, blockers, Duration.ZERO, digest -> {}));
    }
}
