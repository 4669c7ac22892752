package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.endpoint.ChosenNames;
import io.hcp.core.internal.cluster.endpoint.EgressChoice;
import io.hcp.core.internal.cluster.endpoint.ServiceState;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.state.AcceptedSpecs;
import io.hcp.core.internal.cluster.state.ExistingVolumes;
import io.hcp.core.internal.cluster.state.LastSpec;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.engine.Ids;
import io.hcp.core.internal.snapshot.Restoration;
import io.hcp.core.internal.spec.AcceptedSpec;
import io.hcp.core.internal.spec.ClusterDefaults;
import io.hcp.core.internal.spec.DependentDefaults;
import io.hcp.core.internal.spec.SpecDefaults;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.SubmittedSpec;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.rules.ClusterRules;
import io.hcp.core.internal.spec.rules.EncryptionRules;
import io.hcp.core.internal.spec.rules.MoveRules;
import io.hcp.core.internal.spec.value.Stores;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Validates a user's spec and fills in its defaults. Values such as the load balancer's address stay unset, because
 * plan steps assign them later.
 */
public record SpecResolver(EgressChoice egress, NamespaceIds userIds, RandomGenerator random) {
    public TenantControlPlane resolve(TenantControlPlane submitted, StoredTenant stored) {
        return resolve(submitted, stored, Optional.empty());
    }
    /**
     * Validates a spec and fills in its defaults, for a tenant that may be restored from a snapshot. Rules that apply
     * only to new or changed specs do not reject the snapshot's spec, because it was valid when the snapshot was taken.
     */
    public TenantControlPlane resolve(
            TenantControlPlane submitted, StoredTenant stored, Optional<Restoration> restoration) {
        return resolve(
                new Input(
                        submitted,
                        submitted,
                        stored.before(submitted)
                                .map(record -> record.withSpec(stored.withRequestedMove(record.spec())))),
                stored,
                restoration);
    }

    /**
     * Validates a spec that a user has edited in the custom resource, and fills in its defaults.
     *
     * @param written the spec as the user wrote it
     * @param merged the same spec with the values that were assigned earlier, some of which may now be outdated
     */
    public TenantControlPlane resolveEdited(
            TenantControlPlane written, TenantControlPlane merged, StoredTenant stored) {
        TenantControlPlane updated = new DependentDefaults(written, stored.lastAccepted()).update(merged);
        Optional<TenantRecord> base = stored.before(merged)
                .map(record ->
                        record.withSpec(updated.equals(merged) ? stored.withRequestedMove(record.spec()) : updated));
        return resolve(new Input(written, updated, base), stored, Optional.empty());
    }

    /**
     * A spec to resolve.
     *
     * @param written the spec as the user wrote it, for error messages
     * @param base the tenant whose values the unset fields of {@code submitted} keep
     */
    private record Input(TenantControlPlane written, TenantControlPlane submitted, Optional<TenantRecord> base) {}

    private TenantControlPlane resolve(Input input, StoredTenant stored, Optional<Restoration> restoration) {
        TenantControlPlane submitted = input.submitted();
        Optional<TenantRecord> snapshot =
                restoration.map(restore -> restore.head().tenant());
        Optional<TenantRecord> known = stored.before(submitted);
        Optional<TenantRecord> served = known.filter(
                before -> before.bootstrapped() || before.servedVersion().isPresent());
        TenantControlPlane completed = complete(submitted, stored, input.base());
        // A tenant that is created from a snapshot is no new tenant, so it does not get the default profile.
        TenantControlPlane resolved = snapshot.filter(any -> known.isEmpty())
                .map(before ->
                        withProfile(submitted, before.spec().controlPlane().performanceProfile()))
                .map(chosen -> completed.withControlPlane(
                        plane -> plane.performanceProfile(chosen.controlPlane().performanceProfile())))
                .orElseGet(() -> withProfile(
                        completed, stored.resource().flatMap(tenant -> LastSpec.performanceProfile(tenant.object()))));
        new SubmittedSpec(
                        input.written(),
                        resolved,
                        () -> served.map(before -> stored.lastAccepted().orElse(before.spec()))
                                .map(new ExistingVolumes(stored)::reached))
                .check(
                        ClusterRules.ALL,
                        () -> known.isPresent()
                                ? AcceptedSpecs.of(stored)
                                : snapshot.stream().map(AcceptedSpec::of).toList());
        Stream.concat(known.stream(), snapshot.stream())
                .forEach(record -> EncryptionRules.requirePlugin(resolved, record.encryption()));
        served.ifPresent(before -> checkChange(before, resolved, stored, restoration));
        if (known.isPresent()) {
            new ExistingVolumes(stored).requireKept(resolved);
        }
        return resolved.tenantId().isPresent() ? resolved : resolved.withTenantId(Ids.tenant(random));
    }

