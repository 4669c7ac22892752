package io.hcp.core;

import io.hcp.api.Operation;
import io.hcp.api.RotationStatus;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Rotation;
import io.hcp.api.plan.Plan;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.gateway.TenantRotation;
import io.hcp.core.internal.gateway.TenantRotation.Action;
import io.hcp.core.internal.spec.SpecValidator;
import java.util.Optional;

/**
 * Replaces the authorities and keys of tenants in stages, while they serve. Kubernetes backend only. Thread-safe.
 *
 * <p>A rotation is recorded in the under cluster, and every reconcile goes on with it: that of the methods here, {@link
 * HostedControlPlanes#reconcile} after an interruption, and {@link HostedControlPlanes#maintain()}. An operation ends where the rotation is
 * done, is paused, or has to wait more than ten minutes for the end of its overlap.
 *
 * <p>All methods throw {@link HcpException}: with kind {@code NOT_FOUND} without the tenant, {@code UNSUPPORTED} on other backends.
 */
public final class Rotations {
    private final Engine engine;

    Rotations(Engine engine) {
        this.engine = engine;
    }

    /**
     * Works out what {@link #start} would do, and what that costs. Changes nothing. Only {@code start} carries it out: {@code
     * apply} refuses this plan.
     *
     * @param tenant its name
     * @param rotation what is to be replaced
     * @return the steps of the first operation
     */
    public Plan plan(String tenant, Rotation rotation) {
        return of(tenant).plan(rotation);
    }

    /**
     * Begins a rotation, or goes on with the same one.
     *
     * @param tenant its name
     * @param rotation what is to be replaced
     * @return the work; it fails with kind {@code BLOCKED} if nodes or tokens keep the old keys from being withdrawn
     * @throws HcpException with kind {@code INVALID_SPEC}, or {@code BLOCKED} if another rotation is not over; or as {@link
     *     HostedControlPlanes#reconcile} does, and then it is recorded
     */
    public Operation start(String tenant, Rotation rotation) {
        of(tenant).start(rotation, Optional.empty());
        return engine.reconcileAnew(tenant);
    }

    /**
     * Has a rotation wait once its present stage is complete. Does not wait for that.
     *
     * @param tenant its name
     * @throws HcpException with kind {@code BLOCKED} if the withdrawal has begun
     */
    public void pause(String tenant) {
        of(tenant).control(Action.PAUSE, Optional.empty());
    }

    /**
     * Goes on with a rotation that was paused.
     *
     * @param tenant its name
     * @return the work
     */
    public Operation resume(String tenant) {
        return control(tenant, Action.RESUME);
    }

    /**
     * Goes back to the keys of before, through the same stages, and withdraws the new ones.
     *
     * @param tenant its name
     * @return the work
     * @throws HcpException with kind {@code BLOCKED} if the withdrawal has begun
     */
    public Operation takeBack(String tenant) {
        return control(tenant, Action.TAKE_BACK);
    }

    /**
     * Finishes a rotation without waiting for its overlap or for anybody who still uses the old keys.
     *
     * @param tenant its name
     * @return the work
     */
    public Operation withdrawNow(String tenant) {
        return control(tenant, Action.WITHDRAW_NOW);
    }

    /**
     * Reads how the present or last rotation stands, and who still uses the old keys.
     *
     * @param tenant its name
     * @return empty if there never was one
     */
    public Optional<RotationStatus> status(String tenant) {
        return of(tenant).status();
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
