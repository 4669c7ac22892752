package io.hcp.core.internal.engine;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.spi.ChangeRequest;
import io.hcp.api.spi.PreparedPlan;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.spec.AssignedEndpoint;
import io.hcp.core.internal.spec.value.TenantMetadata;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A requested operation on a tenant. The engine plans the operation while it holds the tenant's lease, and plans it
 * again after a write conflict.
 *
 * @param confirm runs before the first plan under the lease, but not before later plans; throws to abort the operation
 * @param planning computes the plan
 * @param approved the plan that the caller approved, if any; it must still be current when execution starts
 * @param inProgress whether some steps may already have run
 * @param unasked whether this is a background reconcile, which any operation that a caller requests can cancel
 */
record Request(
        String tenant,
        PlanKind kind,
        Runnable confirm,
        Function<EngineTenant, PreparedPlan> planning,
        Optional<Plan> approved,
        boolean inProgress,
        boolean unasked,
        Existence existence) {
    private static final Set<ErrorKind> MOVED = EnumSet.of(ErrorKind.INVALID_SPEC, ErrorKind.NOT_FOUND);

    private Request(String tenant, PlanKind kind, Function<EngineTenant, PreparedPlan> planning) {
        this(tenant, kind, () -> {}, planning, Optional.empty(), false, false, Existence.ANY);
    }

    /** Whether a request needs the tenant to exist. */
    enum Existence {
        ANY,
        ABSENT,
        PRESENT
    }

    /** Returns a request that replaces the spec, and adds its labels and annotations to the stored ones. */
    static Request apply(TenantControlPlane submitted) {
        return new Request(
                submitted.name(),
                PlanKind.APPLY,
                tenant -> tenant.planChange(stored -> TenantMetadata.merge(submitted, stored)));
    }

    /** Like {@link #apply}, but fails if the tenant exists. */
    static Request create(TenantControlPlane submitted) {
        return apply(submitted).requiring(Existence.ABSENT);
    }

    /** Returns a request that changes the stored spec. Each plan reads the spec and calls {@code change} again. */
    static Request update(String name, UnaryOperator<TenantControlPlane> change) {
        return new Request(
                        name,
                        PlanKind.APPLY,
                        tenant -> tenant.planChange(stored -> change.apply(stored.orElseThrow(() -> missing(name)))))
                .requiring(Existence.PRESENT);
    }

    private static HcpException missing(String name) {
        return new HcpException(
                ErrorKind.NOT_FOUND, "tenant \"" + name + "\" does not exist", "check the name, or create the tenant");
    }

    static Request reconcile(String name) {
        return new Request(name, PlanKind.RECONCILE, tenant -> tenant.plan(new ChangeRequest.Reconcile()));
    }

    static Request reconcileInBackground(String name) {
        Request same = reconcile(name);
        return new Request(name, same.kind, same.confirm, same.planning, same.approved, false, true, same.existence);
    }

    static Request delete(String name) {
        return new Request(name, PlanKind.DELETE, tenant -> tenant.plan(new ChangeRequest.Delete()));
    }

    static Request restore(String name, SnapshotSource snapshot) {
        return new Request(
                name,
                PlanKind.RESTORE,
                snapshot.confirm(),
                tenant -> tenant.planRestore(snapshot),
                Optional.empty(),
                false,
                false,
                Existence.ANY);
    }

    static Request approved(Plan plan) {
        String name = plan.wanted().name();
        Request same = switch (plan.kind()) {
            case APPLY -> new Request(name, PlanKind.APPLY, tenant -> tenant.planChange(stored -> plan.wanted()));
            case RECONCILE -> reconcile(name);
            case DELETE -> delete(name);
            case RESTORE ->
                throw new IllegalArgumentException(
                        "a restore plan cannot be applied, because it does not contain the snapshot: call restore again");
        };
        return new Request(
                name, same.kind, same.confirm, same.planning, Optional.of(plan), false, false, same.existence);
    }

    /**
     * Returns whether this request also cancels operations that other callers have requested. Only a deletion does
     * that. The exception is a deletion from a plan that the caller has approved, since cancelling an operation would
     * make that plan stale.
     */
    boolean cancelsOthers() {
        return kind == PlanKind.DELETE && approved.isEmpty();
    }

    /** Returns whether this request cancels the tenant's running operation. */
    boolean preempts(ActiveTenant other) {
        return !other.isAsked() || (cancelsOthers() && !other.isBeingDeleted());
    }

    /**
     * Computes the plan; the caller must hold the tenant's lease. If a reconcile cannot be planned, the error is passed
     * to the backend, which can show it in the tenant's status.
     */
    PreparedPlan begin(EngineTenant backend, Lease lease) {
        confirm.run();
        try {
            return plan(backend);
        } catch (HcpException e) {
            if (kind == PlanKind.RECONCILE) {
                reportRefusal(backend, lease, e);
            }
            return instead(backend, e).orElseThrow(() -> e);
        }
    }

    /**
     * Returns a fallback plan that uses the last applied spec, after planning with the current spec has failed
     * permanently. Only background reconciles fall back. For other requests the result is empty, so that the caller
     * gets the error.
     */
    private Optional<PreparedPlan> instead(EngineTenant backend, HcpException refusal) {
        if (!unasked || refusal.retryable()) {
            return Optional.empty();
        }
        try {
            return backend.planWithLastSpec(refusal);
        } catch (HcpException e) {
            refusal.addSuppressed(e);
            return Optional.empty();
        }
    }

    private static void reportRefusal(EngineTenant backend, Lease lease, HcpException problem) {
        try {
            backend.refused(lease, problem);
        } catch (HcpException e) {
            problem.addSuppressed(e);
        }
    }

    /**
     * Computes the plan. Throws if the plan that the caller approved is stale, or else if a precondition of the plan is
     * not met.
     */
    PreparedPlan plan(EngineTenant backend) {
        requireAbsent(backend);
        PreparedPlan planned = planned(backend);
        approved.filter(plan -> !isApproved(plan, planned.plan())).ifPresent(plan -> {
            throw stale(tenant);
        });
        Blockers.requireNone(planned.plan().obstacles());
        return planned;
    }

    private PreparedPlan planned(EngineTenant backend) {
        try {
            return planning.apply(backend);
        } catch (HcpException e) {
            // The spec was valid and the tenant existed when the plan was approved, so these errors mean that the plan
            // is stale.
            throw approved.isPresent() && MOVED.contains(e.kind()) ? stale(tenant) : e;
        }
    }

    private boolean isApproved(Plan plan, Plan now) {
        return inProgress
                ? plan.kind() == now.kind() && AssignedEndpoint.isSame(now.wanted(), plan.wanted())
                : plan.digest().equals(now.digest());
    }

    /**
     * Returns a copy of this request that is marked as in progress. Once steps have run, a new plan has fewer steps, so
     * its digest differs from that of the plan that the caller approved. From then on, only the kind of plan and the
     * spec are compared.
     */
    Request begun() {
        return new Request(tenant, kind, confirm, planning, approved, true, unasked, existence);
    }

    /**
     * Returns the request for the plans that follow once the spec is stored. An update must then neither repeat its
     * change, nor overwrite a later change by another client, so it continues as a reconcile. A plan that the caller
     * has approved no longer removes labels, because another client may have added them since.
     */
    Request afterRecord() {
        if (existence == Existence.PRESENT) {
            return reconcile(tenant);
        }
        return approved.filter(plan -> kind == PlanKind.APPLY)
                .map(plan -> new Request(
                        tenant, kind, confirm, apply(plan.wanted()).planning, approved, inProgress, unasked, existence))
                .orElse(this);
    }

    private Request requiring(Existence required) {
        return new Request(tenant, kind, confirm, planning, approved, inProgress, unasked, required);
    }

    /** Throws if this request creates a tenant and another request has already created it. */
    void requireAbsent(EngineTenant backend) {
        if (existence != Existence.ABSENT || inProgress || backend.description().isEmpty()) {
            return;
        }
        if (isBeingDeleted(backend)) {
            throw new HcpException(
                    ErrorKind.DELETING,
                    "tenant \"" + tenant + "\" is being deleted",
                    "create it once get(\"" + tenant + "\") returns empty");
        }
        throw new HcpException(
                ErrorKind.BLOCKED,
                "tenant \"" + tenant + "\" already exists",
                "choose another name, or call apply to change this tenant or to finish its creation");
    }

    private static boolean isBeingDeleted(EngineTenant backend) {
        try {
            return backend.plan(new ChangeRequest.Reconcile()).plan().kind() == PlanKind.DELETE;
        } catch (HcpException e) {
            return false; // Without a plan, the deletion state is unknown. Assume no deletion.
        }
    }

    static HcpException stale(String tenant) {
        return new HcpException(
                ErrorKind.PLAN_STALE,
                "tenant \"" + tenant + "\" has changed since the plan was created",
                "create a new plan, review it, and apply it");
    }
}
