package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.consistency.DataCheck;
import io.hcp.core.internal.cluster.etcd.VolumeSteps;
import io.hcp.core.internal.cluster.pki.CaPresence;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.record.RunningVersion;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.state.DataRecords;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.ObservedChanges;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.step.ClusterPlan;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.step.StepPlan;
import java.util.Optional;

/** Observes a tenant, and plans how to bring it to a spec. */
public record Provisioner(
        ObservedChanges changes,
        SpecReferences references,
        TenantInspector inspector,
        TenantObserver observer,
        DataCheck data,
        VolumeSteps volumes,
        ProvisioningPlanner planner) {
    /** Creates the plan for a spec whose defaults are resolved. The spec may differ from the stored spec. */
    public ClusterPlan plan(
            PlanKind kind, TenantControlPlane desired, StoredTenant stored, RequestedChanges requested) {
        return plan(kind, desired, stored, requested, stored.isChangedBy(desired));
    }
    /**
     * Creates the plan for a spec that has already passed validation. Skips the checks that apply only to changed
     * specs, and does not move the tenant to a newer version of the pod templates.
     */
    public ClusterPlan planAccepted(TenantControlPlane spec, StoredTenant stored, RequestedChanges requested) {
        return plan(PlanKind.RECONCILE, spec, stored, requested, false);
    }

    private ClusterPlan plan(
            PlanKind kind,
            TenantControlPlane resolved,
            StoredTenant stored,
            RequestedChanges requested,
            boolean isChange) {
        TenantControlPlane spec = stored.located(resolved);
        long changesSeen = changes.count();
        data.require(spec, stored.secrets());
        if (isChange) {
            references.require(spec, stored);
        } else {
            references.requireAgain(spec, stored);
        }
        inspector.manifests().requireAdded(spec, stored);
        TenantControlPlane running = requested
                .upgrade()
                .map(change -> RunningVersion.specAt(spec, change.running()))
                .orElse(spec);
        ObservedClusterTenant observed = observer.observe(stored, running, inspector.observe(running));
        Optional<Finding> silence = inspector.probe().diagnoseSilence(stored.deployment());
        if (observed.authorities() == CaPresence.ABSENT) {
            references.requireAuthorities(spec);
        }
        Optional<DesiredObjects> desired =
                observer.render(stored, running, isChange && requested.upgrade().isEmpty());
        ClusterPlanBuilder plan = new ClusterPlanBuilder(resolved, desired, observer.withAdmission(observed, desired));
        plan.setStoredDataStore(stored.requestedDataStore());
        StepPlan<ClusterStep> steps =
                planner.plan(kind, plan, requested.withVolumes(volumes.observe(spec, stored, observed.repairs())));
        if (steps.plan().obstacles().isEmpty()) {
            DataRecords.requireNoOrphanedRecord(stored.secrets(), spec, record -> true);
        }
        return new ClusterPlan(steps, changesSeen, silence);
    }
}
