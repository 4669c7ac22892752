package io.hcp.core.internal.cluster.render;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.Port;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.spec.value.NodePorts;
import io.hcp.core.internal.spec.value.NodeProxy;
import io.hcp.core.internal.spec.value.UrlAuthority;
import java.net.URI;
import java.util.Optional;

/**
 * The address at which clients reach a tenant's API servers: a load balancer, a node port or a cluster IP, depending on
 * the exposure. No I/O.
 *
 * @param tenant the spec, with its defaults resolved
 */
public record ClientEndpoint(TenantControlPlane tenant) {
    /** Whether an address has been assigned to the tenant. */
    public boolean isKnown() {
        return tenant.networkProfile().address().isPresent();
    }

    /** Returns the URL for kubeconfigs and join commands. */
    public URI url() {
        return URI.create("https://" + host() + ":" + port());
    }

    private String host() {
        IpAddress address = address();
        return tenant.networkProfile().hostname().orElse(address.isIpv4() ? address.toString() : "[" + address + "]");
    }

    private int port() {
        NetworkProfile network = tenant.networkProfile();
        return network.isRoutedByName()
                ? network.routedPort().number()
                : network.port().map(Port::number).orElse(PodTopology.PORTS.apiServer());
    }

    /** Returns the IP address that Service {@code kubernetes} in the tenant forwards to. */
    public IpAddress address() {
        return tenant.networkProfile()
                .address()
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND,
                        "tenant \"" + tenant.name() + "\" has no address yet",
                        "wait for it with awaitReady(...)"));
    }

    /** Returns the port that Service {@code kubernetes} in the tenant forwards to. */
    public int addressPort() {
        return NodeProxy.isNeeded(tenant.networkProfile()) ? NodeProxy.PORT : port();
    }

    /** Returns the port of the Service inside the under cluster. */
    public int servicePort() {
        return PodTopology.servicePort(tenant.networkProfile());
    }

    /**
     * Returns a warning to show in the plan if the spec's port is also used as the node port, but is outside the
     * default node port range. This is not an error, because a cluster can be configured with another range, which only
     * its API server knows.
     */
    public Optional<String> sharedPort() {
        NetworkProfile network = tenant.networkProfile();
        boolean usesPortAsNodePort = network.exposure().equals(Optional.of(ExposureType.NODE_PORT))
                && network.nodePort().isEmpty();
        String cause =
                network.sharesAddress() ? "networkProfile.sharesAddress is set" : "networkProfile.nodePort is unset";
        return network.port()
                .filter(port -> (usesPortAsNodePort || network.sharesAddress()) && !NodePorts.isInDefaultRange(port))
                .map(port -> "port %s is also used as the node port, because %s".formatted(port, cause));
    }

    /**
     * Returns a warning, with a remedy, if existing clients can no longer connect under this spec. Returns empty if
     * their URL still works.
     *
     * @param known the URL that nodes and kubeconfigs use
     */
    public Optional<String> locksOut(URI known) {
        UrlAuthority server = UrlAuthority.of(known);
        NetworkProfile network = tenant.networkProfile();
        boolean awaitsPort = NodePorts.isUnassigned(network);
        if (isKnown() && !awaitsPort && server.port() == port() && isServed(server.host())) {
            return Optional.empty();
        }
        return Optional.of(
                "nodes and kubeconfigs that use %s lose access to the API server: set server to %s in /etc/kubernetes/kubelet.conf of each node and restart its kubelet, and issue new kubeconfigs"
                        .formatted(known, NodeProxy.isReachable(network) && !awaitsPort ? url() : "the new address"));
    }

    /** Returns whether the API servers' serving certificate is valid for this hostname or IP address. */
    private boolean isServed(String name) {
        NetworkProfile network = tenant.networkProfile();
        return network.hostname().filter(name::equals).isPresent()
                || address().toString().equals(name)
                || network.certSans().contains(name);
    }

    /**
     * Returns whether the user chose the hostname. Returns false if there is no hostname, or if it came from the load
     * balancer. A hostname that the user chose is kept even if the load balancer's name changes.
     *
     * @param network how the API servers, or the Konnectivity servers, are exposed
     * @param revision the version of the rendering rules that the tenant uses
     */
    public static boolean isNameChosen(NetworkProfile network, int revision) {
        return network.hostname().isPresent()
                && network.address()
                        .map(address -> !NodeProxy.isForBalancer(address))
                        .orElse(revision > Blueprint.FIRST_VERSIONS_REVISION);
    }
}
