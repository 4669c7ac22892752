package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.Cidr;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpFamily;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.value.NodeProxy;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates the IP families of a tenant's Services in the under cluster. */
final class ServiceFamilyRules {
    private static final String PATH = "spec.networkProfile.ipFamilies";
    private static final String CODE = "AddressFamilyMismatch";

    private ServiceFamilyRules() {}

    static void check(TenantControlPlane tenant, Problems problems) {
        NetworkProfile network = tenant.networkProfile();
        List<IpFamily> families = network.ipFamilies();
        if (families.isEmpty()) {
            return;
        }
        if (Set.copyOf(families).size() < families.size()) {
            problems.add("Duplicate", PATH, families, "name each family once");
        }
        ExposureType exposure = network.exposure().orElse(ExposureType.LOAD_BALANCER);
        if (exposure == ExposureType.CLUSTER_IP) {
            // The Service's first cluster IP becomes the endpoint of the tenant's Service "kubernetes".
            IpFamily primary = family(network.serviceCidrs().stream()
                    .findFirst()
                    .map(Cidr::isIpv4)
                    .orElse(true));
            if (families.get(0) != primary) {
                problems.add(
                        CODE,
                        PATH,
                        families,
                        "put " + primary + " first, or begin serviceCidrs with an " + families.get(0) + " range");
            }
        } else if (exposure == ExposureType.LOAD_BALANCER) {
            Stream.concat(network.address().stream(), tenant.addons().konnectivityAddress().stream())
                    .filter(address -> !NodeProxy.isOfNodes(address) && !families.contains(family(address.isIpv4())))
                    .findFirst()
                    .ifPresent(address -> problems.add(
                            CODE,
                            PATH,
                            families,
                            "put " + family(address.isIpv4()) + " first: the load balancer's address is " + address));
        }
    }

    private static IpFamily family(boolean ipv4) {
        return ipv4 ? IpFamily.IPV4 : IpFamily.IPV6;
    }
}
