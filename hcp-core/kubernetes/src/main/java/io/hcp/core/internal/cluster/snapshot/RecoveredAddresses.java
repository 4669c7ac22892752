package io.hcp.core.internal.cluster.snapshot;

import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.snapshot.SnapshotSource.Addresses;
import io.hcp.konnectivity.TunnelServer;
import java.util.Optional;

/**
 * Removes the addresses from the spec of a tenant that is restored into another management cluster. That cluster may be
 * unable to assign the same addresses. No I/O.
 */
final class RecoveredAddresses {
    private RecoveredAddresses() {}

    static TenantControlPlane of(TenantControlPlane tenant, int revision, Addresses choice) {
        NetworkProfile api = tenant.networkProfile();
        // With the pod templates of this library's first release, a hostname without an address counts as assigned by a
        // load balancer. A user-chosen hostname must therefore keep its address.
        boolean movable = api.hostname().isPresent()
                && (!ClientEndpoint.isNameChosen(api, revision) || revision > Blueprint.FIRST_VERSIONS_REVISION);
        if (choice == Addresses.KEPT || (choice == Addresses.NEW_BEHIND_NAMES && !movable)) {
            return tenant;
        }
        Optional<String> tunnelName = tenant.addons()
                .konnectivityHostname()
                .filter(name -> ClientEndpoint.isNameChosen(TunnelServer.network(tenant), revision));
        // The ports of a shared address are node ports of the old cluster. They stay, because clients have stored them.
        return tenant.withNetworkProfile(network -> network.address(Optional.empty())
                        .sharesAddress(false)
                        .hostname(api.hostname().filter(name -> ClientEndpoint.isNameChosen(api, revision))))
                .withAddons(
                        addons -> addons.konnectivityAddress(Optional.empty()).konnectivityHostname(tunnelName));
    }
}
