package io.hcp.core.internal.machine.plan;

import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.plan.Changes;
import io.hcp.core.internal.plan.PlanBuilder;
import io.hcp.core.internal.plan.PlannedWork;
import io.hcp.core.internal.plan.StepReasons;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.konnectivity.TunnelServer;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Works out what has to be done with a tenant of this machine. Pure: the same input gives the same plan. */
public final class MachinePlanner {
    private final TenantControlPlane wanted;
    private final Blueprint blueprint;
    private final ObservedMachineTenant observed;
    private final PlanBuilder steps;
    private final ProcessSteps processes;
    private final Map<Component, String> digests;
    private final Set<Component> starting;

    private MachinePlanner(TenantControlPlane wanted, Blueprint blueprint, ObservedMachineTenant observed) {
        this.wanted = wanted;
        this.blueprint = blueprint;
        this.observed = observed;
        this.steps = steps(wanted, observed);
        this.processes = new ProcessSteps(steps);
        this.digests = digests(blueprint);
        this.starting = starting();
    }

    private static PlanBuilder steps(TenantControlPlane wanted, ObservedMachineTenant observed) {
        return new PlanBuilder(wanted, observed, new MachineImpact(wanted, observed));
    }

    /**
     * Works out how to bring a tenant to its description. What is in the way is told beside the steps.
     *
     * @param kind what the plan is for
     * @param wanted the description, with its defaults resolved
     * @param blueprint what it means; with ports that count only once the tenant has a record
     * @param observed what is there
     * @return the plan and its work
     */
    public static PlannedWork apply(
            PlanKind kind, TenantControlPlane wanted, Blueprint blueprint, ObservedMachineTenant observed) {
        MachinePlanner planner = new MachinePlanner(wanted, blueprint, observed);
        planner.planToApply();
        return planner.steps.build(
                kind,
                Changes.between(observed.record().map(TenantRecord::spec), wanted),
                new MachineObstacles(wanted, observed).toApply(),
                digest -> observed.addTo(digest, planner.digests));
    }

    /**
     * Works out how to remove a tenant. A tenant whose record cannot be read is removed with its data: nothing says that it
     * should be kept.
     *
     * @param known the stored description, or one that has only the name
     * @param observed what is there
     * @return the plan and its work
     */
    public static PlannedWork delete(TenantControlPlane known, ObservedMachineTenant observed) {
        PlanBuilder steps = steps(known, observed);
        MachineDeletion.plan(steps, known, observed);
        return steps.build(
                PlanKind.DELETE,
                List.of(),
                new MachineObstacles(known, observed).toDelete(),
                digest -> observed.addTo(digest, Map.of()));
    }

    /**
     * Works out how to bring a tenant's data back to a snapshot, or to make the tenant from it.
     *
     * @param wanted the tenant's description, or that of the snapshot
     * @param blueprint what it means
     * @param observed what is there
     * @param savedKeys the encryption keys that the snapshot has
     * @return the plan and its work
     */
    public static PlannedWork restore(
            TenantControlPlane wanted,
            Blueprint blueprint,
            ObservedMachineTenant observed,
            Collection<String> savedKeys) {
        PlanBuilder steps = steps(wanted, observed);
        Map<Component, String> drawn = digests(blueprint);
        MachineRestore.plan(steps, wanted, drawn, observed);
        return steps.build(
                PlanKind.RESTORE,
                List.of(),
                new MachineObstacles(wanted, observed).toRestore(savedKeys),
                digest -> observed.addTo(digest, drawn));
    }

    private static Map<Component, String> digests(Blueprint blueprint) {
        Map<Component, String> digests = new EnumMap<>(Component.class);
        blueprint.components().forEach((component, drawn) -> digests.put(component, drawn.digest()));
        return digests;
    }

    static String names(Set<Component> components) {
        return components.stream().map(Component::binaryName).collect(Collectors.joining(", "));
    }

    private Set<Component> starting() {
        Set<Component> found = EnumSet.noneOf(Component.class);
        digests.forEach((component, digest) -> {
            boolean outdated = component == Component.KONNECTIVITY_SERVER && isTunnelOutdated();
            if (outdated || !observed.running(component).equals(List.of(digest))) {
                found.add(component);
            }
        });
        return found;
    }

    private boolean isTunnelOutdated() {
        return observed.outdatedCertificates().contains(TunnelServer.CERTIFICATE);
    }

