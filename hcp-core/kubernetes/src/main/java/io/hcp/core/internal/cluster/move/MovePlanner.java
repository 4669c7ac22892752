package io.hcp.core.internal.cluster.move;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.provisioning.ReadinessSteps;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.spec.value.Stores;
import java.util.List;
import java.util.Optional;

/**
 * Adds a move to the end of a plan, so that it starts from a tenant that serves. If the move stops before the switch,
 * the ordinary plan for the source is its rollback. After the switch, the ordinary plan for the target finishes it.
 * Sends no request.
 */
public record MovePlanner(CopySteps copies, MoveSteps steps, ReadinessSteps readiness) {
    private static final String OUTDATED = "deletes the outdated copy of the tenant's data in ";

    /**
     * Adds the steps, and returns the failed preconditions.
     *
     * @param spec the spec with the {@code dataStore} that the user asks for
     * @param known the datastores that may have a copy of the data
     */
    List<Obstacle> plan(
            ClusterPlanBuilder plan, TenantControlPlane spec, List<String> known, Optional<ObservedMove> move) {
        move.ifPresent(observed -> planMove(plan, observed));
        for (String copy : known) {
            if (spec.dataStore().moveFrom().equals(Optional.of(copy))) {
                planStop(plan, copy);
            } else if (!copy.equals(Stores.of(spec))) {
                if (!plan.hasAny(StepTitles.AWAIT_READY)) {
                    plan.add(readiness.awaitReady(), "a copy is deleted only while the tenant serves");
                }
                plan.add(
                        copies.delete(copy).losing(OUTDATED + Stores.describe(copy)),
                        "the spec no longer names that datastore");
            }
        }
        return move.map(ObservedMove::blockers).orElse(List.of());
    }

    private void planMove(ClusterPlanBuilder plan, ObservedMove move) {
        String source = Stores.describe(Stores.of(plan.spec()));
        String target = Stores.describe(move.target());
        plan.add(
                copies.prepare(move.target())
                        .losing(Optional.of(OUTDATED + target).filter(any -> move.replacesCopy())),
                "the tenant moves to " + target);
        plan.add(steps.stopControlPlane(), "no client may write during the copy");
        plan.add(
                steps.copy(move.keys()),
                (move.keys() > 0 ? "about " + move.keys() : "all") + " keys; events are dropped"
                        + (move.reEncrypts()
                                ? "; aesgcm values are encrypted again, so earlier snapshots no longer fit this tenant"
                                : ""));
        plan.add(steps.verify(move.keys()), "every key and value");
        plan.add(steps.fence(), source + " must accept no more writes; it keeps its copy until the move is confirmed");
        plan.add(steps.switchOver(), "from here on, the way back is another move");
        plan.continueAfterMove();
        plan.add(steps.startControlPlane(), "with " + target);
        plan.add(readiness.awaitRollout().qualified(MoveSteps.OCCASION), "of every replica");
        plan.add(readiness.awaitReady().qualified(MoveSteps.OCCASION), "of the whole control plane");
    }

    private void planStop(ClusterPlanBuilder plan, String copy) {
        if (Stores.isDedicated(copy) && plan.observed().hasAny(Kind.STATEFUL_SET)) {
            plan.add(copies.stopEtcd(), "it has only a copy of the tenant's data");
        }
    }

    /** Adds the end of a plan that has brought the tenant back in its source. */
    List<Obstacle> planRollback(ClusterPlanBuilder plan, String target, HcpException failure) {
        planStop(plan, target);
        plan.add(steps.reportFailure(target, failure), "each attempt would interrupt the API again");
        return List.of();
    }
}
