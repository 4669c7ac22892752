package io.hcp.core.internal.step;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.plan.ObservedTenant;
import io.hcp.core.internal.plan.PlanDigest;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Builds the plan of a tenant. Not thread-safe. */
public class StepPlanBuilder<S extends Step> extends StepList<S> {
    private final TenantControlPlane desired;
    private final ObservedTenant observed;

    public StepPlanBuilder(TenantControlPlane desired, ObservedTenant observed) {
        super(observed.took());
        this.desired = desired;
        this.observed = observed;
    }

    /**
     * Builds the plan.
     *
     * @param apiGap how long the tenant's API will be unavailable; zero for a deletion
     * @param facts adds the observed state that the plan depends on to the plan's digest
     */
    public StepPlan<S> build(
            PlanKind kind,
            List<FieldChange> changes,
            List<Obstacle> blockers,
            Duration apiGap,
            Consumer<PlanDigest> facts) {
        PlanDigest digest = new PlanDigest(new Plan(kind, desired, changes, planSteps(), blockers, apiGap, ""));
        facts.accept(digest);
        return new StepPlan<>(
                new Plan(kind, desired, changes, planSteps(), blockers, apiGap, digest.text()),
                steps(),
                observed.record());
    }
}
