package io.hcp.core.internal.spec.value;

import io.hcp.api.model.IpAddress;
import io.hcp.api.model.NetworkProfile;
import java.util.List;
import java.util.stream.Stream;

/**
 * The addresses of the proxy that runs on a tenant's nodes if the API server has a hostname but no IP address. Pods
 * reach the API server through the {@code kubernetes} Service, whose endpoints must be IP addresses. Every node
 * therefore assigns itself a reserved IP address, at which the proxy forwards connections to the hostname. The tenant's
 * spec has this reserved address in place of a real one.
 */
public final class NodeProxy {
    /**
     * The port on which the proxy on each node listens. It differs from the API server's port, because nodes may use
     * that port for something else.
     */
    public static final int PORT = 8136;

    /**
     * The IP addresses that the proxy can use if a load balancer assigned the API server's hostname. They are from the
     * benchmarking ranges of RFC 2544 and RFC 5180, and from a range that RFC 7526 retired. Link-local addresses are
     * not an option, because Kubernetes rejects them as endpoints.
     */
    private static final List<IpAddress> FOR_BALANCERS =
            addresses("198.18.0.1", "198.19.255.1", "192.88.99.1", "2001:2::1", "2001:2:0:ffff::1");

    /**
     * The IP addresses that the proxy can use if the user chose the API server's hostname. They differ from
     * {@link #FOR_BALANCERS}, so the address in a spec shows whether the user or a load balancer chose the hostname.
     */
    public static final List<IpAddress> FOR_CHOSEN_NAMES =
            addresses("198.18.0.2", "198.19.255.2", "192.88.99.2", "2001:2::2", "2001:2:0:ffff::2");

    private NodeProxy() {}

    private static List<IpAddress> addresses(String... texts) {
        return Stream.of(texts).map(IpAddress::parse).toList();
    }

    /**
     * Returns whether an address is reserved for the proxy on the tenant's nodes, and so is not a real API server
     * address.
     */
    public static boolean isOfNodes(IpAddress address) {
        return isForBalancer(address) || FOR_CHOSEN_NAMES.contains(address);
    }

    /**
     * Returns whether an address is reserved for proxying to a hostname that a load balancer assigned. Such a hostname
     * changes if the load balancer is recreated. Returns false for the addresses that stand for user-chosen hostnames,
     * and for real addresses.
     */
    public static boolean isForBalancer(IpAddress address) {
        return FOR_BALANCERS.contains(address);
    }

    /**
     * Returns whether a tenant's pods need the proxy on the nodes to reach the API server. They do if the tenant has a
     * hostname, and its IP address is one of those reserved for the proxy.
     *
     * @param network the profile, with defaults resolved
     */
    public static boolean isNeeded(NetworkProfile network) {
        return network.hostname().isPresent()
                && network.address().filter(NodeProxy::isOfNodes).isPresent();
    }

    /**
     * Returns whether clients have an endpoint for the API server: a hostname or a real IP address. An address that is
     * reserved for the proxy on the nodes does not count. Such an address can remain in a spec after the hostname was
     * removed.
     *
     * @param network the profile, with defaults resolved
     */
    public static boolean isReachable(NetworkProfile network) {
        return network.hostname().isPresent()
                || network.address().filter(address -> !isOfNodes(address)).isPresent();
    }

    /**
     * If the profile has a hostname but no IP address, assigns one of the addresses that are reserved for the proxy on
     * the nodes. The address is outside the tenant's Service and pod CIDRs.
     *
     * @param chosen true if the user chose the hostname, false if a load balancer assigned it
     */
    public static NetworkProfile addressed(NetworkProfile network, boolean chosen) {
        if (network.address().isPresent() || network.hostname().isEmpty()) {
            return network;
        }
        boolean ipv4 = network.serviceCidrs().isEmpty()
                || network.serviceCidrs().get(0).isIpv4();
        return network.withAddress((chosen ? FOR_CHOSEN_NAMES : FOR_BALANCERS)
                .stream()
                        .filter(address -> address.isIpv4() == ipv4)
                        .filter(address -> Stream.concat(network.serviceCidrs().stream(), network.podCidrs().stream())
                                .noneMatch(range -> range.contains(address)))
                        .findFirst());
    }
}
