package io.hcp.core.internal.machine.provisioning;

import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.machine.process.MachineImpact;
import io.hcp.core.internal.machine.process.ProcessPlanner;
import io.hcp.core.internal.machine.process.ProcessSteps;
import io.hcp.core.internal.machine.state.MachineBlockers;
import io.hcp.core.internal.machine.state.MachineBlueprint;
import io.hcp.core.internal.machine.state.ObservedMachineTenant;
import io.hcp.core.internal.machine.step.LocalStep;
import io.hcp.core.internal.plan.Changes;
import io.hcp.core.internal.plan.HibernationTexts;
import io.hcp.core.internal.plan.StepReasons;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.SleepTimes;
import io.hcp.core.internal.step.StepPlan;
import io.hcp.core.internal.step.StepPlanBuilder;
import io.hcp.konnectivity.TunnelServer;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Plans the steps that make a local tenant match its spec. Does no I/O. Each instance is used for one plan. */
public final class ProvisioningPlanner {
    private final ProvisioningSteps steps;
    private final TenantControlPlane desired;
    private final Blueprint blueprint;
    private final ObservedMachineTenant observed;
    private final StepPlanBuilder<LocalStep> plan;
    private final ProcessPlanner processes;
    private final StepReasons reasons;
    private final Map<Component, String> digests;
    private final Set<Component> starting;

    /**
     * Creates a planner. The defaults of {@code desired} must already be resolved. The ports in {@code blueprint} are
     * meaningful only for an existing tenant, because a new tenant has no ports assigned yet.
     */
    public ProvisioningPlanner(
            ProvisioningSteps steps,
            ProcessSteps processSteps,
            TenantControlPlane desired,
            Blueprint blueprint,
            ObservedMachineTenant observed) {
        this.steps = steps;
        this.desired = desired;
        this.blueprint = blueprint;
        this.observed = observed;
        this.plan = new StepPlanBuilder<>(desired, observed);
        this.processes = new ProcessPlanner(plan, processSteps, desired, observed);
        this.reasons = new StepReasons(desired, observed);
        this.digests = MachineBlueprint.digests(blueprint);
        this.starting = starting();
    }

    /** Makes the plan. {@code now} decides whether the tenant's awake hours let it run. */
    public StepPlan<LocalStep> plan(PlanKind kind, Instant now) {
        boolean sleeps = new SleepTimes(desired).isAsleep(now);
        boolean needsProcesses = !sleeps || hasWorkForProcesses();
        if (needsProcesses) {
            planSteps();
        } else {
            plan.add(steps.record(), reasons.toRecord());
            planCertificates(plan.ids());
        }
        if (sleeps && (needsProcesses || !observed.running().isEmpty())) {
            plan.add(processes.steps().fallAsleep(), HibernationTexts.toFallAsleep(desired));
        }
        return plan.build(
                kind,
                Changes.between(observed.record().map(TenantRecord::spec), desired),
                new MachineBlockers(desired, observed).toApply(),
                sleeps ? Duration.ZERO : MachineImpact.apiDowntime(plan.planSteps(), observed),
                digest -> observed.addTo(digest, digests));
    }

    /** Returns whether a tenant that should sleep must first run, because it has never run with this spec. */
    private boolean hasWorkForProcesses() {
        return !observed.bootstrapped()
                || observed.retained()
                || observed.addonsOutdated()
                || reasons.toCreateKey().isPresent()
                || observed.record()
                        .map(record -> new SleepTimes(record.servedSpec()).withoutLifecycle())
                        .filter(new SleepTimes(desired).withoutLifecycle()::equals)
                        .isEmpty();
    }

    private Set<Component> starting() {
        Set<Component> components = EnumSet.noneOf(Component.class);
        digests.forEach((component, digest) -> {
            boolean outdated = component == Component.KONNECTIVITY_SERVER && isTunnelOutdated();
            if (outdated || !observed.running(component).equals(List.of(digest))) {
                components.add(component);
            }
        });
        return components;
    }

    private boolean isTunnelOutdated() {
        return observed.outdatedCertificates().contains(TunnelServer.CERTIFICATE);
    }

