package io.hcp.core.internal.spec;

import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.value.NodeProxy;
import java.util.Optional;

/**
 * Handles the spec fields that the library assigns during provisioning if the user left them unset. These are the
 * tenant's address or hostname, its port, and its Service and pod CIDRs. The CIDRs are chosen so that they do not
 * contain the address.
 */
public final class AssignedEndpoint {
    private AssignedEndpoint() {}

    /**
     * Returns whether the current spec equals the planned spec, ignoring fields that the plan's steps may have filled
     * in. Labels and annotations are ignored too, because no step depends on them.
     *
     * @param found the current spec
     * @return false if another client has changed the spec
     */
    public static boolean isSame(TenantControlPlane found, TenantControlPlane planned) {
        return !hasOtherChosenName(found, planned)
                && found.withLabels(planned.labels())
                        .withAnnotations(planned.annotations())
                        .withNetworkProfile(unpinned(found.networkProfile(), planned.networkProfile()))
                        .withAddons(unpinned(found.addons(), planned.addons()))
                        .equals(planned);
    }

    /** Returns whether a hostname differs that only the user can have changed, because no load balancer assigns it. */
    private static boolean hasOtherChosenName(TenantControlPlane found, TenantControlPlane planned) {
        NetworkProfile network = planned.networkProfile();
        boolean isChosen = network.isRoutedByName()
                || network.address()
                        .filter(address -> !NodeProxy.isForBalancer(address))
                        .isPresent();
        Optional<String> name = found.networkProfile().hostname();
        return isChosen && name.isPresent() && network.hostname().isPresent() && !name.equals(network.hostname());
    }

    /**
     * Returns the spec to store while the tenant has no IP address yet. Service and pod CIDRs with default values are
     * removed from the spec, because the right CIDRs depend on the address.
     *
     * @param desired the spec, with defaults resolved
     * @param stored the current spec, if the custom resource exists
     */
    public static TenantControlPlane beforeExposure(TenantControlPlane desired, Optional<TenantControlPlane> stored) {
        boolean hasRanges = stored.filter(
                        present -> !present.networkProfile().serviceCidrs().isEmpty())
                .isPresent();
        return hasRanges ? desired : desired.withNetworkProfile(FreeRanges.open(desired.networkProfile()));
    }

    private static AddonsProfile unpinned(AddonsProfile found, AddonsProfile planned) {
        AddonsProfile addons = planned.konnectivityAddress().isEmpty()
                ? found.withKonnectivityAddress(planned.konnectivityAddress())
                        .withKonnectivityHostname(planned.konnectivityHostname())
                : found;
        return planned.konnectivityPort().isEmpty() ? addons.withKonnectivityPort(planned.konnectivityPort()) : addons;
    }

    /**
     * Returns {@code found} with the automatically assigned fields reset to their values in {@code planned}. The
     * hostname may be reset even if it was planned, because a recreated load balancer gets a different hostname.
     */
    private static NetworkProfile unpinned(NetworkProfile found, NetworkProfile planned) {
        boolean named = planned.hostname().isPresent()
                && (found.hostname().isEmpty() || found.address().equals(planned.address()));
        boolean given = named || planned.address().isEmpty();
        NetworkProfile network = given ? found.withAddress(planned.address()).withHostname(planned.hostname()) : found;
        if (planned.address().isEmpty()) {
            network = network.withServiceCidrs(planned.serviceCidrs())
                    .withPodCidrs(planned.podCidrs())
                    .withDnsServiceIps(planned.dnsServiceIps());
        }
        boolean nodePort =
                planned.exposure().filter(ExposureType.NODE_PORT::equals).isPresent() || planned.sharesAddress();
        return nodePort && planned.port().isEmpty() ? network.withPort(planned.port()) : network;
    }
}
