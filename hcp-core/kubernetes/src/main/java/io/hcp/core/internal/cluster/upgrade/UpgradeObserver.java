package io.hcp.core.internal.cluster.upgrade;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.cluster.provisioning.VersionChange;
import io.hcp.core.internal.cluster.record.RunningVersion;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.rotation.RotationText;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.upgrade.PendingUpgrade.Findings;
import io.hcp.core.internal.cluster.upgrade.PendingUpgrade.Start;
import io.hcp.core.internal.plan.Changes;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the change of the Kubernetes version that a plan must start or continue. A newer version in the spec and a
 * requested upgrade lead to the same steps.
 */
public record UpgradeObserver(
        UpgradeOperations operations,
        TenantResourceClient resource,
        UpgradePreflight preflight,
        UpgradePlanner planner) {
    /** Returns empty if the plan leaves the version as it is, or if the tenant has no data to protect yet. */
    public Optional<VersionChange> pending(PlanKind kind, TenantControlPlane spec, StoredTenant stored) {
        Optional<TenantRecord> before = stored.before(spec)
                .filter(record ->
                        stored.secrets().hasAuthorities() && record.restoring().isEmpty() && !record.deleting());
        if (before.isEmpty()) {
            return Optional.empty();
        }
        Optional<UpgradeState> last = stored.resource().flatMap(tenant -> UpgradeState.of(tenant.object()));
        Optional<UpgradeState> open =
                last.map(state -> state.at(spec.kubernetesVersion())).filter(UpgradeState::isInProgress);
        Optional<PendingUpgrade> pending = open.isPresent()
                ? resumed(kind, spec, stored, open.get())
                : running(stored, before.get())
                        .filter(running -> running.compareTo(spec.kubernetesVersion()) < 0)
                        .map(running -> UpgradeState.toSpec(
                                last,
                                running,
                                UpgradePath.of(
                                        running,
                                        Upgrade.to(spec.kubernetesVersion().toString()))))
                        .map(state -> started(kind, spec, state, last));
        return pending.map(upgrade -> planner.of(withEtcdAhead(upgrade, stored), stored));
    }

    /** Returns empty if the tenant has never served, or if this library can no longer render its version. */
    private static Optional<KubernetesVersion> running(StoredTenant stored, TenantRecord before) {
        return Optional.of(stored.resource()
                        .flatMap(RunningVersion::of)
                        .orElse(before.servedSpec().kubernetesVersion()))
                .filter(version -> before.bootstrapped() || stored.served() == Served.YES)
                .filter(version -> ReleaseCatalog.bundled().find(version).isPresent());
    }

    /** Checks a target that the tenant has not begun to upgrade to. */
    private PendingUpgrade started(
            PlanKind kind, TenantControlPlane spec, UpgradeState state, Optional<UpgradeState> last) {
        List<KubernetesVersion> path = state.remaining();
        // A call of apply is the user's request to try a failed release again.
        Optional<Obstacle> blocker = kind == PlanKind.APPLY
                ? Optional.empty()
                : failedRelease(spec, state, last).or(() -> operations.blocker(spec));
        return new PendingUpgrade(
                state.along(path),
                path,
                state.target().minor() > state.reached().minor() + 1 ? Start.SNAPSHOT_AND_RECORD : Start.RECORD,
                blocker.map(Findings::blocking).orElseGet(() -> preflight.ofSpecChange(spec, state.reached())));
    }

    private static Optional<Obstacle> failedRelease(
            TenantControlPlane spec, UpgradeState state, Optional<UpgradeState> last) {
        String cause = last.flatMap(UpgradeState::problem)
                .map(problem -> ": " + problem)
                .orElse("");
        return state.remaining().stream()
                .filter(state.failed()::contains)
                .findFirst()
                .map(version -> new Obstacle(
                        ErrorKind.BLOCKED,
                        "tenant \"%s\" stays on version %s, because release %s has failed and was rolled back%s"
                                .formatted(spec.name(), state.reached(), version, cause),
                        "set spec.kubernetes.version to %s, or to a later release of %s; or fix the cause, and try again with apply or: kubectl annotate tcp %s %s-"
                                .formatted(
                                        state.reached(),
                                        version.minorVersion(),
                                        spec.name(),
                                        UpgradeState.ANNOTATION)));
    }

    private Optional<PendingUpgrade> resumed(
            PlanKind kind, TenantControlPlane spec, StoredTenant stored, UpgradeState state) {
        if (!state.inSpec()) {
            return requested(kind, spec, stored, state);
        }
        if (state.isRollingBack()
                && (kind != PlanKind.APPLY || spec.kubernetesVersion().equals(state.reached()))) {
            return Optional.of(PendingUpgrade.recorded(state));
        }
        // The target may have changed, and so the path may lack minor versions.
        List<KubernetesVersion> via = state.remaining().stream()
                .filter(version -> version.minor() > state.reached().minor()
                        && version.minor() < state.target().minor())
                .toList();
        List<KubernetesVersion> path = Stream.concat(
                        state.remaining().stream().filter(state.reached()::equals),
                        UpgradePath.of(
                                state.reached(),
                                Upgrade.to(state.target().toString()).withVia(via))
                                .stream())
                .toList();
        Optional<UpgradeState> before = stored.resource().flatMap(tenant -> UpgradeState.stored(tenant.object()));
        boolean hasNewTarget = !state.target().equals(state.reached())
                && before.filter(old -> old.isInProgress() && hasChecked(old, state.target()))
                        .isEmpty();
        return Optional.of(
                hasNewTarget
                        ? started(kind, spec, state.withPath(path), before)
                        : new PendingUpgrade(state.along(path), path, Start.RESUME, Findings.NONE));
    }

    /** The checks of an upgrade cover each version on its path, except one that has failed since. */
    private static boolean hasChecked(UpgradeState upgrade, KubernetesVersion version) {
        return upgrade.target().equals(version) || (upgrade.remaining().contains(version) && !upgrade.isRollingBack());
    }

    /**
     * A requested upgrade goes beyond the spec's version only in an ordinary reconcile. An apply, a rejected spec or a
     * revocation lets it finish only the version that it has begun.
     */
    private Optional<PendingUpgrade> requested(
            PlanKind kind, TenantControlPlane spec, StoredTenant stored, UpgradeState state) {
        if (kind != PlanKind.APPLY && resource.refusal().isEmpty() && !RotationText.isRevoking(stored.secrets())) {
            return Optional.of(PendingUpgrade.recorded(state));
        }
        TenantControlPlane present = stored.resource().orElseThrow().spec();
        boolean interferes = kind == PlanKind.APPLY
                && !present.kubernetesVersion().equals(state.reached())
                && !Changes.between(Optional.of(present), spec).isEmpty();
        List<KubernetesVersion> begun = state.remaining().stream()
                .filter(spec.kubernetesVersion()::equals)
                .toList();
        return Optional.of(new PendingUpgrade(
                        state,
                        begun,
                        Start.RECORDED,
                        interferes ? Findings.blocking(beingUpgraded(spec.name())) : Findings.NONE))
                .filter(any -> !begun.isEmpty() || state.isRollingBack() || interferes);
    }

    private static Obstacle beingUpgraded(String name) {
        return new Obstacle(
                ErrorKind.BLOCKED,
                "tenant \"" + name + "\" is being upgraded",
                "call reconcile(\"" + name
                        + "\") to finish the upgrade, then apply the spec with the version that the tenant then runs");
    }

    /**
     * etcd may already have the next version, after a restore, or because an earlier library version upgraded it first.
     * It cannot be downgraded, so that version counts as reached.
     */
    private static PendingUpgrade withEtcdAhead(PendingUpgrade upgrade, StoredTenant stored) {
        UpgradeState state = upgrade.state();
        return hasEtcdOf(state.next(), stored) && !hasEtcdOf(state.reached(), stored)
                ? new PendingUpgrade(
                        state.withReplicasUpgraded(), upgrade.versions(), Start.RECORD_FIRST, Findings.NONE)
                : upgrade;
    }

    private static boolean hasEtcdOf(KubernetesVersion version, StoredTenant stored) {
        return UpgradePath.etcdOf(version)
                .flatMap(etcd -> stored.etcd()
                        .filter(set -> set.template().images().stream().anyMatch(image -> image.contains(":v" + etcd))))
                .isPresent();
    }
}
