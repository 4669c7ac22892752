package io.hcp.core.internal.engine;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.Plan;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationState;
import io.hcp.api.progress.StepState;
import io.hcp.api.spi.TenantHealth;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Computes a tenant's {@code Ready}, {@code Reconciled} and {@code Maintained} conditions. No I/O. */
public final class Conditions {
    private Conditions() {}

    static Condition ready(TenantHealth health) {
        if (health.deleting()) {
            return new Condition(Condition.READY, Status.FALSE, "Deleting", "the tenant is being deleted");
        }
        Optional<Condition> asleep = health.conditions().stream()
                .filter(condition -> condition.isTrue(Condition.HIBERNATED))
                .findFirst();
        if (asleep.isPresent()) {
            return new Condition(
                    Condition.READY,
                    Status.FALSE,
                    asleep.get().reason(),
                    asleep.get().message());
        }
        String threats =
                health.threats().stream().map(threat -> "; warning: " + threat).collect(Collectors.joining());
        return health.waitingFor().isEmpty()
                ? new Condition(
                        Condition.READY,
                        Status.TRUE,
                        "Serving",
                        "the API server responds and pods can be created" + threats)
                : new Condition(
                        Condition.READY,
                        Status.FALSE,
                        "NotServing",
                        "waiting for " + String.join(", ", health.waitingFor()));
    }

    /**
     * Returns the {@code Reconciled} condition, which reports whether the observed state matches the spec.
     *
     * @param drift the plan that a reconcile would execute
     */
    static Condition reconciled(Plan drift, Optional<OperationReport> last) {
        OperationState state = last.map(OperationReport::state).orElse(OperationState.DONE);
        if (state == OperationState.RUNNING) {
            return reconciled(Status.FALSE, "OperationUnderWay", progress(last.orElseThrow()));
        }
        if (!drift.obstacles().isEmpty()) {
            return reconciled(
                    Status.FALSE,
                    "Blocked",
                    drift.obstacles().stream().map(Obstacle::problem).collect(Collectors.joining("; ")));
        }
        if (drift.isEmpty()) {
            return reconciled(Status.TRUE, "AsDescribed", "the control plane matches the stored spec");
        }
        String reason = switch (state) {
            case INTERRUPTED -> "Interrupted";
            case FAILED -> "Failed";
            case CANCELLED -> "Cancelled";
            default -> "Drifted";
        };
        String left = drift.steps().stream()
                .map(step -> step.id() + " (" + step.reason() + ")")
                .collect(Collectors.joining(", "));
        String problem =
                last.flatMap(OperationReport::problem).map(text -> "; " + text).orElse("");
        return reconciled(
                Status.FALSE, reason, "pending steps: " + left + (state == OperationState.DONE ? "" : problem));
    }

    static Condition unknown(String problem) {
        return reconciled(Status.UNKNOWN, "CannotBeTold", problem);
    }

    private static Condition reconciled(Status status, String reason, String message) {
        return new Condition(Condition.RECONCILED, status, reason, message);
    }

    private static String progress(OperationReport operation) {
        long done = operation.steps().stream()
                .filter(step -> step.state() == StepState.DONE)
                .count();
        return "%s: %d of %d steps done"
                .formatted(
                        operation.kind().name().toLowerCase(Locale.ROOT),
                        done,
                        operation.steps().size());
    }

    /** Returns the default {@code Maintained} condition, for backends that do not report their own. */
    static Condition maintainedByBackend(TenantHealth health) {
        return health.supervised()
                ? maintained(true)
                : new Condition(
                        Condition.MAINTAINED,
                        Status.UNKNOWN,
                        "CannotBeTold",
                        "this backend does not report whether a process reconciles the tenant");
    }

    /**
     * Returns the {@code Maintained} condition of a tenant whose components run as processes.
     *
     * @param supervised whether this process supervises the components
     */
    public static Condition maintained(boolean supervised) {
        return supervised
                ? new Condition(
                        Condition.MAINTAINED, Status.TRUE, "Supervised", "this process restarts components that exit")
                : new Condition(
                        Condition.MAINTAINED,
                        Status.FALSE,
                        "NotSupervised",
                        "this process does not supervise the tenant; call maintain(), apply or reconcile to start supervising it");
    }
}
