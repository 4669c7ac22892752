package io.hcp.testbed.under.host;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Linux bridge that connects the nodes, the host, and the network namespaces outside the cluster. */
public final class Bridge {
    private Bridge() {}

    /** Creates the bridge, with routes from the host to the pod subnets of all possible nodes. */
    public static void create() {
        StringBuilder batch = new StringBuilder();
        // Give the bridge a fixed MAC address. Otherwise its address can change whenever a port is added.
        batch.append("link add %s address 02:68:63:70:00:01 type bridge\n".formatted(Names.BRIDGE));
        batch.append("addr add %s/16 dev %s\n".formatted(Names.BRIDGE_ADDRESS, Names.BRIDGE));
        batch.append("link set %s up\n".formatted(Names.BRIDGE));
        batch.append(podRoutes(0, Names.BRIDGE));
        Shell.script("ip -batch - <<'E'\n" + batch + "E\n");
    }

    /**
     * Returns {@code ip -batch} commands that route each node's pod subnet through {@code device}.
     *
     * @param except the index of a node to omit, or 0
     */
    public static String podRoutes(int except, String device) {
        StringBuilder lines = new StringBuilder();
        for (int index = 1; index <= Names.MOST_NODES; index++) {
            if (index != except) {
                lines.append("route replace %s via %s dev %s\n"
                        .formatted(Names.podSubnet(index), Names.nodeAddress(index), device));
            }
        }
        return lines.toString();
    }

    /**
     * Routes the host's traffic to Services through the node at {@code address}. The API server needs this to call
     * webhooks.
     */
    public static void routeServices(String address) {
        Shell.run("ip", "route", "replace", Names.SERVICE_NETWORK, "via", address, "dev", Names.BRIDGE);
    }

    /**
     * Adds a route on the host that sends an additional range of load balancer addresses to the bridge. The route is
     * removed with the bridge.
     *
     * @param range must not be in use outside the bridge
     */
    public static void routeLoadBalancers(String range) {
        Shell.run("ip", "route", "replace", range, "dev", Names.BRIDGE);
    }

    /**
     * Creates a network namespace, and connects it to the bridge with a veth pair.
     *
     * @param cable the name of the veth device on the bridge
     * @param address the address of the namespace's {@code eth0}
     */
    public static void plug(String namespace, String cable, String address) {
        Shell.script("""
                ip netns add %1$s
                ip link add %2$s type veth peer name eth0 address %5$s netns %1$s
                ip link set %2$s master %3$s up
                ip -n %1$s -batch - <<'E'
                link set lo up
                addr add %4$s/16 dev eth0
                link set eth0 up
                E
                """.formatted(namespace, cable, Names.BRIDGE, address, macAddress(address)));
    }

    /** Derives a MAC address from an IPv4 address, so that a machine keeps it when it restarts. */
    private static String macAddress(String address) {
        return Stream.of(address.split("\\."))
                .map(octet -> "%02x".formatted(Integer.parseInt(octet)))
                .collect(Collectors.joining(":", "02:68:", ""));
    }

    /**
     * Removes a network namespace and its veth pair.
     *
     * @param cable the name of the veth device on the bridge
     */
    public static void unplug(String namespace, String cable) {
        Shell.attempt("ip", "link", "del", cable);
        Shell.attempt("ip", "netns", "del", namespace);
    }
}