    private static void checkChange(
            TenantRecord before, TenantControlPlane desired, StoredTenant stored, Optional<Restoration> restoration) {
        String location = Stores.of(before.spec());
        if (stored.resource().isPresent() && stored.retainedId().isPresent()) {
            MoveRules.requireRetainedLocation(desired, location);
        }
        MoveRules.requireLocation(
                desired,
                location,
                stored.resource().stream().allMatch(tenant -> DataLocation.isTracked(tenant.object())));
        TenantControlPlane resolved = Stores.at(desired, location);
        ExistingVolumes volumes = new ExistingVolumes(stored);
        // A restore replaces the data, so the version that wrote the current data does not matter.
        UnaryOperator<TenantControlPlane> from = spec -> volumes.reached(
                restoration.isPresent() ? spec.withKubernetesVersion(resolved.kubernetesVersion()) : spec);
        Optional<UpgradeState> upgrade = stored.resource().flatMap(tenant -> UpgradeState.inProgress(tenant.object()));
        if (upgrade.filter(UpgradeState::isRollingBack).isEmpty()) {
            SpecValidator.checkChange(from.apply(withDefaults(before.servedSpec())), resolved);
        }
        upgrade.ifPresent(open -> SpecValidator.checkChange(
                from.apply(withDefaults(before.spec()).withKubernetesVersion(open.reached())), resolved));
        stored.resource()
                .flatMap(TenantResource::chosenSpec)
                .ifPresent(chosen -> checkChosen(volumes.reached(chosen), desired, location));
        if (restoration.isEmpty() && resolved.addons().coreDns()) {
            SpecValidator.checkAddonChange(stored.lastAccepted().orElse(before.spec()), resolved);
        }
    }

    /** The volumes that were chosen for a dedicated etcd also apply to a move back into it. */
    private static void checkChosen(TenantControlPlane chosen, TenantControlPlane desired, String location) {
        boolean keepsEtcd = Stores.hasOwnEtcd(desired.dataStore())
                && chosen.dataStore().etcd().storage().size().isPresent();
        String store = keepsEtcd ? DataStoreProfile.DEDICATED_ETCD : location;
        SpecValidator.checkChange(
                Stores.at(chosen, store).withKubernetesVersion(desired.kubernetesVersion()), Stores.at(desired, store));
    }

    /**
     * Returns the spec to save in a snapshot. Values that the library chose for this management cluster are removed,
     * because the snapshot may be restored in another cluster.
     */
    public TenantControlPlane forSnapshot(TenantControlPlane spec) {
        return EgressChoice.forSnapshot(userIds.forSnapshot(spec));
    }

    private static TenantControlPlane withProfile(TenantControlPlane spec, Optional<PerformanceProfile> ifUnset) {
        return spec.withControlPlane(plane -> plane.performanceProfile(
                spec.controlPlane().performanceProfile().or(() -> ifUnset)));
    }

    /** A stored spec lacks its defaults if the annotation with the assigned fields was lost. They are no change. */
    private static TenantControlPlane withDefaults(TenantControlPlane stored) {
        return ClusterDefaults.resolve(stored, Optional.of(stored));
    }

    private TenantControlPlane complete(
            TenantControlPlane submitted, StoredTenant stored, Optional<TenantRecord> known) {
        Optional<ServiceState> service = stored.live(
                        Kind.SERVICE, stored.secrets().names().controlPlane())
                .map(ServiceState::new);
        TenantControlPlane named = known.map(record -> new ChosenNames(record, service).settle(submitted))
                .orElse(submitted);
        TenantControlPlane completed = ClusterDefaults.resolve(
                withLastAddress(named, stored, known),
                known.map(TenantRecord::spec).map(new ExistingVolumes(stored)::completed));
        TenantControlPlane placed =
                egress.choose(known.isEmpty() ? userIds.choose(completed) : completed, known.isEmpty());
        return placed.withKubernetes(SpecDefaults.kubernetes(
                placed.kubernetes(), stored.resource().flatMap(tenant -> LastSpec.issuer(tenant.object()))));
    }

    private static TenantControlPlane withLastAddress(
            TenantControlPlane spec, StoredTenant stored, Optional<TenantRecord> known) {
        // A tenant behind a proxy must not have an address of its own.
        boolean isOmitted = spec.networkProfile().address().isEmpty()
                && !spec.networkProfile().isRoutedByName()
                && known.filter(record ->
                                record.spec().networkProfile().address().isEmpty())
                        .isPresent();
        return isOmitted
                ? spec.withNetworkProfile(network ->
                        network.address(stored.resource().flatMap(tenant -> LastSpec.address(tenant.object()))))
                : spec;
    }
}
