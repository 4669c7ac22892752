package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IPBlockBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import io.hcp.api.model.Cidr;
import io.hcp.api.model.EgressPolicy;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.StoreAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Renders the NetworkPolicy for the egress of the control plane's pods. Policies match the addresses and ports of pods,
 * not those of the Services in front of them.
 *
 * @param tenant the spec, with its defaults resolved
 * @param store the shared datastore; empty if the tenant has its own etcd
 */
record EgressObject(ObjectMetadata metadata, TenantControlPlane tenant, Optional<StoreAddress> store) {
    /** Link-local ranges and the other addresses of cloud metadata servers, which expose the credentials of nodes. */
    static final List<Cidr> METADATA = Stream.of(
                    "169.254.0.0/16",
                    "100.100.100.200/32", // Alibaba Cloud
                    "168.63.129.16/32", // Azure
                    "192.0.0.192/32", // Oracle Cloud
                    "fe80::/10",
                    "fd00:ec2::/32", // AWS
                    "fd20:ce::254/128", // Google Cloud
                    "fd00:c1::a9fe:a9fe/128", // Oracle Cloud
                    "fd00:a9fe:a9fe::1/128", // Akamai
                    "fd00:42::42/128") // Scaleway
            .map(Cidr::parse)
            .toList();

    static final List<Cidr> EVERYWHERE = List.of(Cidr.parse("0.0.0.0/0"), Cidr.parse("::/0"));

    /** The ports to allow for DNS. OpenShift's DNS pods listen on port 5353 behind their Service. */
    private static final List<Integer> DNS = List.of(53, 5353);

    private static final int KUBELET = 10250;

    /** Returns the policy; empty if the spec has no egress policy. */
    Optional<NetworkPolicy> policy() {
        return network()
                .egressPolicy()
                .map(policy -> new NetworkPolicyBuilder()
                        .withMetadata(metadata.owned(metadata.names().controlPlane(), ObjectMetadata.CONTROL_PLANE))
                        .withNewSpec()
                        .withPodSelector(new LabelSelectorBuilder()
                                .withMatchLabels(metadata.selector(ObjectMetadata.CONTROL_PLANE))
                                .build())
                        .withPolicyTypes("Egress")
                        .withEgress(
                                policy == EgressPolicy.RESTRICTED
                                        ? restricted()
                                        : List.of(new NetworkPolicyEgressRule()))
                        .endSpec()
                        .build());
    }

    private NetworkProfile network() {
        return tenant.networkProfile();
    }

    private List<NetworkPolicyEgressRule> restricted() {
        List<NetworkPolicyEgressRule> rules = new ArrayList<>();
        rules.add(to(List.of(new NetworkPolicyPeerBuilder()
                .withPodSelector(new LabelSelectorBuilder()
                        .withMatchLabels(Map.of(
                                ObjectMetadata.TENANT_LABEL, metadata.names().tenant()))
                        .build())
                .build())));
        List<NetworkPolicyPeer> outside = EVERYWHERE.stream()
                .filter(all -> !network().underClusterCidrs().contains(all))
                .map(this::outside)
                .toList();
        if (!outside.isEmpty()) { // A rule without destinations would allow all traffic.
            rules.add(to(outside));
        }
        if (!network().egressExceptions().isEmpty()) {
            rules.add(to(network().egressExceptions().stream()
                    .map(range -> block(range, List.of()))
                    .toList()));
        }
        rules.add(atPorts(DNS.stream().flatMap(port -> Stream.of(port(port, "UDP"), port(port, "TCP")))));
        store.ifPresent(shared -> rules.add(atPorts(
                shared.endpoints().stream().map(EgressObject::portOf).distinct().map(port -> port(port, "TCP")))));
        // Without Konnectivity, API servers connect directly to kubelets, which may be in the under cluster's network.
        if (!tenant.addons().konnectivity()) {
            rules.add(atPorts(Stream.of(port(KUBELET, "TCP"))));
        }
        return rules;
    }

    /** Returns whether a restricted policy allows a TCP port at every address. Ignores a shared datastore's ports. */
    static boolean isOpenEverywhere(TenantControlPlane tenant, int port) {
        return DNS.contains(port) || (port == KUBELET && !tenant.addons().konnectivity());
    }

    private static int portOf(String endpoint) {
        return Integer.parseInt(
                endpoint.substring(endpoint.lastIndexOf(':') + 1).replaceAll("\\D.*", ""));
    }

    private NetworkPolicyPeer outside(Cidr all) {
        List<Cidr> internalRanges = Stream.concat(METADATA.stream(), network().underClusterCidrs().stream())
                .filter(range -> range.isIpv4() == all.isIpv4())
                .distinct()
                .toList();
        return block(all, internalRanges);
    }

    private static NetworkPolicyPeer block(Cidr range, List<Cidr> except) {
        return new NetworkPolicyPeerBuilder()
                .withIpBlock(new IPBlockBuilder()
                        .withCidr(range.toString())
                        .withExcept(except.stream().map(Cidr::toString).toList())
                        .build())
                .build();
    }

    private static NetworkPolicyEgressRule to(List<NetworkPolicyPeer> peers) {
        return new NetworkPolicyEgressRuleBuilder().withTo(peers).build();
    }

    private static NetworkPolicyEgressRule atPorts(Stream<NetworkPolicyPort> ports) {
        return new NetworkPolicyEgressRuleBuilder().withPorts(ports.toList()).build();
    }

    private static NetworkPolicyPort port(int number, String protocol) {
        return new NetworkPolicyPortBuilder()
                .withPort(new IntOrString(number))
                .withProtocol(protocol)
                .build();
    }
}
