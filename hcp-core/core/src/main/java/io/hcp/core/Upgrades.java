package io.hcp.core;

import io.hcp.api.ControlPlane;
import io.hcp.api.FleetUpgrade;
import io.hcp.api.Operation;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.Plan;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.gateway.TenantUpgrade;
import io.hcp.core.internal.snapshotstore.SnapshotName;
import io.hcp.core.internal.spec.SpecValidator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Upgrades the Kubernetes version of tenants in stages. Kubernetes backend only. Immutable and thread-safe.
 *
 * <pre>{@code
 * Upgrades upgrades = hcp.upgrades().withSnapshots(snapshots, key.recipient());
 * System.out.println(upgrades.plan("acme", Upgrade.to("1.37.2")));
 * upgrades.start("acme", Upgrade.to("1.37.2")).await(Duration.ofHours(1));
 * }</pre>
 *
 * <p>After preflight checks, an upgrade proceeds one minor version at a time, and one replica at a time. If a replica
 * fails its health check, the tenant is rolled back to the last version at which all replicas passed.
 *
 * <p>An upgrade is recorded in the under cluster, and updates {@code spec.kubernetes.version} as it proceeds. To resume
 * an interrupted upgrade, repeat the call, or call {@link HostedControlPlanes#reconcile} or
 * {@link HostedControlPlanes#maintain()}.
 *
 * <p>All methods throw {@link HcpException} with kind {@code NOT_FOUND} if the tenant does not exist,
 * {@code INVALID_SPEC} if it cannot be upgraded to the version, and {@code UNSUPPORTED} on other backends.
 */
public final class Upgrades {
    private final Engine engine;
    private final Consumer<ControlPlane> snapshot;

    Upgrades(Engine engine, Consumer<ControlPlane> snapshot) {
        this.engine = engine;
        this.snapshot = snapshot;
    }

    /**
     * Returns a copy that takes a snapshot of each tenant after the preflight checks have passed, and before the
     * upgrade starts. Schedules and {@code retain} do not delete these snapshots.
     *
     * @param recipient the age public key to encrypt for; see {@link SnapshotKey#recipient()}
     */
    public Upgrades withSnapshots(SnapshotDirectory directory, String recipient) {
        return keeping(directory, recipient);
    }

    /** Like {@link #withSnapshots(SnapshotDirectory, String)}, but stores the snapshots in a bucket. */
    public Upgrades withSnapshots(SnapshotBucket bucket, String recipient) {
        return keeping(bucket, recipient);
    }

    private Upgrades keeping(SnapshotPlace place, String recipient) {
        return new Upgrades(
                engine,
                tenant ->
                        place.keep(target -> tenant.snapshot(target, recipient), SnapshotName.Purpose.BEFORE_UPGRADE));
    }

    /**
     * Returns the plan that {@link #start} would execute. Changes nothing.
     * {@link HostedControlPlanes#apply(Plan)} starts the upgrade unless the plan is stale.
     *
     * <p>{@link Plan#obstacles()} lists the preflight checks that failed. Image availability and cluster capacity are
     * not checked until the first step runs.
     */
    public Plan plan(String tenant, Upgrade upgrade) {
        return engine.previews().preview(() -> of(tenant).plan(upgrade), () -> start(tenant, upgrade));
    }

    /**
     * Starts an upgrade immediately, ignoring the tenant's maintenance window. Blocks while the preflight checks run,
     * and while the snapshot is taken if {@code withSnapshots} was called.
     *
     * @return the operation; it fails with kind {@code COMPONENT_UNAVAILABLE} if an image cannot be pulled or there is
     *     no capacity for another replica, and with {@code COMPONENT_FAILED} after a failed replica has been rolled
     *     back
     * @throws HcpException if a preflight check fails; nothing has been changed in that case
     */
    public Operation start(String tenant, Upgrade upgrade) {
        of(tenant).start(upgrade, Optional.empty(), () -> {
            engine.get(tenant).ifPresent(snapshot);
            return true;
        });
        return engine.reconcileAnew(tenant);
    }

    /**
     * Starts taking a tenant back to a snapshot from before an upgrade. The tenant gets the snapshot's data and
     * Kubernetes version, and keeps the rest of its spec, its address, and its CAs and keys. <b>Everything that was
     * stored since the snapshot is lost.</b> Repeat the call to resume after an interruption.
     *
     * @return a handle; call {@link ControlPlane#awaitReady} to wait for the operation
     * @throws HcpException as {@link HostedControlPlanes#restore(String, SnapshotFile)} does
     */
    public ControlPlane rollBack(String tenant, SnapshotFile snapshot) {
        var _ = of(tenant).progress(); // Throws unless this backend has the tenant.
        return engine.restore(tenant, snapshot.source().rollingBack());
    }

    /**
     * Upgrades tenants in waves of 1, 2, 4, 8 and then 16, each tenant within its maintenance window. No further wave
     * starts after a failure. Blocks until the last wave ends, which may take days. Repeat the call to resume after an
     * interruption.
     *
     * @param tenants the tenants' names, in upgrade order
     * @return the outcome for each tenant
     * @throws HcpException with kind {@code CANCELLED} if the thread is interrupted; upgrades that have started
     *     continue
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
