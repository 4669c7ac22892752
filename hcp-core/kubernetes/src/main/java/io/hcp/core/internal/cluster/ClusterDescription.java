package io.hcp.core.internal.cluster;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.Observation.Found;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.ChosenNames;
import io.hcp.core.internal.cluster.plan.ServiceState;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.engine.Ids;
import io.hcp.core.internal.spec.AcceptedSpec;
import io.hcp.core.internal.spec.ClusterDefaults;
import io.hcp.core.internal.spec.SpecDefaults;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.rules.ClusterRules;
import io.hcp.core.internal.spec.rules.EncryptionRules;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Makes of what a user wrote what this backend carries out: checked, and with everything decided that no step decides.
 *
 * @param found what is there of the tenant
 */
record ClusterDescription(UnderCluster cluster, Found found, RandomGenerator random) {
    TenantControlPlane resolve(TenantControlPlane written) {
        return resolve(written, Optional.empty());
    }

    /** Resolves a description that may be that of a snapshot, which met the rules when it was taken. */
    TenantControlPlane resolve(TenantControlPlane written, Optional<TenantRecord> snapshot) {
        Optional<TenantRecord> known = found.before(written);
        TenantControlPlane resolved = complete(written, known);
        SpecValidator.check(
                resolved,
                ClusterRules.ALL,
                () -> known.isPresent()
                        ? AcceptedSpecs.of(found)
                        : snapshot.stream().map(AcceptedSpec::of).toList());
        Stream.concat(known.stream(), snapshot.stream())
                .forEach(stored -> EncryptionRules.requirePlugin(resolved, stored.encryption()));
        known.filter(before -> before.bootstrapped() || before.servedVersion().isPresent())
                .ifPresent(before -> checkChange(before, resolved));
        return resolved.tenantId().isPresent() ? resolved : resolved.withTenantId(Ids.tenant(random));
    }

    private TenantControlPlane complete(TenantControlPlane written, Optional<TenantRecord> known) {
        Optional<ServiceState> service = Optional.ofNullable(
                        found.live().get("Service " + found.secrets().names().controlPlane()))
                .map(ServiceState::new);
        TenantControlPlane settled = known.map(record -> new ChosenNames(record, service).settle(written))
                .orElse(written);
        TenantControlPlane completed =
                ClusterDefaults.resolve(addressed(settled, known), known.map(TenantRecord::spec));
        TenantControlPlane placed = new EgressChoice(cluster)
                .choose(known.isEmpty() ? new NamespaceIds(cluster).choose(completed) : completed, known.isEmpty());
        return placed.withKubernetes(SpecDefaults.kubernetes(
                placed.kubernetes(), found.own().flatMap(own -> LastSpec.issuer(own.object()))));
    }

    private TenantControlPlane addressed(TenantControlPlane settled, Optional<TenantRecord> known) {
        boolean isLeftOut = settled.networkProfile().address().isEmpty()
                && known.filter(record ->
                                record.spec().networkProfile().address().isEmpty())
                        .isPresent();
        return isLeftOut
                ? settled.withNetworkProfile(
                        network -> network.address(found.own().flatMap(own -> LastSpec.address(own.object()))))
                : settled;
    }

    private void checkChange(TenantRecord before, TenantControlPlane resolved) {
        SpecValidator.checkChange(before.servedSpec(), resolved);
        found.own().flatMap(OwnObject::chosenSpec).ifPresent(chosen -> SpecValidator.checkChange(chosen, resolved));
    }
}