    private void planSteps() {
        planRecord();
        planFiles();
        planTunnel();
        planRestarts();
        plan.add(steps.reclaimSpace(), observed.shortage());
        if (!observed.bootstrapped()) {
            plan.add(steps.bootstrap(), "administrators and health checks need the bootstrap RBAC");
        }
        if (observed.addonsOutdated()) {
            plan.add(steps.writeAddons(), "the add-ons or the join configuration are outdated");
        }
        if (!plan.isEmpty()) {
            plan.add(processes.steps().awaitReady(), "all components must be ready");
        }
        plan.add(steps.revokeLogins(), reasons.toRevoke());
    }

    /**
     * Plans storing the spec and obtaining the binaries. For a new tenant the spec is stored first, so that the tenant
     * exists while its binaries are obtained. For a tenant with data the spec is stored afterwards, so that the
     * previous spec and deletion policy stay in effect if a binary is unavailable.
     */
    private void planRecord() {
        Optional<String> reason = reasons.toRecord();
        if (observed.retained()) {
            plan.add(steps.bringBack(), "the data was retained when the tenant was deleted");
        } else if (!observed.hasLeftAnything()) {
            plan.add(steps.record(), reason);
        }
        if (!starting.isEmpty()) {
            processes.provide(starting);
        }
        if (!plan.has(StepTitles.RECORD)) {
            plan.add(steps.record(), reason);
        }
    }

    private void planFiles() {
        Set<String> recorded = plan.ids();
        planCertificates(recorded);
        plan.add(steps.admit(), reasons.toAdmit(), recorded);
        plan.add(steps.createKey(), reasons.toCreateKey());
    }

    private void planCertificates(Set<String> recorded) {
        if (!observed.pkiPresent()) {
            plan.add(steps.createCertificates(), "the tenant needs its own CAs", recorded);
        } else if (observed.retained()) {
            // Always plan this step for a deleted tenant that is recreated. Its kept certificates can be checked only
            // after its directory has been moved back.
            plan.add(
                    steps.reissueCertificates(),
                    "retained certificates may have expired or differ from the spec",
                    recorded);
        } else if (!observed.outdatedCertificates().isEmpty()) {
            if (isTunnelOutdated()
                    && !observed.running(Component.KONNECTIVITY_SERVER).isEmpty()) {
                // Stop the Konnectivity server before reissuing. Otherwise an interrupted operation could leave the
                // server running with the old certificate.
                processes.stop(Component.KONNECTIVITY_SERVER, "it reads its certificate only at startup", recorded);
            }
            plan.add(
                    steps.reissueCertificates(),
                    "missing or outdated: " + String.join(", ", observed.outdatedCertificates()));
        }
    }

    /**
     * Plans the steps for the Konnectivity server. They come before the other restarts, because an API server that uses
     * Konnectivity must not start until the Konnectivity server runs and agents have connected.
     */
    private void planTunnel() {
        Component server = Component.KONNECTIVITY_SERVER;
        boolean changes = starting.contains(server);
        if (changes && !observed.running(server).isEmpty() && !processes.isStopped(server)) {
            processes.stop(server, "its configuration has changed", plan.ids());
        }
        boolean agentsMayLack = blueprint.components().containsKey(server)
                && starting.contains(Component.KUBE_APISERVER)
                && observed.addonsOutdated();
        if (changes || agentsMayLack) { // The start step leaves an up-to-date server running.
            processes.start(server, "version " + blueprint.of(server).version(), plan.ids());
        }
    }

    private void planRestarts() {
        Set<String> prepared = plan.ids();
        Set<Component> others = EnumSet.noneOf(Component.class);
        others.addAll(starting);
        others.remove(Component.KONNECTIVITY_SERVER);
        for (Component component : ProcessPlanner.reversed(others)) {
            int running = observed.running(component).size();
            if (running > 0) {
                processes.stop(
                        component,
                        running > 1 ? "more than one process is running" : "its configuration has changed",
                        prepared);
            }
        }
        for (Component component : others) {
            processes.start(component, "version " + blueprint.of(component).version(), prepared);
        }
        for (Component component : observed.running().keySet()) {
            if (!blueprint.components().containsKey(component)) {
                processes.stop(component, "the spec no longer needs this component", plan.ids());
            }
        }
    }
}
