package io.hcp.core.internal.cluster.plan;

import io.hcp.api.model.Component;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.plan.Changes;
import io.hcp.core.internal.plan.PlanBuilder;
import io.hcp.core.internal.plan.PlanImpact;
import io.hcp.core.internal.plan.PlannedWork;
import io.hcp.core.internal.plan.Task;
import io.hcp.core.internal.plan.WorkStep;
import io.hcp.core.internal.spec.TenantRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The steps by which a tenant comes from Kamaji, goes back, or stays for good. Each does nothing where its work is done, so that an
 * interrupted plan is carried out again from its beginning. Pure.
 *
 * @param wanted the description
 * @param observed what is there of the tenant
 */
public record AdoptionPlan(TenantControlPlane wanted, ObservedClusterTenant observed) implements PlanImpact {

    /**
     * Plans to replace Kamaji's pods. They serve until the new ones are ready.
     *
     * @param kind what the plan is for
     * @param lostFlags flags that Kamaji's pods have and the new ones lack
     * @param obstacles what is in the way
     * @return the plan and its work
     */
    public PlannedWork adopt(PlanKind kind, List<String> lostFlags, List<Obstacle> obstacles) {
        String name = wanted.name();
        PlanBuilder steps = new PlanBuilder(wanted, observed, this);
        steps.add(ClusterTask.RECORD, "with the address, ports and key prefix that the tenant has");
        steps.add(ClusterTask.PAUSE_KAMAJI, "and copy its objects to Secret " + new TenantNames("", name).adoption());
        steps.add(
                ClusterTask.ADOPT_KEYS,
                "authorities and the service-account key stay, so that nodes, kubeconfigs and tokens keep working");
        steps.add(
                ClusterTask.ADOPT_DATA,
                "the data stays below /%s/ in datastore %s"
                        .formatted(
                                wanted.tenantId().orElse(""),
                                wanted.dataStore().name().orElse("")));
        steps.add(ClusterTask.ISSUE, "all that the new pods need");
        steps.add(ClusterTask.ORPHAN_DEPLOYMENT, "its name is needed; its pods keep serving");
        steps.add(
                ClusterTask.START_CONTROL_PLANE,
                "version " + wanted.kubernetesVersion() + ", beside Kamaji's pods"
                        + (lostFlags.isEmpty() ? "" : "; without " + String.join(", ", lostFlags)));
        steps.add(ClusterTask.AWAIT_ROLLOUT, "of every replica");
        steps.add(ClusterTask.SAVE_ADDONS, "for the way back");
        steps.add(ClusterTask.BOOTSTRAP, "and update what kubeadm join reads; the pods of add-ons are replaced");
        steps.add(ClusterTask.SWITCH_SERVICE, "to the new pods; it keeps its address and ports");
        steps.add(ClusterTask.STOP_KAMAJI_PODS, "open connections end, and clients connect again");
        steps.add(ClusterTask.PUBLISH, "Kamaji's API servers remove it when they end");
        steps.add(ClusterTask.AWAIT_READY, "of the whole control plane");
        steps.add(ClusterTask.MARK_ADOPTED, "from then on, confirm the adoption or hand the tenant back");
        if (!wanted.addons().manifests().isEmpty()) {
            steps.add(ClusterTask.APPLY_MANIFESTS, "they stay if the tenant is handed back");
        }
        return steps.build(
                kind, Changes.between(observed.record().map(TenantRecord::spec), wanted), obstacles, digest -> {});
    }

    /** Plans to give the tenant back. Nothing in the datastore is deleted. */
    public PlannedWork handBack(List<Obstacle> obstacles) {
        PlanBuilder steps = new PlanBuilder(wanted, observed, this);
        steps.add(
                ClusterTask.MARK_RETURNING,
                "its adoption is not confirmed: the tenant goes back to Kamaji, with its data");
        steps.add(ClusterTask.START_KAMAJI_PODS, "from the copy of its Deployment");
        steps.add(ClusterTask.RESTORE_SERVICE, "to Kamaji's pods; it keeps its address and ports");
        steps.add(ClusterTask.RESTORE_ADDONS, "as they were before the adoption; their pods are replaced");
        steps.add(ClusterTask.STOP_CONTROL_PLANE, "open connections end, and clients connect again");
        steps.add(ClusterTask.RESUME_KAMAJI, "with its Secret of the cluster's authority");
        steps.add(ClusterTask.MARK_DELETING, "Kamaji has the tenant again");
        steps.add(ClusterTask.REMOVE, "those of this library");
        return steps.build(PlanKind.DELETE, List.of(), obstacles, digest -> {});
    }

    /** Plans to remove what is left of Kamaji. A tenant that is being deleted keeps its data. */
    public PlannedWork confirm(List<Obstacle> obstacles) {
        PlanBuilder steps = new PlanBuilder(wanted, observed, this);
        steps.add(
                ClusterTask.REMOVE_KAMAJI,
                "its TenantControlPlane, which Git must not bring back, and its Secrets: read %1$s-kubeconfig instead of %1$s-admin-kubeconfig"
                        .formatted(wanted.name()));
        boolean isDeleting = observed.record().filter(TenantRecord::deleting).isPresent();
        TenantControlPlane next = isDeleting
                ? wanted.withLifecycle(lifecycle -> lifecycle.deletionPolicy(DeletionPolicy.RETAIN))
                : wanted;
        return steps.build(PlanKind.RECONCILE, Changes.between(Optional.of(wanted), next), obstacles, digest -> {});
    }

    @Override
    public Optional<String> irreversible(Task task, Optional<Component> component) {
        return Optional.of("the tenant cannot go back to Kamaji").filter(any -> task == ClusterTask.REMOVE_KAMAJI);
    }

    @Override
    public Duration apiGap(List<WorkStep> steps) {
        return Duration.ZERO;
    }
}
