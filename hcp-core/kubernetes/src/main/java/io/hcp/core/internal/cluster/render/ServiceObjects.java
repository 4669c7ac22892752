package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.ServiceSpecBuilder;
import io.hcp.api.model.Cidr;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.IpFamily;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.Port;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.spec.value.NodeProxy;
import io.hcp.konnectivity.TunnelServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Renders the Services of a tenant.
 *
 * @param revision the version of the rendering rules that the tenant uses
 */
public record ServiceObjects(ObjectMetadata metadata, int revision) {
    private static final String HTTPS = "https";
    private static final String TUNNEL = "tunnel";

    /**
     * Renders the Service of the API servers. The Service does not depend on any certificate, so it can be created
     * first to obtain the tenant's address.
     *
     * @param tenant the spec, with its defaults resolved
     */
    public Service api(TenantControlPlane tenant) {
        NetworkProfile network = tenant.networkProfile();
        ServiceBuilder service = exposed(
                metadata.names().controlPlane(),
                network.withPort(network.nodePort().or(network::port)),
                port(HTTPS, PodTopology.PORTS.apiServer()));
        network.externalTrafficPolicy()
                .ifPresent(policy -> service.editSpec()
                        .withExternalTrafficPolicy(policy.toString())
                        .endSpec());
        if (network.isRoutedByName()) {
            service.editSpec().addToPorts(port("pods", RouteProxy.PORT).build()).endSpec();
        }
        network.gateway()
                .ifPresent(gateway -> service.editMetadata()
                        .addToAnnotations(Route.GATEWAY, gateway.name())
                        .endMetadata());
        if (!TunnelServer.sharesService(tenant)) {
            return service.build();
        }
        ServicePortBuilder agents = port(TUNNEL, TunnelServer.AGENT_PORT);
        place(TunnelServer.network(tenant), agents);
        return service.editSpec().addToPorts(agents.build()).endSpec().build();
    }

    /**
     * Renders the Service through which Konnectivity agents reach the Konnectivity servers. The Service includes
     * unready pods, so that a replica has tunnels to the nodes before it serves clients.
     *
     * @param tenant the spec, with its defaults resolved
     */
    public Service tunnel(TenantControlPlane tenant) {
        return exposed(metadata.names().tunnel(), annotated(tenant), port(TUNNEL, TunnelServer.AGENT_PORT))
                .editSpec()
                .withPublishNotReadyAddresses(true)
                .endSpec()
                .build();
    }

    /**
     * Returns the network settings of the Konnectivity Service. If the spec gives that Service no annotations, it
     * inherits the annotations of the API servers' Service, except those that request a hostname, or an address that is not shared.
     */
    private NetworkProfile annotated(TenantControlPlane tenant) {
        NetworkProfile network = TunnelServer.network(tenant);
        if (!tenant.addons().konnectivityServiceAnnotations().isEmpty()) {
            return network.withServiceAnnotations(tenant.addons().konnectivityServiceAnnotations());
        }
        Map<String, String> others = new TreeMap<>(network.serviceAnnotations());
        others.entrySet()
                .removeIf(annotation -> annotation.getKey().contains("hostname")
                        || (!network.sharesAddress() && RequestedAddress.isIn(Map.ofEntries(annotation), revision)));
        return network.withServiceAnnotations(others);
    }

    private ServiceBuilder exposed(String name, NetworkProfile network, ServicePortBuilder port) {
        ExposureType exposure = network.exposure().orElse(ExposureType.LOAD_BALANCER);
        ServiceSpecBuilder spec = new ServiceSpecBuilder()
                .withType(exposure.toString())
                .withSelector(metadata.selector(ObjectMetadata.CONTROL_PLANE));
        setFamilies(spec, network.ipFamilies());
        place(network, port);
        switch (exposure) {
            case LOAD_BALANCER -> {
                spec.withAllocateLoadBalancerNodePorts(network.sharesAddress() ? true : null);
                network.loadBalancerClass().ifPresent(spec::withLoadBalancerClass);
                network.address()
                        .filter(address -> !NodeProxy.isOfNodes(address))
                        .filter(address -> !RequestedAddress.isIn(network.serviceAnnotations(), revision))
                        .map(IpAddress::toString)
                        .ifPresent(spec::withLoadBalancerIP);
                spec.withLoadBalancerSourceRanges(network.loadBalancerSourceRanges().stream()
                        .map(Cidr::toString)
                        .toList());
            }
            case CLUSTER_IP ->
                network.address()
                        .filter(any -> !network.isRoutedByName())
                        .map(IpAddress::toString)
                        .ifPresent(spec::withClusterIP);
            case NODE_PORT -> {
                // Nothing to set: the address belongs to the nodes, or to a load balancer in front of them.
            }
        }
        ObjectMeta common = metadata.owned(name, ObjectMetadata.CONTROL_PLANE);
        ObjectMetaBuilder metadata = new ObjectMetaBuilder(common)
                .withLabels(ObjectMetadata.with(common.getLabels(), network.serviceLabels()))
                .withAnnotations(ObjectMetadata.with(Map.of(), network.serviceAnnotations()));
        return new ServiceBuilder()
                .withMetadata(metadata.build())
                .withSpec(spec.withPorts(port.build()).build());
    }

    private static void setFamilies(ServiceSpecBuilder spec, List<IpFamily> families) {
        if (!families.isEmpty()) {
            spec.withIpFamilies(families.stream().map(IpFamily::toString).toList())
                    .withIpFamilyPolicy(families.size() == 1 ? "SingleStack" : "RequireDualStack");
        }
    }

    /**
     * Sets the spec's port as the node port, as the Service port, or as both. At a shared address the node port reserves
     * the port in the whole under cluster. Behind a proxy, it is the proxy's port.
     */
    private static void place(NetworkProfile network, ServicePortBuilder port) {
        boolean ofNodes =
                network.exposure().filter(ExposureType.NODE_PORT::equals).isPresent();
        Optional<Integer> number =
                network.port().filter(any -> !network.isRoutedByName()).map(Port::number);
        number.filter(any -> ofNodes || network.sharesAddress()).ifPresent(port::withNodePort);
        number.filter(any -> !ofNodes).ifPresent(port::withPort);
    }

    /**
     * Renders the headless Service of etcd. The Service includes unready members, because members must find each other
     * before they can become ready.
     */
    public Service etcd() {
        ServicePort client = port("client", PodTopology.PORTS.etcdClient()).build();
        ServicePort peer = port("peer", PodTopology.PORTS.etcdPeer()).build();
        return new ServiceBuilder()
                .withMetadata(metadata.owned(metadata.names().etcd(), ObjectMetadata.ETCD))
                .withNewSpec()
                .withType(ExposureType.CLUSTER_IP.toString())
                .withClusterIP("None")
                .withPublishNotReadyAddresses(true)
                .withSelector(metadata.selector(ObjectMetadata.ETCD))
                .withPorts(client, peer)
                .endSpec()
                .build();
    }

    private static ServicePortBuilder port(String name, int number) {
        return new ServicePortBuilder()
                .withName(name)
                .withProtocol("TCP")
                .withPort(number)
                .withTargetPort(new IntOrString(number));
    }
}