    private void planToApply() {
        planRecord();
        planFiles();
        planTunnel();
        planRestarts();
        steps.add(MachineTask.RECLAIM_SPACE, observed.shortage());
        if (!observed.bootstrapped()) {
            steps.add(MachineTask.BOOTSTRAP, "for administrators and for health checks");
        }
        if (observed.addonsOutdated()) {
            steps.add(MachineTask.WRITE_ADDONS, "nodes do not find there what they should");
        }
        if (!steps.isEmpty()) {
            steps.add(MachineTask.AWAIT_READY, "of the whole control plane");
        }
        steps.add(MachineTask.REVOKE_LOGINS, new StepReasons(wanted, observed).toRevoke());
    }

    /**
     * A tenant is there from the first step on, however long it takes to get its programs. If they cannot be had, one that has data keeps
     * the description that it had, and with that its deletion policy.
     */
    private void planRecord() {
        Optional<String> reason = new StepReasons(wanted, observed).toRecord();
        if (observed.retained()) {
            steps.add(MachineTask.BRING_BACK, "it was put aside when the tenant was deleted");
        } else if (!observed.hasLeftAnything()) {
            steps.add(MachineTask.RECORD, reason);
        }
        if (!starting.isEmpty()) {
            steps.add(MachineTask.PROVIDE, "for " + names(starting));
        }
        if (!steps.has(MachineTask.RECORD)) {
            steps.add(MachineTask.RECORD, reason);
        }
    }

    private void planFiles() {
        StepReasons reasons = new StepReasons(wanted, observed);
        Set<String> recorded = steps.ids();
        planCertificates(recorded);
        steps.add(MachineTask.ADMIT, reasons.toAdmit(), recorded);
        steps.add(MachineTask.CREATE_KEY, reasons.toCreateKey());
    }

    private void planCertificates(Set<String> recorded) {
        if (!observed.pkiPresent()) {
            steps.add(MachineTask.CREATE_PKI, "an own CA for the tenant", recorded);
        } else if (observed.retained()) { // whether they are outdated can be seen only once they are back
            steps.add(
                    MachineTask.REISSUE,
                    "those that meanwhile ended, or say something else than they should",
                    recorded);
        } else if (!observed.outdatedCertificates().isEmpty()) {
            if (isTunnelOutdated()
                    && !observed.running(Component.KONNECTIVITY_SERVER).isEmpty()) {
                // First, so that none runs on with the former certificate if the next steps are interrupted.
                steps.add(
                        MachineTask.STOP,
                        Component.KONNECTIVITY_SERVER,
                        "it reads its certificate only once",
                        recorded);
            }
            steps.add(
                    MachineTask.REISSUE, "missing or outdated: " + String.join(", ", observed.outdatedCertificates()));
        }
    }

    /** An API server that calls through the tunnel is started only once its server runs and agents have dialled in. */
    private void planTunnel() {
        Component server = Component.KONNECTIVITY_SERVER;
        boolean changes = starting.contains(server);
        if (changes && !observed.running(server).isEmpty() && !processes.isStopped(server)) {
            steps.add(MachineTask.STOP, server, "it runs with other settings", steps.ids());
        }
        boolean agentsMayLack = blueprint.components().containsKey(server)
                && starting.contains(Component.KUBE_APISERVER)
                && observed.addonsOutdated();
        if (changes || agentsMayLack) { // one that runs as it should is left alone
            steps.add(
                    MachineTask.START, server, "version " + blueprint.of(server).version(), steps.ids());
        }
    }

    private void planRestarts() {
        Set<String> prepared = steps.ids();
        Set<Component> others = EnumSet.noneOf(Component.class);
        others.addAll(starting);
        others.remove(Component.KONNECTIVITY_SERVER);
        for (Component component : ProcessSteps.reversed(others)) {
            int running = observed.running(component).size();
            if (running > 0) {
                processes.stop(
                        component, running > 1 ? "it runs more than once" : "it runs with other settings", prepared);
            }
        }
        for (Component component : others) {
            processes.start(component, "version " + blueprint.of(component).version(), prepared);
        }
        for (Component component : observed.running().keySet()) {
            if (!blueprint.components().containsKey(component)) {
                steps.add(MachineTask.STOP, component, "the tenant is to have none", steps.ids());
            }
        }
    }
}
