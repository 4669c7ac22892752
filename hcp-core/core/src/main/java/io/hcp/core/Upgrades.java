package io.hcp.core;

import io.hcp.api.ControlPlane;
import io.hcp.api.FleetUpgrade;
import io.hcp.api.Operation;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.Plan;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.gateway.TenantUpgrade;
import io.hcp.core.internal.spec.SpecValidator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Brings tenants to later versions of Kubernetes: after a preflight, minor by minor, and replica by replica. If a replica fails its check,
 * the tenant goes back to the last version that all replicas have passed it with. Kubernetes backend only. Immutable and thread-safe.
 *
 * <p>An upgrade is recorded in the under cluster and changes {@code spec.kubernetes.version} as it goes. After an interruption the same call,
 * {@link HostedControlPlanes#reconcile} or {@link HostedControlPlanes#maintain()} goes on with it.
 *
 * <p>All methods throw {@link HcpException}: with kind {@code NOT_FOUND} without the tenant, {@code INVALID_SPEC} for a version that cannot
 * be reached, {@code UNSUPPORTED} on other backends.
 */
public final class Upgrades {
    private final Engine engine;
    private final Consumer<ControlPlane> snapshot;

    Upgrades(Engine engine, Consumer<ControlPlane> snapshot) {
        this.engine = engine;
        this.snapshot = snapshot;
    }

    /**
     * Has a snapshot taken of each tenant after its preflight.
     *
     * @param directory where it is kept
     * @param recipient whom it is encrypted for, see {@link SnapshotKey#recipient()}
     * @return upgrades that do so
     */
    public Upgrades withSnapshots(SnapshotDirectory directory, String recipient) {
        return keeping(directory, recipient);
    }

    /**
     * Does what {@link #withSnapshots(SnapshotDirectory, String)} does, with a bucket.
     *
     * @param bucket where it is kept
     * @param recipient whom it is encrypted for
     * @return upgrades that do so
     */
    public Upgrades withSnapshots(SnapshotBucket bucket, String recipient) {
        return keeping(bucket, recipient);
    }

    private Upgrades keeping(SnapshotPlace place, String recipient) {
        return new Upgrades(engine, tenant -> place.write(tenant, recipient));
    }

    /**
     * Works out what {@link #start} would do. Changes nothing. Only {@code start} carries it out: {@code apply} refuses this plan.
     *
     * @param tenant its name
     * @param upgrade where to
     * @return the steps; its obstacles are what the preflight has found. Images and room are tried by the first step
     */
    public Plan plan(String tenant, Upgrade upgrade) {
        return of(tenant).plan(upgrade);
    }

    /**
     * Begins an upgrade now, whatever the tenant's maintenance window says. Blocks for the preflight and the snapshot.
     *
     * @param tenant its name
     * @param upgrade where to
     * @return the work; it fails with kind {@code COMPONENT_UNAVAILABLE} for an image or for room, and with {@code COMPONENT_FAILED} once a
     *     replica that failed is taken back
     * @throws HcpException the first obstacle of the preflight; then nothing was changed
     */
    public Operation start(String tenant, Upgrade upgrade) {
        of(tenant).start(upgrade, Optional.empty(), () -> {
            engine.get(tenant).ifPresent(snapshot);
            return true;
        });
        return engine.reconcileAnew(tenant);
    }

    /**
     * Upgrades tenants in waves of 1, 2, 4, 8 and then 16, each within its maintenance window, and begins no wave after a failure. Blocks
     * until then, which may be days. After an interruption the same call goes on.
     *
     * @param tenants their names, those first that are to be upgraded first
     * @param upgrade where to
     * @return what became of each
     * @throws HcpException with kind {@code CANCELLED} if the thread is interrupted; upgrades that have begun go on
     */
    public FleetUpgrade inWaves(List<String> tenants, Upgrade upgrade) {
        return new UpgradeWaves(engine, this, upgrade).run(tenants);
    }

    TenantUpgrade of(String tenant) {
        SpecValidator.checkName(tenant);
        engine.requireOpen();
        return engine.backend().tenant(tenant).upgrade();
    }
}
