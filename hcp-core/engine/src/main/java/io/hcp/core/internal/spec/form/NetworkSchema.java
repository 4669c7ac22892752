package io.hcp.core.internal.spec.form;

import io.hcp.api.model.Cidr;
import io.hcp.api.model.EgressPolicy;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.ExternalTrafficPolicy;
import io.hcp.api.model.GatewayReference;
import io.hcp.api.model.IpFamily;
import io.hcp.api.model.NetworkProfile;
import io.hcp.core.internal.spec.codec.Codec;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.CollectionCodecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.value.NodeProxy;
import java.util.List;

/** The fields of {@code spec.networkProfile}. */
final class NetworkSchema {
    private static final String LOAD_BALANCER_CLASS =
            "(?:[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
    private static final String CERT_SAN = "(?:\\*\\.)?" + Schema.SUBDOMAIN + "|[0-9a-fA-F:]+";

    /** One CIDR, or one per IP family. */
    private static final Codec<List<Cidr>> RANGES = CollectionCodecs.list(Codecs.CIDR)
            .comparedBy("self.map(c, cidr(c)) == oldSelf.map(c, cidr(c))")
            .limited(all -> all.maxItems(2)
                    .rule(
                            "self.size() < 2 || !self.all(c, isCIDR(c)) ||"
                                    + " cidr(self[0]).ip().family() != cidr(self[1]).ip().family()",
                            "use one CIDR, or one per IP family"));

    static final ObjectCodec<GatewayReference, GatewayReference.Builder> GATEWAY = new ObjectCodec<>(
            GatewayReference::builder,
            GatewayReference.Builder::build,
            List.of(
                    Field.required(
                            "name",
                            "Name of the Gateway.",
                            Codecs.text(Schema.subdomain()),
                            GatewayReference::name,
                            (b, name) -> b.name(name)),
                    Field.optional(
                            "namespace",
                            "Namespace of the Gateway. Defaults to the tenant's namespace.",
                            Codecs.text(Schema.subdomain()),
                            GatewayReference::namespace,
                            (b, name) -> b.namespace(name)),
                    Field.optional(
                            "sectionName",
                            "Name of the listener. Defaults to all listeners that accept the tenant's names.",
                            Codecs.text(Schema.subdomain()),
                            GatewayReference::sectionName,
                            (b, name) -> b.sectionName(name))));

