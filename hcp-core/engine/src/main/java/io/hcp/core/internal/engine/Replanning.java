package io.hcp.core.internal.engine;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.plan.PlanStep;
import io.hcp.api.spi.PreparedPlan;
import io.hcp.core.internal.execute.Recovery;
import io.hcp.core.internal.execute.StepExecutor;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.plan.StepTitles;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Executes steps, and plans again after a conflict or a failure that the backend can recover from. An operation tries
 * at most five plans.
 */
final class Replanning implements StepExecutor, Recovery {
    private static final int ATTEMPTS = 5;

    private volatile Request request;
    private final EngineTenant tenant;
    private final Lease lease;
    private volatile PreparedPlan planned;
    private volatile boolean begun;
    private int attempts;
    private final CompletableFuture<Void> recorded = new CompletableFuture<>();

    Replanning(Request request, EngineTenant tenant, Lease lease, PreparedPlan planned) {
        this.request = request;
        this.tenant = tenant;
        this.lease = lease;
        this.planned = planned;
        recordedUnlessPlanned();
    }

    private void recordedUnlessPlanned() {
        if (planned.plan().steps().stream().noneMatch(step -> step.id().equals(StepTitles.RECORD))) {
            recorded();
        }
    }

    private void recorded() {
        request = request.afterRecord();
        recorded.complete(null);
    }

    /** Returns a future that completes once the operation's spec is stored. It never completes exceptionally. */
    CompletableFuture<Void> whenRecorded() {
        return recorded;
    }

    /** Returns the spec of the current plan. */
    TenantControlPlane desired() {
        return planned.plan().wanted();
    }

    @Override
    public String execute(PlanStep step, PreparedPlan of) {
        String evidence = of.run(step, lease);
        // The PROVIDE step only fetches binaries, so it does not count as a change to the tenant.
        begun |= !step.id().equals(StepTitles.PROVIDE);
        if (step.id().equals(StepTitles.RECORD)) {
            recorded();
        }
        if (step.id().equals(StepTitles.RESTORE)) {
            // The data is restored. If another plan is needed, it must only reconcile and not restore again.
            request = Request.reconcile(request.tenant());
        }
        return evidence;
    }

    @Override
    public Optional<PreparedPlan> instead(HcpException failure) {
        if (++attempts >= ATTEMPTS) {
            return Optional.empty();
        }
        Optional<PreparedPlan> other = failure.kind() == ErrorKind.CONFLICT
                ? Optional.of((begun ? request.begun() : request).plan(tenant))
                : planned.recover(failure, lease);
        other.ifPresent(work -> {
            Blockers.requireNone(work.plan().obstacles());
            planned = work;
            recordedUnlessPlanned();
        });
        return other;
    }

    /** Returns true if the current plan deletes the tenant. */
    boolean isDeletion() {
        return planned.plan().kind() == PlanKind.DELETE;
    }
}
