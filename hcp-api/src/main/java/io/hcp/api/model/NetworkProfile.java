package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * The network settings of a tenant: how its API server is exposed, its Service and pod CIDRs, and the egress of its
 * control plane. Immutable and thread-safe.
 *
 * <pre>{@code
 * spec = spec.withNetworkProfile(n -> n.hostname("api.acme.example").serviceCidrs("10.96.0.0/16"));
 * }</pre>
 */
@Value.Immutable
@ModelStyle
public abstract class NetworkProfile implements WithNetworkProfile {
    /** The default {@link #port()} of a tenant that {@link #isRoutedByName()}. */
    public static final Port ROUTED_PORT = new Port(443);

    NetworkProfile() {}

    public static Builder builder() {
        return new Builder();
    }

    /**
     * The type of the API server's Service. Default at creation: {@link ExposureType#LOAD_BALANCER}. Not supported by
     * the local backend, which has no Service.
     */
    public abstract Optional<ExposureType> exposure();

    /**
     * The {@code loadBalancerClass} of the API server's Service. Allowed only if {@link #exposure()} is
     * {@code LoadBalancer}. Default: the under cluster's default load balancer.
     */
    public abstract Optional<String> loadBalancerClass();

    /**
     * Up to 256 client CIDRs from which the load balancer accepts connections. Allowed only if {@link #exposure()} is
     * {@code LoadBalancer}. Default: all clients.
     */
    public abstract List<Cidr> loadBalancerSourceRanges();

    /**
     * The {@code externalTrafficPolicy} of the API server's Service. Allowed only if {@link #exposure()} is
     * {@code LoadBalancer}. Default: {@code Cluster}.
     */
    public abstract Optional<ExternalTrafficPolicy> externalTrafficPolicy();

    /**
     * The IP families of the Services of the API server and of Konnectivity. With two, the Services require a
     * dual-stack under cluster. The first cannot be changed once the Services exist. Default: the under cluster's
     * primary family. Not supported by the local backend.
     */
    public abstract List<IpFamily> ipFamilies();

    /**
     * Additional labels for the Service. Keys that the library sets are rejected. Default: none. Not supported by the
     * local backend.
     */
    public abstract Map<String, String> serviceLabels();

    /**
     * Additional annotations for the API server's Service, for example to configure the load balancer. Keys that the
     * library sets are rejected. Default: none. Not supported by the local backend.
     *
     * <p>If an annotation such as {@code metallb.io/loadBalancerIPs} requests an address, the library does not set the
     * Service's {@code loadBalancerIP}. Some load balancers reject a Service that has both the annotation and the
     * field. Once {@link #address()} is known, the annotation must request that same address.
     */
    public abstract Map<String, String> serviceAnnotations();

    /**
     * The IP address at which clients reach the API server, and which the API server advertises.
     *
     * <p>On the Kubernetes backend, this is the address that the API server's Service requests. With a {@code NodePort}
     * Service, it is the address of a node, or of a load balancer in front of the nodes. Default at creation: the
     * address that the under cluster assigns.
     *
     * <p>If the tenant has a {@link #hostname()} but no real IP address, it gets an address from a reserved range, such
     * as {@code 198.18.0.1}. A proxy on each of the tenant's nodes listens on that address, and forwards connections to
     * the host name.
     *
     * <p>On the local backend, this must be an address of the machine; the internal components listen on the loopback
     * address. Default at creation: {@code 127.0.0.1}.
     */
    public abstract Optional<IpAddress> address();

    /**
     * The DNS name at which clients reach the API server. It appears in kubeconfigs, certificates and join commands.
     * You must create the DNS record, and point it at the Service's load balancer or at your own load balancer in front
     * of the nodes. With a {@code ClusterIP} Service it needs a {@link #gateway()} or {@link #ownRoutes()}. Not
     * supported by the local backend.
     *
     * <p>Default: none, unless the Service's load balancer has a host name instead of an IP address; then that host
     * name is used.
     *
     * <p>If the tenant has a host name but no real IP address, its pods reach the API server through a proxy on each
     * node. The proxy listens on a node-local {@link #address()} and forwards connections to the host name.
     */
    public abstract Optional<String> hostname();

    /**
     * The TCP port at which clients reach the API server.
     *
     * <p>On the Kubernetes backend, the default is 6443. With a {@code NodePort} Service, the default is the node port
     * instead. On the local backend, the port must be at least 1024, and the default is a free port that is chosen once
     * and then kept.
     */
    public abstract Optional<Port> port();

    /**
     * The node port of the API server's Service. Set it if your own load balancer is in front of the nodes and listens
     * on a different {@link #port()}. Allowed only if {@link #exposure()} is {@code NodePort}. Default: {@link #port()}
     * if that is set, or else a port that the under cluster assigns.
     */
    public abstract Optional<Port> nodePort();

