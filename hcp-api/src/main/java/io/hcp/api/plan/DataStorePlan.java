package io.hcp.api.plan;

import java.util.List;

/**
 * What applying the spec of a shared datastore would do. {@link #toString()} formats the plan for review. Immutable.
 *
 * <pre>{@code
 * DataStorePlan plan = hcp.sharedDataStores().plan(spec); // changes nothing
 * if (plan.obstacles().isEmpty() && !plan.interruptsTenants()) {
 *     hcp.sharedDataStores().apply(spec);
 * }
 * }</pre>
 *
 * <p>Unlike a {@link Plan}, it is only a preview: applying the spec plans again.
 *
 * @param dataStore the name of the datastore
 * @param changes the spec fields that change
 * @param steps the steps that create or change its servers; none for a datastore that the user runs
 * @param obstacles the blockers that keep the datastore from reaching the spec
 * @param interruptsTenants whether the APIs of its tenants may fail until the steps are done
 */
public record DataStorePlan(
        String dataStore,
        List<FieldChange> changes,
        List<PlanStep> steps,
        List<Obstacle> obstacles,
        boolean interruptsTenants) {
    public DataStorePlan {
        changes = List.copyOf(changes);
        steps = List.copyOf(steps);
        obstacles = List.copyOf(obstacles);
    }

    /** Returns whether the spec is stored already, and no step is needed. */
    public boolean isEmpty() {
        return changes.isEmpty() && steps.isEmpty();
    }

    /** Returns the reasons why steps of this plan cannot be undone. */
    public List<String> irreversible() {
        return steps.stream().flatMap(step -> step.irreversible().stream()).toList();
    }

    /** Returns the plan as human-readable text. */
    @Override
    public String toString() {
        String summary = isEmpty()
                ? (obstacles.isEmpty() ? "nothing to do" : "blocked")
                : PlanLines.count(changes.size(), "change") + ", " + PlanLines.count(steps.size(), "step");
        PlanLines lines = new PlanLines();
        lines.wrapped("Plan for datastore \"" + dataStore + "\": " + summary, "", "  ");
        lines.changes(changes);
        lines.steps(steps);
        if (!steps.isEmpty()) {
            lines.add(
                    "APIs of its tenants: " + (interruptsTenants ? "may be unavailable meanwhile" : "not interrupted"));
        }
        lines.irreversible(irreversible());
        lines.obstacles(obstacles);
        return lines.toString();
    }
}
