package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.ExposureType;
import io.hcp.api.model.ExternalTrafficPolicy;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.value.NodeProxy;

/** Validates the two ways in which tenants share an address: a port for each, or routes by TLS server name. */
final class SharedAddressRules {
    private static final String PATH = "spec.networkProfile.";

    private SharedAddressRules() {}

    static void check(TenantControlPlane tenant, Problems problems) {
        NetworkProfile network = tenant.networkProfile();
        if (network.isRoutedByName()) {
            names(network, problems);
            routes(tenant, problems);
        } else if (network.sharesAddress()) {
            ports(network, problems);
        }
    }

    private static void ports(NetworkProfile network, Problems problems) {
        if (network.exposure().orElse(ExposureType.LOAD_BALANCER) != ExposureType.LOAD_BALANCER) {
            problems.add(
                    "LoadBalancerOnly", PATH + "sharesAddress", true, "leave it out, or set exposure to LoadBalancer");
        }
        if (network.address().filter(address -> !NodeProxy.isOfNodes(address)).isEmpty()) {
            problems.add("Required", PATH + "address", "", "set the IP address that the tenants share");
        }
        network.externalTrafficPolicy()
                .filter(ExternalTrafficPolicy.LOCAL::equals)
                .ifPresent(policy -> problems.add(
                        "NotWithSharedAddress",
                        PATH + "externalTrafficPolicy",
                        policy,
                        "leave it out: the pods of the tenants at one address run on different nodes"));
    }

    private static void names(NetworkProfile network, Problems problems) {
        if (network.hostname().isEmpty()) {
            problems.add("Required", PATH + "hostname", "", "set the DNS name by which the proxy routes to the tenant");
        }
        network.hostname()
                .filter(Names::isDnsName)
                .filter(name -> !name.contains(".")
                        || name.matches("[^.]*--(pods|tunnel)\\..*")
                        || !Names.isDnsName(network.tunnelHostname().orElseThrow()))
                .ifPresent(
                        name -> problems.add(
                                "HostnameInvalid",
                                PATH + "hostname",
                                name,
                                "use a name with a domain, whose first label has at most 55 characters and does not end in --pods or --tunnel: hcp adds these suffixes"));
    }

    private static void routes(TenantControlPlane tenant, Problems problems) {
        NetworkProfile network = tenant.networkProfile();
        String code = "NotWithRoutes";
        network.exposure()
                .filter(exposure -> exposure != ExposureType.CLUSTER_IP)
                .ifPresent(exposure -> problems.add(
                        code, PATH + "exposure", exposure, "use ClusterIP: the proxy forwards to the Service"));
        network.address()
                .filter(address -> !NodeProxy.isOfNodes(address))
                .ifPresent(address -> problems.add(
                        code, PATH + "address", address, "leave it out: clients reach the tenant at its hostname"));
        if (network.sharesAddress()) {
            problems.add(
                    code,
                    PATH + "sharesAddress",
                    true,
                    "leave it out: the tenants of a proxy share its address anyway");
        }
        if (network.ownRoutes() && network.gateway().isPresent()) {
            problems.add(code, PATH + "ownRoutes", true, "leave it out, or remove gateway");
        }
        if (tenant.addons().konnectivitySharesService()) {
            problems.add(
                    code,
                    "spec.addons.konnectivity.sharesService",
                    true,
                    "leave it out: Konnectivity needs no load balancer here");
        }
        network.gateway().ifPresent(gateway -> {
            PodRules.name(PATH + "gateway.name", gateway.name(), problems);
            gateway.namespace().ifPresent(name -> PodRules.name(PATH + "gateway.namespace", name, problems));
            gateway.sectionName().ifPresent(name -> PodRules.name(PATH + "gateway.sectionName", name, problems));
        });
    }
}
