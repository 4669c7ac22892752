package io.hcp.core.internal.cluster.upgrade;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.Plan;
import io.hcp.core.internal.cluster.adoption.OpenAdoption;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.provisioning.Provisioner;
import io.hcp.core.internal.cluster.provisioning.RequestedChanges;
import io.hcp.core.internal.cluster.record.RunningVersion;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.rotation.RotationState;
import io.hcp.core.internal.cluster.rotation.RotationText;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.TenantUpgrade;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.plan.Changes;
import io.hcp.core.internal.spec.value.TenantMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Validates and records a request to upgrade a tenant. Does not take the tenant's lease. */
public record ClusterUpgrade(
        UnderCluster cluster,
        TenantResourceClient resource,
        TenantReader reader,
        Provisioner provisioner,
        UpgradePlanner planner,
        UpgradePreflight checks)
        implements TenantUpgrade {
    @Override
    public Plan plan(Upgrade upgrade) {
        StoredTenant found = reader.read();
        TenantResource tenantResource = found.resource().orElseGet(resource::require);
        OpenAdoption.requireNone(tenantResource, found.secrets());
        Optional<UpgradeState> running = underWay(tenantResource, upgrade);
        UpgradeState state = running.orElseGet(() -> fresh(tenantResource, upgrade, Optional.empty()));
        Plan plan = provisioner
                .planAccepted(
                        tenantResource.spec(),
                        found,
                        RequestedChanges.NONE.withUpgrade(Optional.of(state)
                                .filter(UpgradeState::isInProgress)
                                .map(open -> planner.of(PendingUpgrade.recorded(open), found))))
                .plan();
        List<Obstacle> blockers = new ArrayList<>(plan.obstacles());
        if (blockers.isEmpty() && running.isEmpty() && state.isInProgress()) {
            blockers.addAll(preflight(tenantResource, found.secrets(), upgrade, state));
        }
        List<FieldChange> changes = Changes.between(
                Optional.of(tenantResource.spec()), tenantResource.spec().withKubernetesVersion(upgrade.version()));
        return new Plan(plan.kind(), plan.wanted(), changes, plan.steps(), blockers, plan.apiGap(), plan.digest());
    }

    private List<Obstacle> preflight(
            TenantResource resource, TenantSecrets secrets, Upgrade upgrade, UpgradeState state) {
        String name = reader.names().tenant();
        Optional<RotationState> rotation = RotationText.of(secrets)
                .filter(open -> Set.of(RotationStage.DISTRIBUTING, RotationStage.ISSUING, RotationStage.WITHDRAWING)
                        .contains(open.stage()));
        if (rotation.isPresent()) {
            return List.of(new Obstacle(
                    ErrorKind.LOCKED,
                    "the pods of tenant \"" + name + "\" are being replaced: "
                            + rotation.get().condition().message(),
                    "upgrade once that stage is complete"));
        }
        if (!new StatusView(resource.object())
                        .version()
                        .equals(Optional.of(state.reached().toString()))
                || !(state.inSpec() || resource.record().servedSpec().equals(resource.spec()))) {
            return List.of(new Obstacle(
                    ErrorKind.BLOCKED,
                    "tenant \"%s\" does not run version %s from its spec yet"
                            .formatted(name, resource.spec().kubernetesVersion()),
                    "reconcile it, or set its spec to version " + state.reached() + "; then upgrade"));
        }
        return Stream.concat(
                        UpgradePreflight.ofSpec(resource.spec(), state.remaining()).stream(),
                        checks.ofTenant(resource.spec(), upgrade).stream())
                .toList();
    }

    @Override
    public void start(Upgrade upgrade, Optional<String> request, BooleanSupplier ready) {
        TenantResource tenantResource = resource.require();
        if (underWay(tenantResource, upgrade).isPresent()) {
            return;
        }
        UpgradeState state = fresh(tenantResource, upgrade, request);
        if (!state.isInProgress()) {
            return;
        }
        Blockers.requireNone(plan(upgrade).obstacles());
        if (ready.getAsBoolean()) {
            try (Lease lease = cluster.acquire(reader.names().tenant() + ".upgrade")) {
                resource.edit(lease, object -> {
                    TenantResource present = new TenantResource(object);
                    if (!TenantMetadata.strip(present.spec()).equals(TenantMetadata.strip(tenantResource.spec()))
                            || !object.uid().equals(tenantResource.object().uid())) {
                        throw resource.changedMeanwhile();
                    }
                    return underWay(present, upgrade).isPresent() ? object : state.on(object);
                });
            }
        }
    }

    private static UpgradeState fresh(TenantResource resource, Upgrade upgrade, Optional<String> request) {
        KubernetesVersion present =
                RunningVersion.withoutUpgrade(resource).spec().kubernetesVersion();
        boolean inSpec = resource.spec().kubernetesVersion().equals(upgrade.version());
        Optional<UpgradeState> last = UpgradeState.of(resource.object());
        return new UpgradeState(
                        request.or(() -> last.flatMap(UpgradeState::request)),
                        present,
                        List.of(),
                        false,
                        Optional.empty(),
                        inSpec,
                        last.map(UpgradeState::failed).orElse(List.of()),
                        OptionalInt.empty())
                .along(UpgradePath.of(present, upgrade));
    }

    /** Returns the upgrade in progress. Throws if it targets a different version. */
    private Optional<UpgradeState> underWay(TenantResource resource, Upgrade upgrade) {
        Optional<UpgradeState> running = UpgradeState.inProgress(resource.object());
        running.map(UpgradeState::target)
                .filter(last -> !last.equals(upgrade.version()))
                .ifPresent(last -> {
                    throw new HcpException(
                            ErrorKind.LOCKED,
                            "tenant \"%s\" is being upgraded to %s"
                                    .formatted(reader.names().tenant(), last),
                            "reconcile it to finish that upgrade, then retry");
                });
        return running;
    }

    @Override
    public Optional<Progress> progress() {
        return UpgradeState.of(resource.require().object())
                .map(state -> new Progress(state.request(), state.remaining(), state.problem()));
    }

    /**
     * Marks the upgrade as ended in the custom resource if a user has taken its version out of the spec. Otherwise a
     * later edit of the version could resume the upgrade.
     */
    public void recordEnd(Lease lease) {
        if (resource.known().isPresent()) {
            resource.edit(
                    lease,
                    resource -> UpgradeState.of(resource)
                            .filter(state -> !state.isInProgress())
                            .map(state -> state.on(resource))
                            .orElse(resource));
        }
    }
}
