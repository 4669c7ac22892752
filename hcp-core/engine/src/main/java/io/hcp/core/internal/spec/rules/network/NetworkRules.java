package io.hcp.core.internal.spec.rules.network;

import io.hcp.api.model.Cidr;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.rules.Names;
import io.hcp.core.internal.spec.rules.Rule;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Validates the addresses, DNS names and Service settings of a control plane. {@link RangeRules} validates the CIDRs.
 */
public final class NetworkRules {
    public static final List<Rule> ALL = List.of(
            NetworkRules::address,
            NetworkRules::hostname,
            NetworkRules::nodePort,
            NetworkRules::loadBalancer,
            NetworkRules::certSans,
            NetworkRules::clusterDomain);

    private static final String PATH = "spec.networkProfile.";
    private static final String BALANCED_ONLY = "leave it out, or set exposure to LoadBalancer";
    private static final int MAX_SOURCE_RANGES = 256;
    private static final IpAddress BROADCAST = IpAddress.parse("255.255.255.255");

    /** The longest prefix that is put before the cluster domain to form a DNS name in the API server's certificate. */
    private static final String LONGEST_NAME = "kubernetes.default.svc.";

    private static final Pattern LAST_LABEL_STARTS_WITH_DIGIT = Pattern.compile(".*\\.\\d[^.]*");

    private NetworkRules() {}

    private static void address(TenantControlPlane tenant, Problems problems) {
        NetworkProfile network = tenant.networkProfile();
        network.address().ifPresent(address -> {
            if (isNoMachine(address)) {
                problems.add("AddressForbidden", PATH + "address", address, "use a unicast address");
            }
            // With a ClusterIP Service, the address may be inside the tenant's Service CIDR. The address comes from the
            // management cluster's Service CIDR, which has the same default as the tenant's.
            boolean given =
                    network.exposure().filter(ExposureType.CLUSTER_IP::equals).isPresent();
            List.of(given ? List.<Cidr>of() : network.serviceCidrs(), network.podCidrs())
                    .forEach(ranges -> ranges.stream()
                            .filter(range -> range.contains(address))
                            .forEach(range -> problems.add(
                                    "AddressInCidr",
                                    PATH + "address",
                                    address,
                                    "use an address outside of " + range + ", which is for Services or pods")));
        });
    }

    private static void hostname(TenantControlPlane tenant, Problems problems) {
        NetworkProfile network = tenant.networkProfile();
        network.hostname().ifPresent(name -> {
            if (network.exposure().filter(ExposureType.CLUSTER_IP::equals).isPresent() && !network.isRoutedByName()) {
                problems.add(
                        "NotWithClusterIp",
                        PATH + "hostname",
                        name,
                        "leave it out, or set exposure to LoadBalancer or NodePort; to add names to the API server's certificate, use certSANs");
            }
            if (!Names.isDnsName(name)) {
                problems.add("HostnameInvalid", PATH + "hostname", name, "use a lower-case DNS name");
            } else if (LAST_LABEL_STARTS_WITH_DIGIT.matcher(name).matches()) {
                problems.add(
                        "HostnameInvalid",
                        PATH + "hostname",
                        name,
                        "use a name whose last label starts with a letter: Java clients cannot connect to other names");
            }
        });
    }

    private static void nodePort(TenantControlPlane tenant, Problems problems) {
        NetworkProfile network = tenant.networkProfile();
        boolean applies =
                network.exposure().filter(ExposureType.NODE_PORT::equals).isPresent();
        network.nodePort()
                .filter(port -> !applies)
                .ifPresent(port -> problems.add(
                        "NodePortOnly", PATH + "nodePort", port, "leave it out, or set exposure to NodePort"));
    }

    /** Returns whether the API server's Service has the type LoadBalancer, which is the default. */
    private static boolean isBalanced(NetworkProfile network) {
        return network.exposure().orElse(ExposureType.LOAD_BALANCER) == ExposureType.LOAD_BALANCER;
    }

    private static boolean isNoMachine(IpAddress address) {
        return address.isUnspecified() || address.isMulticast() || address.equals(BROADCAST);
    }

    private static void loadBalancer(TenantControlPlane tenant, Problems problems) {
        NetworkProfile network = tenant.networkProfile();
        boolean applies = isBalanced(network);
        network.loadBalancerClass().ifPresent(name -> {
            if (!applies) {
                problems.add("LoadBalancerOnly", PATH + "loadBalancerClass", name, BALANCED_ONLY);
            }
            if (!Names.isQualified(name)) {
                problems.add(
                        "LoadBalancerClassInvalid",
                        PATH + "loadBalancerClass",
                        name,
                        "write a name like a label key, for example example.com/internal");
            }
        });
        network.externalTrafficPolicy()
                .filter(policy -> !applies)
                .ifPresent(policy ->
                        problems.add("LoadBalancerOnly", PATH + "externalTrafficPolicy", policy, BALANCED_ONLY));
        List<Cidr> ranges = network.loadBalancerSourceRanges();
        if (!applies && !ranges.isEmpty()) {
            problems.add("LoadBalancerOnly", PATH + "loadBalancerSourceRanges", ranges, BALANCED_ONLY);
        }
        if (ranges.size() > MAX_SOURCE_RANGES) {
            problems.add(
                    "TooManyCidrs",
                    PATH + "loadBalancerSourceRanges",
                    ranges.size(),
                    "use at most " + MAX_SOURCE_RANGES + ": each range adds a firewall rule on every node");
        }
    }

    private static void certSans(TenantControlPlane tenant, Problems problems) {
        for (String name : new TreeSet<>(tenant.networkProfile().certSans())) {
            boolean valid = IpAddress.isValid(name)
                    ? !isNoMachine(IpAddress.parse(name))
                    : Names.isDnsName(name.startsWith("*.") ? name.substring(2) : name);
            if (!valid) {
                problems.add(
                        "CertSanInvalid",
                        PATH + "certSANs",
                        name,
                        "use a lower-case DNS name, whose first label may be *, or a unicast IP address");
            }
        }
    }

    private static void clusterDomain(TenantControlPlane tenant, Problems problems) {
        tenant.networkProfile()
                .clusterDomain()
                .filter(domain -> !Names.isDnsName(LONGEST_NAME + domain))
                .ifPresent(domain -> problems.add(
                        "ClusterDomainInvalid",
                        PATH + "clusterDomain",
                        domain,
                        "use a lower-case DNS name without a leading or trailing dot, for example cluster.local"));
    }
}