    /** Additional DNS names and IP addresses (SANs) for the API server's certificate. Default: none. */
    public abstract Set<String> certSans();

    /**
     * The names of Secrets with additional serving certificates, for clients that do not trust the tenant's CA.
     * Default: none. Not supported by the local backend.
     *
     * <p>The Secrets must be in the tenant's namespace and have type {@code kubernetes.io/tls}. The API server selects
     * a certificate by SNI, and reloads a renewed Secret without a restart. No certificate may cover
     * {@link #hostname()}, because kubeconfigs expect the tenant's own certificate for that name.
     */
    public abstract List<String> namedCertificates();

    /**
     * The CIDRs for Service IPs. Give one CIDR, or for dual stack one CIDR per IP family with the primary family first.
     * Cannot be changed.
     *
     * <p>The prefix length must be 12 to 28 for IPv4, and 108 to 124 for IPv6. If {@link #dnsServiceIps()} is set, the
     * maximum is 29 for IPv4 and 125 for IPv6.
     *
     * <p>Default at creation: {@code 10.96.0.0/12}. If that range conflicts with the API server's address, the
     * Kubernetes backend uses {@code 172.20.0.0/16}. If the API server has an IPv6 address, it uses
     * {@code fd00:10:96::/112}.
     */
    public abstract List<Cidr> serviceCidrs();

    /**
     * The CIDRs for pod IPs, from which each node gets a subnet. They must have the same IP families as
     * {@link #serviceCidrs()}, in the same order. Cannot be changed. An empty list selects the default, so a tenant
     * always has a pod CIDR. A CNI plugin with its own IP address management can ignore the pod CIDR.
     *
     * <p>Default at creation: {@code 10.244.0.0/16} for IPv4, and {@code fd00:10:244::/56} for IPv6. The Kubernetes
     * backend uses {@code 10.245.0.0/16} instead if the default range contains the API server's address and the Service
     * CIDRs are also unset.
     */
    public abstract List<Cidr> podCidrs();

    /**
     * Whether the controller manager gives each node a part of {@link #podCidrs()}. Disable it if the network plugin or
     * a cloud controller manager assigns pod addresses. Default: true.
     */
    public abstract Optional<Boolean> allocateNodeCidrs();

    /** The cluster's DNS domain. Default at creation: {@code cluster.local}. Cannot be changed. */
    public abstract Optional<String> clusterDomain();

    /**
     * The IP addresses of the cluster's DNS Service. Default at creation: the address at offset 10 in each Service
     * CIDR, such as {@code 10.96.0.10}.
     */
    public abstract List<IpAddress> dnsServiceIps();

    /**
     * The destinations that the control plane pods may connect to. Not supported by the local backend.
     *
     * <p>Default at creation: {@link EgressPolicy#RESTRICTED}, provided that the library can determine
     * {@link #underClusterCidrs()} and has access to NetworkPolicies. Otherwise the field stays unset, and egress is
     * not restricted.
     */
    public abstract Optional<EgressPolicy> egressPolicy();

    /**
     * The CIDRs in the under cluster that the control plane pods may connect to even if egress is restricted. Default:
     * none. Not supported by the local backend.
     */
    public abstract List<Cidr> egressExceptions();

    /**
     * The CIDRs of the nodes and pods of the under cluster (management cluster). With {@link EgressPolicy#RESTRICTED},
     * the control plane pods cannot connect to these ranges. Not supported by the local backend.
     *
     * <p>Default: the node and pod networks of the nodes that exist when egress is first restricted.
     */
    public abstract List<Cidr> underClusterCidrs();

    /**
     * Whether other tenants use the same load balancer {@link #address()}. The API server and Konnectivity then each
     * get a port that is unique in the under cluster: their Service's node port. The load balancer may need an entry in
     * {@link #serviceAnnotations()} to share the address. Default: false. Not supported by the local backend.
     */
    @Value.Default
    public boolean sharesAddress() {
        return false;
    }

    /**
     * The Gateway through which clients reach the tenant, at {@link #hostname()} and {@link #port()}, which is 443 by
     * default. The library creates a TLSRoute for that name, for {@link #podsHostname()} and for {@link
     * #tunnelHostname()}. Default: none. Not supported by the local backend.
     */
    public abstract Optional<GatewayReference> gateway();

    /**
     * Like {@link #gateway()}, for a proxy whose routes you create yourself, such as an Ingress controller with TLS
     * passthrough. Default: false. Not supported by the local backend.
     */
    @Value.Default
    public boolean ownRoutes() {
        return false;
    }

    /** Returns whether a proxy routes to the tenant by TLS server name: it has a {@link #gateway()} or {@link #ownRoutes()}. */
    public boolean isRoutedByName() {
        return gateway().isPresent() || ownRoutes();
    }