    static final ObjectCodec<NetworkProfile, NetworkProfile.Builder> NETWORK = new ObjectCodec<>(
                    NetworkProfile::builder,
                    NetworkProfile.Builder::build,
                    List.of(
                            Field.optional(
                                    "exposure",
                                    "Type of the API server's Service.",
                                    Codecs.oneOf(ExposureType.values()),
                                    NetworkProfile::exposure,
                                    (b, exposure) -> b.exposure(exposure)),
                            Field.optional(
                                    "loadBalancerClass",
                                    "Load balancer class of the Service. Allowed only with exposure LoadBalancer.",
                                    Codecs.text(Schema.text(LOAD_BALANCER_CLASS, Schema.MAX_SUBDOMAIN + 64)),
                                    NetworkProfile::loadBalancerClass,
                                    (b, name) -> b.loadBalancerClass(name)),
                            Field.collection(
                                    "loadBalancerSourceRanges",
                                    "Client CIDRs from which the load balancer accepts connections. Defaults to all clients. Allowed only with exposure LoadBalancer.",
                                    CollectionCodecs.list(Codecs.CIDR).limited(all -> all.maxItems(256)),
                                    NetworkProfile::loadBalancerSourceRanges,
                                    (b, ranges) -> b.loadBalancerSourceRanges(ranges)),
                            Field.optional(
                                    "externalTrafficPolicy",
                                    "External traffic policy of the API server's Service. Defaults to Cluster. Allowed only with exposure LoadBalancer.",
                                    Codecs.oneOf(ExternalTrafficPolicy.values()),
                                    NetworkProfile::externalTrafficPolicy,
                                    (b, policy) -> b.externalTrafficPolicy(policy)),
                            Field.collection(
                                    "ipFamilies",
                                    "IP families of the Services of the API server and Konnectivity. Two require a dual-stack under cluster. The first cannot be changed. Defaults to the under cluster's primary family.",
                                    CollectionCodecs.list(Codecs.oneOf(IpFamily.values()))
                                            .limited(all -> all.maxItems(2)),
                                    NetworkProfile::ipFamilies,
                                    (b, families) -> b.ipFamilies(families)),
                            Field.map(
                                    "serviceLabels",
                                    "Additional labels of the API server's Service.",
                                    Codecs.TEXT,
                                    NetworkProfile::serviceLabels,
                                    (b, labels) -> b.serviceLabels(labels)),
                            Field.map(
                                    "serviceAnnotations",
                                    "Additional annotations of the API server's Service, for example for the load balancer. If an annotation requests an address, loadBalancerIP is not set.",
                                    Codecs.TEXT,
                                    NetworkProfile::serviceAnnotations,
                                    (b, annotations) -> b.serviceAnnotations(annotations)),
                            Field.optional(
                                    "address",
                                    "IP address at which clients reach the API server. If unset, it is assigned at creation.",
                                    Codecs.ADDRESS.limited(NetworkSchema::oneMachine),
                                    NetworkProfile::address,
                                    (b, address) -> b.address(address)),
                            Field.optional(
                                    "hostname",
                                    "DNS name at which clients reach the API server. Defaults to the load balancer's host name, if it has no IP address.",
                                    Codecs.TEXT,
                                    NetworkProfile::hostname,
                                    (b, name) -> b.hostname(name)),
                            Field.optional(
                                    "port",
                                    "Port at which clients reach the API server. If unset, it is chosen at creation.",
                                    Codecs.PORT,
                                    NetworkProfile::port,
                                    (b, port) -> b.port(port)),
                            Field.optional(
                                    "nodePort",
                                    "Node port of the Service, if it differs from the port that clients use. Allowed only with exposure NodePort.",
                                    Codecs.PORT,
                                    NetworkProfile::nodePort,
                                    (b, port) -> b.nodePort(port)),
                            Field.collection(
                                    "certSANs",
                                    "Additional DNS names and IP addresses (SANs) for the API server's certificate.",
                                    CollectionCodecs.set(Codecs.text(Schema.text(CERT_SAN, Schema.MAX_SUBDOMAIN + 2))),
                                    NetworkProfile::certSans,
                                    (b, names) -> b.certSans(names)),
                            Field.collection(
                                    "namedCertificates",
                                    "Names of Secrets with additional serving certificates, which the API server selects by SNI.",
                                    CollectionCodecs.list(Codecs.text(Schema.subdomain()))
                                            .limited(all -> all.maxItems(16)),
                                    NetworkProfile::namedCertificates,
                                    (b, names) -> b.namedCertificates(names)),
                            Field.immutable(Field.collection(
                                    "serviceCidrs",
                                    "CIDRs for Service IPs: one, or one per IP family. Cannot be changed.",
                                    RANGES,
                                    NetworkProfile::serviceCidrs,
                                    (b, ranges) -> b.serviceCidrs(ranges))),
                            Field.immutable(Field.collection(
                                    "podCidrs",
                                    "CIDRs for pod IPs, with the same IP families as serviceCidrs. Cannot be changed.",
                                    RANGES,
                                    NetworkProfile::podCidrs,
                                    (b, ranges) -> b.podCidrs(ranges))),
                            Field.optional(
                                    "allocateNodeCidrs",
                                    "Whether the controller manager gives each node a part of podCidrs. Defaults to true.",
                                    Codecs.BOOLEAN,
                                    NetworkProfile::allocateNodeCidrs,
                                    (b, allocate) -> b.allocateNodeCidrs(allocate)),
                            Field.immutable(Field.optional(
                                    "clusterDomain",
                                    "DNS domain of the tenant cluster. Defaults to cluster.local. Cannot be changed.",
                                    Codecs.text(Schema.text(Schema.SUBDOMAIN, 230)),
                                    NetworkProfile::clusterDomain,
                                    (b, domain) -> b.clusterDomain(domain))),
                            Field.collection(
                                    "dnsServiceIPs",
                                    "IP addresses of the tenant cluster's DNS Service. Defaults to the tenth address of each Service CIDR.",
                                    CollectionCodecs.list(Codecs.ADDRESS).limited(all -> all.maxItems(2)),
                                    NetworkProfile::dnsServiceIps,
                                    (b, addresses) -> b.dnsServiceIps(addresses)),
                            Field.optional(
                                    "egressPolicy",
                                    "Egress policy of the control plane pods. Restricted blocks connections to the nodes and pods of the under cluster (management cluster).",
                                    Codecs.oneOf(EgressPolicy.values()),
                                    NetworkProfile::egressPolicy,
                                    (b, policy) -> b.egressPolicy(policy)),
                            Field.collection(
                                    "egressExceptions",
                                    "CIDRs in the under cluster (management cluster) that the control plane pods may connect to even if egressPolicy is Restricted.",
                                    CollectionCodecs.list(Codecs.CIDR).limited(all -> all.maxItems(64)),
                                    NetworkProfile::egressExceptions,
                                    (b, ranges) -> b.egressExceptions(ranges)),
                            Field.collection(
                                    "underClusterCidrs",
                                    "Node and pod CIDRs of the under cluster (management cluster). If unset, they are detected when egress is first restricted.",
                                    CollectionCodecs.list(Codecs.CIDR).limited(all -> all.maxItems(64)),
                                    NetworkProfile::underClusterCidrs,
                                    (b, ranges) -> b.underClusterCidrs(ranges)),
                            Field.flag(
                                    "sharesAddress",
                                    "Shares the load balancer's address with other tenants. The API server and Konnectivity each get their Service's node port as their port.",
                                    NetworkProfile::sharesAddress,
                                    (b, shares) -> b.sharesAddress(shares)),
                            Field.optional(
                                    "gateway",
                                    "Gateway through which clients reach the tenant, at hostname and port, by TLS passthrough.",
                                    GATEWAY,
                                    NetworkProfile::gateway,
                                    (b, gateway) -> b.gateway(gateway)),
                            Field.flag(
                                    "ownRoutes",
                                    "Like gateway, for a proxy whose routes you create yourself, such as an Ingress controller with TLS passthrough.",
                                    NetworkProfile::ownRoutes,
                                    (b, own) -> b.ownRoutes(own))))
            .limited(NetworkSchema::rules);

