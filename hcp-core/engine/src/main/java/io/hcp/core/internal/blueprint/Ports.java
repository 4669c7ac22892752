package io.hcp.core.internal.blueprint;

import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import java.util.List;
import java.util.stream.Stream;

/**
 * The TCP ports of a tenant's components.
 *
 * @param controllerManager the health and metrics port of kube-controller-manager
 * @param scheduler the health and metrics port of kube-scheduler
 * @param tunnel the ports of the Konnectivity server
 */
public record Ports(int etcdClient, int etcdPeer, int apiServer, int controllerManager, int scheduler, Tunnel tunnel) {
    /** The placeholder for ports that are not assigned yet. */
    public static final Ports UNASSIGNED = new Ports(0, 0, 0, 0, 0);

    private static final int WITHOUT_TUNNEL = 5;

    /** Creates the ports of a tenant that has never had Konnectivity. */
    public Ports(int etcdClient, int etcdPeer, int apiServer, int controllerManager, int scheduler) {
        this(etcdClient, etcdPeer, apiServer, controllerManager, scheduler, Tunnel.UNASSIGNED);
    }

    /**
     * The ports of the Konnectivity server.
     *
     * @param agents the port that agents connect to
     */
    public record Tunnel(int agents, int health, int metrics) {
        /** The placeholder for ports that are not assigned yet. */
        public static final Tunnel UNASSIGNED = new Tunnel(0, 0, 0);

        static Tunnel of(List<Integer> ports) {
            return new Tunnel(ports.get(0), ports.get(1), ports.get(2));
        }

        public boolean isAssigned() {
            return health != 0;
        }

        /** Returns the agent, health and metrics ports, in that order. */
        public List<Integer> asList() {
            return List.of(agents, health, metrics);
        }
    }

    /** Creates an instance from a list in the format of {@link #asList()}: five ports, or eight with Konnectivity. */
    public static Ports of(List<Integer> ports) {
        Ports first = new Ports(ports.get(0), ports.get(1), ports.get(2), ports.get(3), ports.get(4));
        return ports.size() == WITHOUT_TUNNEL
                ? first
                : first.withTunnel(Tunnel.of(ports.subList(WITHOUT_TUNNEL, ports.size())));
    }

    /**
     * Returns the etcd client, etcd peer, API server, controller manager and scheduler ports, in that order. The three
     * Konnectivity ports follow if the tenant has ever had Konnectivity.
     */
    public List<Integer> asList() {
        List<Integer> ports = List.of(etcdClient, etcdPeer, apiServer, controllerManager, scheduler);
        return tunnel.isAssigned()
                ? Stream.concat(ports.stream(), tunnel.asList().stream()).toList()
                : ports;
    }

    /** Returns the ports that a component listens on, with its main port first. */
    public List<Integer> of(Component component) {
        return switch (component) {
            case ETCD -> List.of(etcdClient, etcdPeer);
            case KINE -> List.of(etcdPeer); // kine can use etcd's peer port, because a tenant with kine has no etcd.
            case KUBE_APISERVER -> List.of(apiServer);
            case KUBE_CONTROLLER_MANAGER -> List.of(controllerManager);
            case KUBE_SCHEDULER -> List.of(scheduler);
            case KONNECTIVITY_SERVER -> tunnel.asList();
        };
    }

    /**
     * Returns a copy with the ports of one component replaced.
     *
     * @param changed as many ports as {@link #of(Component)} returns
     */
    public Ports with(Component component, List<Integer> changed) {
        int first = changed.get(0);
        return switch (component) {
            case ETCD -> new Ports(first, changed.get(1), apiServer, controllerManager, scheduler, tunnel);
            case KINE -> new Ports(etcdClient, first, apiServer, controllerManager, scheduler, tunnel);
            case KUBE_APISERVER -> withApiServer(first);
            case KUBE_CONTROLLER_MANAGER -> new Ports(etcdClient, etcdPeer, apiServer, first, scheduler, tunnel);
            case KUBE_SCHEDULER -> new Ports(etcdClient, etcdPeer, apiServer, controllerManager, first, tunnel);
            case KONNECTIVITY_SERVER -> withTunnel(Tunnel.of(changed));
        };
    }

    /** Returns a copy with the API server port and the Konnectivity agent port from the spec, if it sets them. */
    public Ports asDesired(TenantControlPlane desired) {
        Ports asked = desired.networkProfile()
                .port()
                .map(port -> withApiServer(port.number()))
                .orElse(this);
        return desired.addons()
                .konnectivityPort()
                .map(port -> asked.withAgents(port.number()))
                .orElse(asked);
    }

    public Ports withApiServer(int port) {
        return new Ports(etcdClient, etcdPeer, port, controllerManager, scheduler, tunnel);
    }

    /** Returns a copy with another port for Konnectivity agents. */
    public Ports withAgents(int port) {
        return withTunnel(new Tunnel(port, tunnel.health(), tunnel.metrics()));
    }

    /** Returns a copy with other ports for the Konnectivity server. */
    public Ports withTunnel(Tunnel changed) {
        return new Ports(etcdClient, etcdPeer, apiServer, controllerManager, scheduler, changed);
    }
}
