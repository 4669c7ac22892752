package io.hcp.core.internal.cluster.move;

import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.state.ObservedChanges;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.status.StatusText;
import io.hcp.core.internal.cluster.step.ClusterStep;
import java.time.Duration;

/** The steps for a move that has failed or has to wait. */
public record FailureSteps(TenantResourceClient resource, ObservedChanges changes, CopySteps copies) {
    /** Returns the step that records a failed move, fences its target if that answers, and then fails with the cause. */
    ClusterStep report(String target, HcpException failure) {
        return ClusterStep.of("report failed move", Duration.ofMillis(100), context -> {
            FailedMove failed =
                    new FailedMove(target, StatusText.cut(failure.problem() + " (" + failure.remedy() + ")"));
            resource.edit(context.lease(), failed::on);
            HcpException report = failed.blocker(context.plannedSpec().name()).asException();
            try {
                copies.fence(context, target);
            } catch (HcpException e) {
                report.addSuppressed(e); // The target may be the cause of the failure, and no replica uses it.
            }
            throw report;
        });
    }

    ClusterStep forget() {
        return ClusterStep.of("forget failed move", Duration.ofMillis(100), context -> {
            resource.edit(context.lease(), FailedMove::removeFrom);
            return "annotation " + DataLocation.FAILED_MOVE + " is removed";
        });
    }

    /** Returns the step that requests another reconcile, which starts a blocked move or reports its blocker. */
    ClusterStep postpone() {
        return ClusterStep.of("postpone move", Duration.ZERO, context -> {
            changes.requestReconcile();
            return "until the next reconcile";
        });
    }
}
