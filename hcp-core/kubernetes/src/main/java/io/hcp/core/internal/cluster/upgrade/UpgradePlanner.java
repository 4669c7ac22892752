package io.hcp.core.internal.cluster.upgrade;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.Plan;
import io.hcp.core.internal.cluster.provisioning.RolloutSteps;
import io.hcp.core.internal.cluster.provisioning.VersionChange;
import io.hcp.core.internal.cluster.provisioning.VersionChange.Position;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.rotation.RotationText;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.upgrade.PendingUpgrade.Start;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.List;
import java.util.stream.Collectors;

/** Plans the steps of an upgrade, or of its rollback. Sends no request. */
public record UpgradePlanner(TenantResourceClient resource, UpgradeSteps steps, RolloutSteps rollouts) {
    VersionChange of(PendingUpgrade upgrade, StoredTenant stored) {
        UpgradeState state = upgrade.state();
        List<Obstacle> blockers = upgrade.findings().blockers();
        Position position = position(state, stored, blockers);
        if (state.isRollingBack()) {
            return new VersionChange(
                    state.reached(),
                    plan -> plan.add(
                            steps.revert(state),
                            "the upgrade to " + state.next() + " has failed: "
                                    + state.problem().orElseThrow()),
                    plan -> planEndOfRollback(plan, state),
                    RotationText.isRevoking(stored.secrets()) ? Position.LAST : Position.WHEN_READY,
                    blockers);
        }
        if (needsRepair(blockers) || (position == Position.LAST && !blockers.isEmpty())) {
            return new VersionChange(
                    state.reached(),
                    plan -> {},
                    plan -> plan.add(
                            steps.refuse(blockers.get(0)), blockers.get(0).problem()),
                    position,
                    List.of());
        }
        return new VersionChange(
                state.reached(),
                plan -> planFirst(plan, upgrade),
                plan -> planRollouts(plan, upgrade),
                position,
                blockers);
    }

    /** Returns whether a replica has failed during this plan, so that a plan for the rollback must follow. */
    public boolean needsRollback(Plan failed) {
        return resource.known()
                .flatMap(tenant -> UpgradeState.of(tenant.object()))
                .filter(UpgradeState::isRollingBack)
                .filter(state ->
                        failed.steps().stream().anyMatch(step -> step.id().equals(UpgradeSteps.idOf(state.next()))))
                .isPresent();
    }

    private static Position position(UpgradeState state, StoredTenant stored, List<Obstacle> blockers) {
        boolean hasNewReplicas = stored.record()
                .flatMap(TenantRecord::servedVersion)
                .filter(served -> served.compareTo(state.reached()) > 0)
                .isPresent();
        if ((RotationText.isRevoking(stored.secrets()) || needsRepair(blockers)) && !hasNewReplicas) {
            return Position.LAST;
        }
        boolean runs = stored.deployment().isPresent()
                && stored.resource().filter(TenantResource::isBootstrapped).isPresent();
        if (!runs || state.next().equals(state.reached())) {
            return Position.WHEN_READY;
        }
        return changesEtcd(state.reached(), state.next())
                ? Position.INSTEAD_OF_BOTH_ROLLS
                : Position.INSTEAD_OF_REPLICA_ROLL;
    }

    /** Replicas that do not answer the preflight checks may need other steps of the plan, such as new certificates or the end of hibernation. */
    private static boolean needsRepair(List<Obstacle> blockers) {
        return blockers.stream()
                .anyMatch(blocker -> blocker.kind() == ErrorKind.TENANT_API || blocker.kind() == ErrorKind.CONFLICT);
    }

    private static boolean changesEtcd(KubernetesVersion from, KubernetesVersion to) {
        return !UpgradePath.etcdOf(from).equals(UpgradePath.etcdOf(to));
    }

    private void planFirst(ClusterPlanBuilder plan, PendingUpgrade upgrade) {
        if (upgrade.start() == Start.RECORD_FIRST) {
            plan.add(steps.begin(upgrade), "etcd already has the new version, so no rollback is possible");
        }
    }

    private void planEndOfRollback(ClusterPlanBuilder plan, UpgradeState state) {
        plan.add(
                rollouts.readiness().awaitReplacement(false).qualified("after rollback"),
                "until no replica of the failed release is left");
        plan.add(steps.endRollback(state), "the release is not tried again until the user asks");
    }

    private void planRollouts(ClusterPlanBuilder plan, PendingUpgrade upgrade) {
        planStart(plan, upgrade);
        for (KubernetesVersion version : upgrade.versions()) {
            boolean rollsEtcd = plan.spec().dataStore().name().isEmpty() && changesEtcd(plan.version(), version);
            plan.continueAt(version);
            boolean begins = upgrade.isNew() || !upgrade.state().tried();
            if (begins && version.equals(upgrade.state().next())) {
                rollouts.planNewerRules(plan, version.toString(), rollsEtcd);
            }
            if (!version.equals(upgrade.state().reached())) {
                plan.add(
                        steps.upgradeTo(version),
                        "one replica at a time, each checked before the next, and all rolled back if one fails"
                                + rollouts.kmsPluginWarning(plan));
            }
            rollouts.planAfterReplicas(plan, rollsEtcd);
            plan.add(steps.finish().qualified(version.toString()), "every component runs this version");
        }
    }

    private void planStart(ClusterPlanBuilder plan, PendingUpgrade upgrade) {
        UpgradeState state = upgrade.state();
        if (!state.tried()) {
            plan.add(steps.tryImagesAndRoom(state), "before any replica is replaced");
        } else if (upgrade.start() == Start.RESUME || upgrade.isNew()) {
            plan.add(steps.tryImages(state), "before any replica is replaced");
            if (upgrade.start() == Start.SNAPSHOT_AND_RECORD) {
                plan.add(steps.takeSnapshot(), "the version rises by several minor versions");
            }
            List<String> warnings = upgrade.findings().warnings();
            plan.add(
                    steps.begin(upgrade),
                    "from " + state.reached()
                            + warnings.stream()
                                    .map(warning -> ". Warning: " + warning)
                                    .collect(Collectors.joining()));
        }
    }
}
