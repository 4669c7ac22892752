package io.hcp.core.internal.cluster.upgrade;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.catalog.Release;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.rotation.RotationText;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep.Downtime;
import java.util.Optional;
import java.util.function.Consumer;

/** Plans the steps of a staged upgrade. Sends no request. */
public record UpgradePlanner(TenantResourceClient resource, UpgradeSteps steps) {
    /**
     * Returns a function that adds the steps of the upgrade in progress to a plan, or empty if there are none to add.
     * Between two rollouts of the upgrade, an {@code apply} call or a key revocation takes priority, and the result is
     * empty.
     */
    public Optional<Consumer<ClusterPlanBuilder>> pending(PlanKind kind, StoredTenant stored) {
        return stored.resource()
                .filter(any -> stored.secrets().hasAuthorities())
                .flatMap(tenant -> UpgradeState.of(tenant.object())
                        .filter(state ->
                                state.isInProgress() && resource.refusal().isEmpty())
                        .filter(state -> !yields(kind, stored)
                                || !state.reached().equals(tenant.spec().kubernetesVersion())))
                .map(this::of);
    }

    private static boolean yields(PlanKind kind, StoredTenant stored) {
        return kind == PlanKind.APPLY
                || RotationText.of(stored.secrets())
                        .filter(state -> !state.isDone() && state.request().revoke())
                        .isPresent();
    }

    Consumer<ClusterPlanBuilder> of(UpgradeState state) {
        return plan -> {
            if (!state.tried()) {
                plan.add(steps.tryImages(), "before anything is replaced");
            }
            for (KubernetesVersion version : state.remaining()) {
                boolean rollsEtcd = plan.spec().dataStore().name().isEmpty()
                        && !etcdOf(version).equals(etcdOf(state.reached()));
                plan.add(
                        steps.upgradeTo(version).with(rollsEtcd ? Downtime.ONE_ETCD_ROLL : Downtime.NONE),
                        state.problem()
                                .map(problem -> "the upgrade is rolled back: " + problem)
                                .orElse(
                                        "one replica at a time, each checked before the next and all rolled back if one fails; then etcd and the add-ons"));
            }
        };
    }

    private static Optional<String> etcdOf(KubernetesVersion version) {
        return ReleaseCatalog.bundled().find(version).map(Release::etcdVersion);
    }
}
