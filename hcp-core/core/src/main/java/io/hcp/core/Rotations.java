package io.hcp.core;

import io.hcp.api.Operation;
import io.hcp.api.RotationStatus;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Rotation;
import io.hcp.api.plan.Plan;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.gateway.TenantRotation;
import io.hcp.core.internal.gateway.TenantRotation.Action;
import io.hcp.core.internal.spec.SpecValidator;
import java.time.Instant;
import java.util.Optional;

/**
 * Rotates the CAs and keys of running tenants in stages. Kubernetes backend only. Thread-safe.
 *
 * <pre>{@code
 * Rotation rotation = Rotation.builder().overlap(Duration.ofDays(7)).build(); // all keys
 * System.out.println(hcp.rotations().plan("acme", rotation));
 * hcp.rotations().start("acme", rotation).await(Duration.ofHours(1));
 * }</pre>
 *
 * <p>The state of a rotation is stored in the under cluster (management cluster). Any reconcile of the tenant continues
 * the rotation, whether this class, {@link HostedControlPlanes#reconcile} or {@link HostedControlPlanes#maintain()}
 * started the reconcile.
 *
 * <p>A rotation includes an overlap period, in which both the old and the new keys are valid. An operation does not
 * wait for that period if more than ten minutes of it remain: the operation ends, and a later reconcile completes the
 * rotation. Otherwise an operation ends when the rotation is complete or paused.
 *
 * <p>All methods throw {@link HcpException} with kind {@code NOT_FOUND} if the tenant does not exist, and
 * {@code UNSUPPORTED} on other backends.
 */
public final class Rotations {
    private final Engine engine;

    Rotations(Engine engine) {
        this.engine = engine;
    }

    /**
     * Returns the steps that {@link #start} would execute, and the API downtime that they would cause. Changes nothing.
     * {@link HostedControlPlanes#apply(Plan)} starts the rotation unless the plan is stale.
     */
    public Plan plan(String tenant, Rotation rotation) {
        return engine.previews().preview(() -> of(tenant).plan(rotation), () -> start(tenant, rotation));
    }

    /**
     * Starts a rotation, or resumes it if the same rotation is in progress.
     *
     * @return the operation; it fails with kind {@code BLOCKED} if the old keys cannot be removed because nodes or
     *     tokens still use them
     * @throws HcpException with kind {@code INVALID_SPEC}, or {@code BLOCKED} if a different rotation is in progress.
     *     It is also thrown for the same reasons as in {@link HostedControlPlanes#reconcile}; in that case the request
     *     for the rotation is already stored
     */
    public Operation start(String tenant, Rotation rotation) {
        of(tenant).start(rotation, Optional.empty());
        return engine.reconcileAnew(tenant);
    }

    /**
     * Requests that the rotation pause after its current stage. Returns without waiting for the pause.
     *
     * @throws HcpException with kind {@code BLOCKED} if the removal of the old keys has already started
     */
    public void pause(String tenant) {
        of(tenant).control(Action.PAUSE, Optional.empty());
    }

    /** Resumes a paused rotation. */
    public Operation resume(String tenant) {
        return control(tenant, Action.RESUME);
    }

    /**
     * Rolls a rotation back. The tenant returns to the old keys through the same stages, and the new keys are removed.
     *
     * @throws HcpException with kind {@code BLOCKED} if the removal of the old keys has already started
     */
    public Operation takeBack(String tenant) {
        return control(tenant, Action.TAKE_BACK);
    }

    /**
     * Completes a rotation by removing the old keys immediately. It does not wait for the end of the period in which
     * both old and new keys are valid, or for clients that still use the old keys.
     */
    public Operation withdrawNow(String tenant) {
        return control(tenant, Action.WITHDRAW_NOW);
    }

    /**
     * Returns the status of the current or last rotation, including the nodes and tokens that still use the old keys.
     * Returns empty if the tenant has never had a rotation.
     */
    public Optional<RotationStatus> status(String tenant) {
        return of(tenant).status();
    }

    /** Returns when a rotation last changed the tenant's keys. Always empty on a backend without rotations. */
    Optional<Instant> keysChangedAt(String tenant) {
        try {
            return of(tenant).keysChangedAt();
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.UNSUPPORTED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Operation control(String tenant, Action action) {
        of(tenant).control(action, Optional.empty());
        return engine.reconcileAnew(tenant);
    }

    private TenantRotation of(String tenant) {
        SpecValidator.checkName(tenant);
        engine.requireOpen();
        return engine.backend().tenant(tenant).rotation();
    }
}
