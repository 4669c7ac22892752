package io.hcp.core.internal.machine.process;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ComponentFailedException;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.Component;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.Machine;
import io.hcp.core.internal.gateway.TenantGateways;
import io.hcp.core.internal.machine.state.MachineAddons;
import io.hcp.core.internal.machine.state.MachineBlueprint;
import io.hcp.core.internal.machine.state.Readiness;
import io.hcp.core.internal.machine.state.RecordEditor;
import io.hcp.core.internal.machine.step.LocalStep;
import io.hcp.core.internal.machine.step.StepContext;
import io.hcp.core.internal.plan.HibernationTexts;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;

/** The steps that obtain binaries, and start and stop components. */
public record ProcessSteps(Machine machine, TenantGateways gateways, RecordEditor records, Time time) {
    /**
     * How long a component may take to start. This matches kubeadm's startup probes, which allow 24 failures 10 s
     * apart.
     */
    private static final Duration START_LIMIT = Duration.ofMinutes(4);

    static String startId(Component component) {
        return "start " + component.binaryName();
    }

    static String stopId(Component component) {
        return "stop " + component.binaryName();
    }

    /**
     * Finds, downloads or builds the binaries of the components that the plan starts. The step's duration is marked as
     * unpredictable, because it depends on whether the binaries are already cached.
     */
    LocalStep provide() {
        return LocalStep.of(StepTitles.PROVIDE, Duration.ofMillis(100), this::provideBinaries)
                .unpredictable();
    }

    private String provideBinaries(StepContext context) {
        Blueprint blueprint = blueprint().of(TenantRecord.planned(context.desired(), context.from()));
        List<ComponentBlueprint> components = context.plan().steps().stream()
                .flatMap(step -> step.component().filter(component -> step.id().equals(startId(component))).stream())
                .map(blueprint::of)
                .toList();
        machine.programs().provide(components);
        return components.stream()
                .map(component -> component.component() + " " + component.version())
                .collect(Collectors.joining(", "));
    }

    LocalStep stop(Component component) {
        return LocalStep.of(stopId(component), Duration.ofMillis(1_500), context -> stopNow(context.lease(), component))
                .withComponent(component);
    }

    /** Returns the step that stops all components of a tenant that hibernates, clients first. */
    public LocalStep fallAsleep() {
        return LocalStep.of(HibernationTexts.FALL_ASLEEP, Duration.ofSeconds(3), context -> {
            ProcessPlanner.reversed(EnumSet.allOf(Component.class))
                    .forEach(component -> stopNow(context.lease(), component));
            return "no process is left";
        });
    }

    /** Stops all processes of a component immediately. Other steps call this as part of their work. */
    @CanIgnoreReturnValue
    public String stopNow(Lease lease, Component component) {
        List<String> running = gateways.processes().running().stream()
                .filter(process -> process.component() == component)
                .map(process -> "process " + process.pid())
                .toList();
        gateways.processes().stop(lease, component);
        return "stopped " + (running.isEmpty() ? "no process" : String.join(", ", running));
    }

    LocalStep start(Component component) {
        Duration typical = Duration.ofSeconds(
                switch (component) {
                    case ETCD, KINE, KONNECTIVITY_SERVER -> 1;
                    case KUBE_CONTROLLER_MANAGER, KUBE_SCHEDULER -> 3;
                    case KUBE_APISERVER -> 6;
                });
        return LocalStep.of(startId(component), typical, context -> {
                    String evidence = startNow(context.lease(), component);
                    if (component == Component.KONNECTIVITY_SERVER) {
                        MachineAddons addons = new MachineAddons(gateways, machine.dataStores(), records, time);
                        context.from().ifPresent(before -> addons.prepareTunnel(context.lease(), before));
                    }
                    return evidence;
                })
                .withComponent(component);
    }

    /** Starts a component immediately, and waits until it serves. Other steps call this as part of their work. */
    @CanIgnoreReturnValue
    public String startNow(Lease lease, Component component) {
        if (component == Component.KUBE_APISERVER) {
            // Store the Kubernetes version first. Once the API server runs, it may write objects in this version's
            // format.
            records.edit(lease, TenantRecord::asServed);
        }
        TenantRecord tenant = records.require();
        ComponentBlueprint desired = blueprint().of(tenant, component);
        gateways.processes().start(lease, desired, tenant.ports().of(component));
        StepActivity.show("waiting for a response from "
                + desired.health().url(desired.health().started()));
        if (!time.until(START_LIMIT, () -> gateways.processes().isServing(desired))) {
            throw new ComponentFailedException(
                    ErrorKind.COMPONENT_FAILED,
                    component,
                    "%s of tenant \"%s\" did not respond at %s within %s"
                            .formatted(
                                    component,
                                    tenant.spec().name(),
                                    desired.health().started(),
                                    START_LIMIT),
                    gateways.processes().lastLogLines(component),
                    "see " + gateways.layout().log(component) + "; if the machine is overloaded, run fewer tenants");
        }
        return "version %s is serving at %s"
                .formatted(desired.version(), desired.health().url(""));
    }

    public LocalStep awaitReady() {
        return LocalStep.of(StepTitles.AWAIT_READY, Duration.ofSeconds(3), context -> {
            TenantRecord tenant = records.require();
            new Readiness(tenant.spec().name(), gateways.api(), time)
                    .await(blueprint().of(tenant), START_LIMIT);
            return "all components are ready, and pods can be created";
        });
    }

    private MachineBlueprint blueprint() {
        return new MachineBlueprint(gateways.layout(), machine.dataStores());
    }
}
