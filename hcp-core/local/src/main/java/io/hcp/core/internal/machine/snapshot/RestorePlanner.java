package io.hcp.core.internal.machine.snapshot;

import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.machine.process.MachineImpact;
import io.hcp.core.internal.machine.process.ProcessPlanner;
import io.hcp.core.internal.machine.provisioning.ProvisioningSteps;
import io.hcp.core.internal.machine.state.MachineBlockers;
import io.hcp.core.internal.machine.state.MachineBlueprint;
import io.hcp.core.internal.machine.state.ObservedMachineTenant;
import io.hcp.core.internal.machine.step.LocalStep;
import io.hcp.core.internal.plan.StepReasons;
import io.hcp.core.internal.snapshot.Restoration;
import io.hcp.core.internal.step.StepPlan;
import io.hcp.core.internal.step.StepPlanBuilder;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Plans how to restore a tenant from a snapshot, in place or as a new tenant. Does no I/O. Each instance is used for
 * one plan.
 */
public final class RestorePlanner {
    /** The components that stop only after all their clients. */
    private static final Set<Component> SERVERS = EnumSet.of(Component.KUBE_APISERVER, Component.KINE, Component.ETCD);

    private final RestoreSteps steps;
    private final ProvisioningSteps provisioning;
    private final TenantControlPlane desired;
    private final Map<Component, String> digests;
    private final ObservedMachineTenant observed;
    private final StepPlanBuilder<LocalStep> plan;
    private final ProcessPlanner processes;

    public RestorePlanner(
            RestoreSteps steps,
            ProvisioningSteps provisioning,
            TenantControlPlane desired,
            Blueprint blueprint,
            ObservedMachineTenant observed) {
        this.steps = steps;
        this.provisioning = provisioning;
        this.desired = desired;
        this.digests = MachineBlueprint.digests(blueprint);
        this.observed = observed;
        this.plan = new StepPlanBuilder<>(desired, observed);
        this.processes = new ProcessPlanner(plan, steps.processes(), desired, observed);
    }

    public StepPlan<LocalStep> plan(Restoration restoration) {
        plan.add(steps.verify(restoration), "a damaged snapshot must not replace any data");
        processes.provide(digests.keySet());
        plan.add(
                provisioning.record(context ->
                        next -> restoration.begun(next, context.from().isEmpty())),
                "no API server may start until the restore is complete");
        if (!observed.pkiPresent()) {
            plan.add(steps.takeOver(restoration), "clients and nodes trust the snapshot's CAs");
        }
        if (!observed.pkiPresent() || !observed.outdatedCertificates().isEmpty()) {
            plan.add(provisioning.reissueCertificates(), "certificates may have expired or differ from the spec");
        }
        StepReasons reasons = new StepReasons(desired, observed);
        plan.add(provisioning.admit(), reasons.toAdmit());
        plan.add(
                provisioning.createKey(),
                reasons.toCreateKey(restoration.head().tenant().encryption()));
        planData(restoration);
        plan.add(provisioning.bootstrap(), "the snapshot may lack the bootstrap RBAC");
        if (observed.addonsOutdated()) {
            plan.add(provisioning.writeAddons(), "the snapshot's add-ons or join configuration are outdated");
        }
        plan.add(steps.processes().awaitReady(), "all components must be ready");
        return plan.build(
                PlanKind.RESTORE,
                List.of(),
                new MachineBlockers(desired, observed)
                        .toRestore(restoration.head().tenant().encryption().keys()),
                MachineImpact.apiDowntime(plan.planSteps(), observed),
                digest -> observed.addTo(digest, digests));
    }

    /**
     * Plans replacing the tenant's data. Components that cache the old data are stopped first, and started again
     * afterwards.
     */
    private void planData(Restoration restoration) {
        Set<String> prepared = plan.ids();
        for (Component component : ProcessPlanner.reversed(digests.keySet())) {
            if (!observed.running(component).isEmpty() && !isKept(component)) {
                processes.stop(
                        component,
                        "the stored data will be replaced",
                        SERVERS.contains(component) ? plan.ids() : prepared);
            }
        }
        if (digests.containsKey(Component.ETCD) && !isKept(Component.ETCD)) {
            processes.start(Component.ETCD, "the data is restored into it", plan.ids());
        }
        plan.add(steps.restore(restoration, observed), "from the snapshot");
        if (digests.containsKey(Component.KINE)) {
            processes.start(Component.KINE, "the data is restored", plan.ids());
        }
        if (digests.containsKey(Component.KONNECTIVITY_SERVER)) {
            processes.start(Component.KONNECTIVITY_SERVER, "it must start without cached state", plan.ids());
        }
        processes.start(Component.KUBE_APISERVER, "the data is restored", plan.ids());
        Set<String> served = plan.ids();
        processes.start(Component.KUBE_CONTROLLER_MANAGER, "it must start without cached state", served);
        processes.start(Component.KUBE_SCHEDULER, "it must start without cached state", served);
    }

    /**
     * Returns whether a component keeps running during the restore. Only etcd does, and only if it already has the
     * desired settings. All other components must restart, because they cache the old data.
     */
    private boolean isKept(Component component) {
        return component == Component.ETCD
                && observed.running(component).equals(List.of(digests.getOrDefault(component, "")));
    }
}