    /** Returns the port of the proxy for a tenant that {@link #isRoutedByName()}. */
    public Port routedPort() {
        return port().orElse(ROUTED_PORT);
    }

    /**
     * Returns the name under which the pods of a tenant that {@link #isRoutedByName()} reach its API, for example
     * {@code acme--pods.example.com} for {@code acme.example.com}.
     */
    public Optional<String> podsHostname() {
        return routedName("pods");
    }

    /** Like {@link #podsHostname()}, for the Konnectivity agents: {@code acme--tunnel.example.com}. */
    public Optional<String> tunnelHostname() {
        return routedName("tunnel");
    }

    private Optional<String> routedName(String suffix) {
        return hostname().filter(any -> isRoutedByName()).map(name -> name.replaceFirst("^[^.]*", "$0--" + suffix));
    }

    /** Builds a {@link NetworkProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableNetworkProfile.Builder {
        Builder() {}

        /** Sets {@link NetworkProfile#gateway()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder gateway(Consumer<GatewayReference.Builder> gateway) {
            GatewayReference.Builder builder = GatewayReference.builder();
            gateway.accept(builder);
            return gateway(builder.build());
        }

        /**
         * Sets {@link NetworkProfile#address()} from a string such as {@code 192.0.2.1}.
         *
         * @throws InvalidSpecException if the string is not a valid IP address
         */
        @CanIgnoreReturnValue
        public Builder address(String text) {
            return address(Texts.one("spec.networkProfile.address", IpAddress::parse, text));
        }

        /**
         * Sets {@link NetworkProfile#port()} from a port number.
         *
         * @throws InvalidSpecException if the number is not between 1 and 65535
         */
        @CanIgnoreReturnValue
        public Builder port(int number) {
            return port(Texts.one("spec.networkProfile.port", Port::new, number));
        }

        /**
         * Sets {@link NetworkProfile#nodePort()} from a port number.
         *
         * @throws InvalidSpecException if the number is not between 1 and 65535
         */
        @CanIgnoreReturnValue
        public Builder nodePort(int number) {
            return nodePort(Texts.one("spec.networkProfile.nodePort", Port::new, number));
        }

        /**
         * Sets {@link NetworkProfile#loadBalancerSourceRanges()} from strings such as {@code 203.0.113.0/24}, replacing
         * any earlier values.
         *
         * @throws InvalidSpecException if a string is not a valid CIDR
         */
        @CanIgnoreReturnValue
        public Builder loadBalancerSourceRanges(String... texts) {
            return loadBalancerSourceRanges(
                    Texts.all("spec.networkProfile.loadBalancerSourceRanges", Cidr::parse, texts));
        }

        /**
         * Sets {@link NetworkProfile#serviceCidrs()} from strings such as {@code 10.96.0.0/12}, replacing any earlier
         * values.
         *
         * @throws InvalidSpecException if a string is not a valid CIDR
         */
        @CanIgnoreReturnValue
        public Builder serviceCidrs(String... texts) {
            return serviceCidrs(Texts.all("spec.networkProfile.serviceCidrs", Cidr::parse, texts));
        }

        /**
         * Sets {@link NetworkProfile#podCidrs()} from strings such as {@code 10.244.0.0/16}, replacing any earlier
         * values.
         *
         * @throws InvalidSpecException if a string is not a valid CIDR
         */
        @CanIgnoreReturnValue
        public Builder podCidrs(String... texts) {
            return podCidrs(Texts.all("spec.networkProfile.podCidrs", Cidr::parse, texts));
        }

        /**
         * Sets {@link NetworkProfile#dnsServiceIps()} from strings such as {@code 10.96.0.10}, replacing any earlier
         * values.
         *
         * @throws InvalidSpecException if a string is not a valid IP address
         */
        @CanIgnoreReturnValue
        public Builder dnsServiceIps(String... texts) {
            return dnsServiceIps(Texts.all("spec.networkProfile.dnsServiceIPs", IpAddress::parse, texts));
        }

        /**
         * Sets {@link NetworkProfile#egressExceptions()} from strings such as {@code 10.0.5.0/24}, replacing any
         * earlier values.
         *
         * @throws InvalidSpecException if a string is not a valid CIDR
         */
        @CanIgnoreReturnValue
        public Builder egressExceptions(String... texts) {
            return egressExceptions(Texts.all("spec.networkProfile.egressExceptions", Cidr::parse, texts));
        }

        /**
         * Sets {@link NetworkProfile#underClusterCidrs()} from strings such as {@code 10.0.0.0/16}, replacing any
         * earlier values.
         *
         * @throws InvalidSpecException if a string is not a valid CIDR
         */
        @CanIgnoreReturnValue
        public Builder underClusterCidrs(String... texts) {
            return underClusterCidrs(Texts.all("spec.networkProfile.underClusterCidrs", Cidr::parse, texts));
        }
    }
}
