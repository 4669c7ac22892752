package io.hcp.core.internal.machine.deletion;

import static io.hcp.core.internal.plan.Blockers.when;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.machine.process.ProcessPlanner;
import io.hcp.core.internal.machine.process.ProcessSteps;
import io.hcp.core.internal.machine.state.ObservedMachineTenant;
import io.hcp.core.internal.machine.step.LocalStep;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.plan.StepReasons;
import io.hcp.core.internal.step.StepPlan;
import io.hcp.core.internal.step.StepPlanBuilder;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Plans the deletion of a local tenant. The plan first stops the processes, clients before servers, and then removes or
 * keeps the data. Does no I/O. Each instance is used for one plan.
 */
public final class DeletionPlanner {
    private final DeletionSteps steps;
    private final TenantControlPlane spec;
    private final ObservedMachineTenant observed;
    private final StepPlanBuilder<LocalStep> plan;
    private final ProcessPlanner processes;

    /**
     * Creates a planner for the tenant's stored spec. If {@code tenant.yaml} is unreadable, {@code spec} has only the
     * tenant's name, and the plan removes the data.
     */
    public DeletionPlanner(
            DeletionSteps steps, ProcessSteps processSteps, TenantControlPlane spec, ObservedMachineTenant observed) {
        this.steps = steps;
        this.spec = spec;
        this.observed = observed;
        this.plan = new StepPlanBuilder<>(spec, observed);
        this.processes = new ProcessPlanner(plan, processSteps, spec, observed);
    }

    public StepPlan<LocalStep> plan() {
        StepReasons reasons = new StepReasons(spec, observed);
        // Take the snapshot before marking the tenant as being deleted. If the snapshot fails, a reconcile can then
        // restart the tenant.
        if (observed.leavesSnapshot()) {
            stop(EnumSet.complementOf(EnumSet.of(Component.ETCD)));
            plan.add(steps.takeLastSnapshot(), "the deletion policy is Snapshot");
        }
        plan.add(steps.markDeleting(observed), reasons.toMarkDeleting());
        stop(EnumSet.allOf(Component.class));
        Optional<String> leavesDataStore = spec.dataStore().name().map(StepReasons::toLeave);
        if (observed.retainsData()) {
            plan.add(steps.exclude(), leavesDataStore);
            plan.add(steps.retainData(), reasons.toRetain());
        } else {
            plan.add(steps.wipe(), leavesDataStore);
            plan.add(steps.removeData(), "certificates, datastore, logs");
        }
        return plan.build(
                PlanKind.DELETE,
                List.of(),
                Blockers.list(nameless(), retainedBefore(), unreadable()),
                Duration.ZERO,
                digest -> observed.addTo(digest, Map.of()));
    }

    private void stop(Set<Component> components) {
        Set<String> before = plan.ids();
        for (Component component : ProcessPlanner.reversed(components)) {
            if (!observed.running(component).isEmpty() && !processes.isStopped(component)) {
                processes.stop(component, "the tenant is being deleted", before);
            }
        }
    }

    private Optional<Obstacle> nameless() {
        return when(
                observed.retainsData() && spec.tenantId().isEmpty(),
                ErrorKind.BLOCKED,
                tenant() + " has no tenantId, which is needed to retain its data",
                "apply the tenant's spec first, which assigns an id");
    }

    private Optional<Obstacle> retainedBefore() {
        return when(
                observed.retainsData() && observed.retained(),
                ErrorKind.BLOCKED,
                "retained data already exists under the id of " + tenant(),
                "move the directory retained/%s-%s out of the data directory, and keep it if its data may be needed"
                        .formatted(spec.name(), spec.tenantId().orElse("")));
    }

    private Optional<Obstacle> unreadable() {
        boolean silent = spec.dataStore().name().isEmpty()
                && observed.running(Component.ETCD).isEmpty();
        if (!observed.leavesSnapshot() || !silent) {
            return Optional.empty();
        }
        return Optional.of(
                observed.datastorePresent()
                        ? new Obstacle(
                                ErrorKind.BLOCKED,
                                "the etcd of " + tenant() + " is not running, so the final snapshot cannot be taken",
                                spec.lifecycle().mayHibernate()
                                        ? "call wake(\"%s\") first, which starts etcd".formatted(spec.name())
                                        : "call reconcile(\"%s\") first, which starts etcd".formatted(spec.name()))
                        : new Obstacle(
                                ErrorKind.BLOCKED,
                                "the datastore of " + tenant() + " is missing, so the final snapshot cannot be taken",
                                "restore its etcd directory from a backup, or the tenant from a snapshot; if you have neither,"
                                        + " set spec.lifecycle.deletionPolicy to Delete in its tenant.yaml"));
    }

    private String tenant() {
        return "tenant \"" + spec.name() + "\"";
    }
}
