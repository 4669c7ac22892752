package io.hcp.core.internal.engine;

import io.hcp.api.ControlPlane;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.execute.Execution;
import io.hcp.core.internal.spec.AssignedEndpoint;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.UpdatedSpec;
import io.hcp.core.internal.spec.value.TenantMetadata;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/** Changes the stored spec of a tenant without overwriting the changes of other clients. Thread-safe. */
public final class Updates {
    /** How long an update waits for other operations on the tenant. This is longer than a normal rollout. */
    private static final Duration WAIT = Duration.ofMinutes(15);

    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Engine engine;
    private final EngineBackend backend;
    private final Time time;

    public Updates(Engine engine) {
        this.engine = engine;
        this.backend = engine.backend();
        this.time = backend.time();
    }

    /**
     * Returns the plan for changing a spec that the caller has read.
     *
     * @throws HcpException with kind {@code PLAN_STALE} if {@code current} is no longer the stored spec
     */
    public Plan plan(TenantControlPlane current, UnaryOperator<TenantControlPlane> change) {
        SpecValidator.checkName(current.name());
        UnaryOperator<TenantControlPlane> ifCurrent = stored -> {
            if (!AssignedEndpoint.isSame(stored, current) || !TenantMetadata.isSame(stored, current)) {
                throw new HcpException(
                        ErrorKind.PLAN_STALE,
                        "the spec of tenant \"" + current.name() + "\" has changed since it was read",
                        "read it again with get, and make a new plan");
            }
            return change.apply(stored);
        };
        return request(current.name(), ifCurrent)
                .planning()
                .apply(backend.tenant(current.name()))
                .plan();
    }

    private Request request(String name, UnaryOperator<TenantControlPlane> change) {
        UnaryOperator<TenantControlPlane> checked = SpecChanges.inPlace(change, backend.namespace());
        return Request.update(name, stored -> UpdatedSpec.adjust(stored, checked.apply(stored)));
    }

    /** Starts an update as soon as the tenant is free, and returns once the changed spec is stored. */
    public ControlPlane update(String name, UnaryOperator<TenantControlPlane> change) {
        SpecValidator.checkName(name);
        long deadline = time.nanoTime() + WAIT.toNanos();
        while (true) {
            requireNoDeletion(name, deadline);
            try {
                return attempt(request(name, change));
            } catch (HcpException e) {
                boolean contended = e.kind() == ErrorKind.LOCKED || e.kind() == ErrorKind.CONFLICT;
                if (!contended || time.left(deadline).isZero() || isSupervisedElsewhere(name)) {
                    throw e;
                }
            }
            engine.runningExecution(name)
                    .ifPresentOrElse(
                            running -> join(running.completion(), time.left(deadline)),
                            // The random part keeps one process from always winning the lease.
                            () -> time.pause(PAUSE.plusMillis(backend.random().nextLong(PAUSE.toMillis()))));
        }
    }

    /**
     * Waits for a deletion in this process, and throws if another process deletes the tenant. Competing for the lease
     * would interrupt the deletion, so a caller that keeps updating could delay it for ever.
     */
    private void requireNoDeletion(String name, long deadline) {
        engine.runningExecution(name)
                .filter(running -> running.plan().kind() == PlanKind.DELETE)
                .ifPresent(deletion -> join(deletion.completion(), time.left(deadline)));
        if (backend.tenant(name).isDeleting()) {
            throw new HcpException(
                    ErrorKind.DELETING, "tenant \"" + name + "\" is being deleted", "create it again once it is gone");
        }
    }

    /** Returns whether another process holds the tenant's lease, and will keep it until that process exits. */
    private boolean isSupervisedElsewhere(String name) {
        return backend.watchesOver() && !engine.holds(name);
    }

    private ControlPlane attempt(Request request) {
        AtomicReference<Replanning> begun = new AtomicReference<>();
        Execution execution = engine.begin(request, begun::set);
        Replanning plans = Objects.requireNonNull(begun.get());
        CompletableFuture<Void> recorded = plans.whenRecorded();
        CompletableFuture<Void> ended = execution.completion();
        while (!recorded.isDone() && !ended.isDone()) {
            join(CompletableFuture.anyOf(recorded, ended), WAIT);
        }
        if (!recorded.isDone()) {
            execution.await(WAIT); // The operation has failed before it stored the spec. This throws the cause.
        }
        return new Handle(engine, plans.desired(), Optional.of(execution));
    }

    /** Waits until the future completes in any way, or until the limit has passed. */
    private void join(CompletableFuture<?> end, Duration limit) {
        try {
            time.join(end, limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Time.cancelled();
        } catch (ExecutionException | TimeoutException e) {
            // The caller checks the state again.
        }
    }
}
