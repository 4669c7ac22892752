package io.hcp.core.internal.plan;

import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.plan.PlanStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Builds a plan from steps, each added after all that it waits for. Not thread-safe. */
public final class PlanBuilder {
    private final TenantControlPlane wanted;
    private final ObservedTenant observed;
    private final PlanImpact impact;
    private final List<WorkStep> steps = new ArrayList<>();
    private final Map<String, Set<String>> ancestors = new LinkedHashMap<>();

    /**
     * Begins a plan.
     *
     * @param wanted the description, with its defaults resolved
     * @param observed what is there
     * @param impact what steps mean for the tenant
     */
    public PlanBuilder(TenantControlPlane wanted, ObservedTenant observed, PlanImpact impact) {
        this.wanted = wanted;
        this.observed = observed;
        this.impact = impact;
    }

    /**
     * Adds a step that waits for all that were added before.
     *
     * @param task what it does
     * @param reason why it is needed
     */
    public void add(Task task, String reason) {
        add(task, reason, ids());
    }

    /**
     * Adds a step that waits for all that were added before, if it is needed.
     *
     * @param task what it does
     * @param reason why it is needed; empty if it is not
     */
    public void add(Task task, Optional<String> reason) {
        add(task, reason, ids());
    }

    /**
     * Adds a step, if it is needed.
     *
     * @param task what it does
     * @param reason why it is needed; empty if it is not
     * @param after the ids of the steps that it waits for
     */
    public void add(Task task, Optional<String> reason, Set<String> after) {
        reason.ifPresent(given -> add(task, given, after));
    }

    /**
     * Adds a step.
     *
     * @param task what it does
     * @param reason why it is needed
     * @param after the ids of the steps that it waits for
     */
    public void add(Task task, String reason, Set<String> after) {
        add(task.title(), task, Optional.empty(), reason, after);
    }

    /**
     * Adds a step with a component.
     *
     * @param task what it does
     * @param component to which component
     * @param reason why it is needed
     * @param after the ids of the steps that it waits for
     */
    public void add(Task task, Component component, String reason, Set<String> after) {
        add(WorkStep.id(task, component), task, Optional.of(component), reason, after);
    }

    /**
     * Adds one of several steps of the same task, which waits for all that were added before.
     *
     * @param task what it does
     * @param subject what it does that with; the end of its id
     * @param reason why
     */
    public void addFor(Task task, String subject, String reason) {
        add(task.title() + " " + subject, task, Optional.empty(), reason, ids());
    }

    private void add(String id, Task task, Optional<Component> component, String reason, Set<String> after) {
        Set<String> implied = new HashSet<>();
        after.forEach(before -> implied.addAll(ancestors.getOrDefault(before, Set.of())));
        Set<String> direct = new LinkedHashSet<>(after);
        direct.removeAll(implied);
        implied.addAll(after);
        ancestors.put(id, implied);
        steps.add(new WorkStep(
                task,
                component,
                new PlanStep(
                        id,
                        reason,
                        direct,
                        component,
                        StepDurations.expected(id, task, component, observed.took()),
                        impact.irreversible(task, component))));
    }

    /**
     * Tells whether there is a step.
     *
     * @param id its id
     * @return true if it was added
     */
    public boolean has(String id) {
        return ancestors.containsKey(id);
    }

    /**
     * Tells whether there is a step without a component.
     *
     * @param task what it does
     * @return true if it was added
     */
    public boolean has(Task task) {
        return has(task.title());
    }

    /** {@return true if no step was added} */
    public boolean isEmpty() {
        return steps.isEmpty();
    }

    /** {@return the ids of all steps} */
    public Set<String> ids() {
        return new LinkedHashSet<>(ancestors.keySet());
    }

    /**
     * Ends the plan.
     *
     * @param kind what it is for
     * @param changes the fields that it changes
     * @param obstacles what is in its way
     * @param facts adds to the digest what the plan was worked out from
     * @return the plan and its work
     */
    public PlannedWork build(
            PlanKind kind, List<FieldChange> changes, List<Obstacle> obstacles, Consumer<PlanDigest> facts) {
        List<PlanStep> shown = steps.stream().map(WorkStep::step).toList();
        Duration apiGap = kind == PlanKind.DELETE ? Duration.ZERO : impact.apiGap(steps);
        Plan plan = new Plan(kind, wanted, changes, shown, obstacles, apiGap, "");
        PlanDigest digest = new PlanDigest(plan);
        facts.accept(digest);
        return new PlannedWork(
                new Plan(kind, wanted, changes, shown, obstacles, apiGap, digest.text()), steps, observed.record());
    }
}
