package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.step.StepList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The steps that bring a DataStore's etcd to its spec. They run even if a blocker follows, so that it delays no repair. */
public final class StoreEtcdPlan {
    private final StepList<StoreStep> steps;
    private final Optional<Obstacle> blocker;

    StoreEtcdPlan(StepList<StoreStep> steps, Optional<Obstacle> blocker) {
        this.steps = steps;
        this.blocker = blocker;
    }

    Optional<StoreStep> firstExcept(Set<String> ids) {
        return steps.steps().stream().filter(step -> !ids.contains(step.id())).findFirst();
    }

    void requireUnblocked() {
        Blockers.requireNone(blocker.stream().toList());
    }

    /** Returns the plan as users see it. */
    public DataStorePlan preview(String store, List<FieldChange> changes) {
        return new DataStorePlan(
                store,
                changes,
                steps.planSteps(),
                blocker.stream().toList(),
                steps.steps().stream().anyMatch(StoreStep::interruptsTenants));
    }
}