    private NetworkSchema() {}

    private static Schema oneMachine(Schema address) {
        return address.rule("!isIP(self) || !ip(self).isUnspecified()", "use a specific IP address, not 0.0.0.0 or ::");
    }

    private static Schema rules(Schema network) {
        String loadBalancer = "!has(self.exposure) || self.exposure == 'LoadBalancer'";
        return network.rule(
                        "!has(self.address) || !(has(self.gateway) || self.?ownRoutes.orValue(false)) || self.address in "
                                + NodeProxy.FOR_CHOSEN_NAMES.stream()
                                        .map(address -> "'" + address + "'")
                                        .toList(),
                        "remove address: clients reach the tenant at its hostname")
                .rule(
                        "!has(self.loadBalancerClass) || (" + loadBalancer + ")",
                        "remove loadBalancerClass, or set exposure to LoadBalancer")
                .rule(
                        "!has(self.externalTrafficPolicy) || (" + loadBalancer + ")",
                        "remove externalTrafficPolicy, or set exposure to LoadBalancer")
                .rule(
                        "!has(self.loadBalancerSourceRanges) || self.loadBalancerSourceRanges.size() == 0 || ("
                                + loadBalancer + ")",
                        "remove loadBalancerSourceRanges, or set exposure to LoadBalancer")
                .rule(
                        "!has(self.serviceCidrs) || !has(self.podCidrs) || self.serviceCidrs.size() == 0 ||"
                                + " self.podCidrs.size() == 0 || !self.serviceCidrs.all(c, isCIDR(c)) ||"
                                + " !self.podCidrs.all(c, isCIDR(c)) || self.podCidrs.map(c, cidr(c).ip().family()) =="
                                + " self.serviceCidrs.map(c, cidr(c).ip().family())",
                        "use the same IP families in podCidrs as in serviceCidrs, in the same order");
    }
}
