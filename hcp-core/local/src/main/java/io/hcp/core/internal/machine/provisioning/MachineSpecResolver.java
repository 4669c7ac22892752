package io.hcp.core.internal.machine.provisioning;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.Cidr;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.engine.Ids;
import io.hcp.core.internal.gateway.PortSpace;
import io.hcp.core.internal.spec.AcceptedSpec;
import io.hcp.core.internal.spec.SpecDefaults;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.SubmittedSpec;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.rules.FileRules;
import io.hcp.core.internal.spec.rules.LocalRules;
import io.hcp.core.internal.worker.Addons;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Validates a submitted spec and resolves its defaults. The ports and the tenant id are assigned separately. */
public record MachineSpecResolver(PortSpace ports, Predicate<String> isReadable) {
    private static final IpAddress LOOPBACK_V6 = IpAddress.parse("::1");

    public TenantControlPlane resolve(TenantControlPlane submitted, Optional<TenantRecord> known) {
        return resolve(submitted, known, known);
    }

    /**
     * Validates a spec and resolves its defaults. Validation problems are tolerated if the spec in {@code accepted}
     * already had them.
     *
     * @param accepted the tenant's stored spec and state, or those from a snapshot
     */
    public TenantControlPlane resolve(
            TenantControlPlane submitted, Optional<TenantRecord> known, Optional<TenantRecord> accepted) {
        Optional<TenantControlPlane> stored = known.map(TenantRecord::spec);
        TenantControlPlane resolved = withAddress(SpecDefaults.resolve(submitted, stored), stored);
        new SubmittedSpec(submitted, resolved, () -> stored)
                .check(
                        Stream.concat(LocalRules.ALL.stream(), Stream.of(FileRules.onMachine(isReadable)))
                                .toList(),
                        () -> accepted.stream().map(AcceptedSpec::of).toList());
        known.ifPresent(before -> SpecValidator.checkChange(before.servedSpec(), resolved));
        known.filter(TenantRecord::bootstrapped)
                .ifPresent(before -> SpecValidator.checkAddonChange(before.spec(), resolved));
        requireLocalAddress(resolved);
        requireNodesReach(resolved);
        return resolved;
    }

    /** Returns the spec with a random tenant id, unless it already has one. */
    public static TenantControlPlane identified(TenantControlPlane resolved, RandomGenerator random) {
        return resolved.tenantId().isPresent() ? resolved : resolved.withTenantId(Ids.tenant(random));
    }

    private void requireLocalAddress(TenantControlPlane desired) {
        IpAddress address = desired.networkProfile().address().orElse(Blueprint.LOOPBACK);
        if (!ports.isLocal(address)) {
            throw new InvalidSpecException(Problem.of(
                    "AddressNotLocal",
                    "spec.networkProfile.address",
                    address,
                    "use an address of this machine, or leave the field unset for the loopback address"));
        }
    }

    /**
     * Rejects a loopback address if any add-on is enabled. Add-ons run on nodes, which are other machines and cannot
     * reach that address.
     */
    private static void requireNodesReach(TenantControlPlane desired) {
        IpAddress address = desired.networkProfile().address().orElse(Blueprint.LOOPBACK);
        if (address.isLoopback() && Addons.anyEnabled(desired)) {
            throw new InvalidSpecException(Problem.of(
                    "AddressNotReachable",
                    "spec.networkProfile.address",
                    address,
                    "use an address of this machine that nodes can reach, or disable all add-ons"));
        }
    }

    private static TenantControlPlane withAddress(TenantControlPlane desired, Optional<TenantControlPlane> stored) {
        NetworkProfile network = desired.networkProfile();
        if (network.address().isPresent()) {
            return desired;
        }
        List<Cidr> services = network.serviceCidrs();
        IpAddress loopback = services.isEmpty() || services.get(0).isIpv4() ? Blueprint.LOOPBACK : LOOPBACK_V6;
        IpAddress address =
                stored.flatMap(before -> before.networkProfile().address()).orElse(loopback);
        return desired.withNetworkProfile(profile -> profile.address(address));
    }
}
