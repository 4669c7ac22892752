package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.Port;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.value.NodeProxy;
import io.hcp.konnectivity.TunnelServer;
import java.util.Optional;

/** Checks that the API servers and the Konnectivity servers of the Kubernetes backend do not claim the same port. */
final class TunnelPortRules {
    private static final Port API_PORT = new Port(6443);
    private static final Port AGENT_PORT = new Port(TunnelServer.AGENT_PORT);
    private static final String PORT = "spec.networkProfile.port";
    private static final String TUNNEL_PORT = "spec.addons.konnectivity.port";

    private TunnelPortRules() {}

    static void check(TenantControlPlane tenant, Problems problems) {
        NetworkProfile network = tenant.networkProfile();
        AddonsProfile addons = tenant.addons();
        if (!addons.konnectivity()) {
            return;
        }
        ExposureType exposure = network.exposure().orElse(ExposureType.LOAD_BALANCER);
        boolean sameAddress = network.address()
                        .filter(address -> !NodeProxy.isOfNodes(address))
                        .isPresent()
                && network.address().equals(addons.konnectivityAddress());
        if (exposure == ExposureType.NODE_PORT || network.sharesAddress()) {
            nodePorts(network, addons.konnectivityPort(), problems);
        } else if (addons.konnectivitySharesService() || (sameAddress && exposure == ExposureType.LOAD_BALANCER)) {
            servicePorts(network.port(), addons.konnectivityPort(), problems);
        } else if (sameAddress) {
            problems.add(
                    "AddressConflict",
                    "spec.addons.konnectivity.address",
                    network.address().orElseThrow(),
                    "leave it out, or set sharesService: spec.networkProfile.address is the same, and two Services cannot have one cluster IP");
        }
    }

    private static void nodePorts(NetworkProfile network, Optional<Port> tunnel, Problems problems) {
        if (tunnel.isPresent() && tunnel.equals(network.nodePort().or(network::port))) {
            String other = network.nodePort().isPresent() ? "spec.networkProfile.nodePort" : PORT;
            conflict(TUNNEL_PORT, tunnel.get(), other + " is the same node port", problems);
        }
    }

    private static void servicePorts(Optional<Port> api, Optional<Port> tunnel, Problems problems) {
        Port port = api.orElse(API_PORT);
        if (!port.equals(tunnel.orElse(AGENT_PORT))) {
            return;
        }
        if (tunnel.isEmpty()) {
            conflict(PORT, port, "it is the default of " + TUNNEL_PORT + ", at the same address", problems);
        } else {
            String same = api.isEmpty() ? "it is the default of " + PORT : PORT + " is the same";
            conflict(TUNNEL_PORT, port, same + ", at the same address", problems);
        }
    }

    private static void conflict(String path, Port port, String reason, Problems problems) {
        problems.add("PortConflict", path, port, "use another port: " + reason);
    }
}
