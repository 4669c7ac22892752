package io.hcp.core.internal.cluster.move;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.provisioning.ReadinessSteps;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.spec.value.Stores;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adds a move to the end of a plan, so that it starts from a tenant that serves. If the move stops before the switch,
 * the ordinary plan for the source is its rollback. After the switch, the ordinary plan for the target finishes it.
 * Sends no request.
 */
public record MovePlanner(CopySteps copies, MoveSteps steps, FailureSteps failures, ReadinessSteps readiness) {
    private static final String OUTDATED = "deletes the outdated copy of the tenant's data in ";

    /** Adds the steps, and returns the failed preconditions. */
    List<Obstacle> plan(PlanKind kind, ClusterPlanBuilder plan, ObservedMoves observed) {
        // An apply that changes only other fields must neither repeat a failed move, nor fail because of it.
        boolean asksToMove = kind == PlanKind.APPLY
                && (plan.changesDataStore() || plan.changes().isEmpty());
        List<Obstacle> blockers = new ArrayList<>();
        observed.pending().ifPresent(move -> {
            observed.failed()
                    .filter(failed -> !asksToMove && failed.target().equals(move.target()))
                    .ifPresent(failed -> blockers.add(failed.blocker(plan.spec().name())));
            blockers.addAll(move.blockers());
        });
        if (!blockers.isEmpty() && !asksToMove && hasWork(plan)) {
            plan.add(failures.postpone(), blockers.get(0).problem());
            return List.of();
        }
        observed.pending()
                .ifPresent(move -> planMove(plan, move, observed.copies().contains(move.target())));
        observed.copies().forEach(copy -> planCopy(plan, observed.spec(), copy));
        if (observed.pending().isEmpty() && observed.failed().isPresent()) {
            plan.add(failures.forget(), "the spec no longer asks for it");
        }
        return List.copyOf(blockers);
    }

    private static boolean hasWork(ClusterPlanBuilder plan) {
        return !Set.of(StepIds.AWAIT_ROLLOUT, StepTitles.AWAIT_READY).containsAll(plan.ids());
    }

    private void planCopy(ClusterPlanBuilder plan, TenantControlPlane spec, String copy) {
        if (spec.dataStore().moveFrom().equals(Optional.of(copy))) {
            if (Stores.isDedicated(copy) && plan.observed().hasAny(Kind.STATEFUL_SET)) {
                plan.add(copies.stopEtcd(), "it has only a copy of the tenant's data");
            }
        } else if (!copy.equals(Stores.of(spec))) {
            if (!plan.hasAny(StepTitles.AWAIT_READY)) {
                plan.add(readiness.awaitReady(), "a copy is deleted only while the tenant serves");
            }
            plan.add(
                    copies.delete(copy).losing(OUTDATED + Stores.describe(copy)),
                    "the spec no longer names that datastore");
        }
    }

    private void planMove(ClusterPlanBuilder plan, ObservedMoves.Pending move, boolean replacesCopy) {
        String source = Stores.describe(Stores.of(plan.spec()));
        String target = Stores.describe(move.target());
        plan.add(
                copies.prepare(move.target())
                        .losing(Optional.of(OUTDATED + target).filter(any -> replacesCopy)),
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
        plan.add(readiness.awaitRollout().qualified(StepIds.MOVE), "of every replica");
        plan.add(readiness.awaitReady().qualified(StepIds.MOVE), "of the whole control plane");
    }

    /** Adds the end of a plan that has brought the tenant back in its source. */
    List<Obstacle> planRollback(ClusterPlanBuilder plan, String target, HcpException failure) {
        plan.add(failures.report(target, failure), "each attempt would interrupt the API again");
        return List.of();
    }
}
