package io.hcp.core.internal.cluster.probe;

import io.hcp.api.Condition;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * Computes condition {@code ApiReachable}: whether this process reaches the API servers at the address that clients
 * use.
 */
final class ApiReach {
    private ApiReach() {}
    /**
     * Returns a false {@code ApiReachable} condition if the tenant is exposed through a node port at an address that no
     * node has. Returns empty otherwise.
     */
    static Optional<Condition> ofNodeAddress(TenantControlPlane tenant, ClusterObjects objects) {
        NetworkProfile network = tenant.networkProfile();
        return network.address()
                .filter(address -> network.exposure()
                        .filter(ExposureType.NODE_PORT::equals)
                        .isPresent())
                .filter(address -> objects.list(Kind.NODE, Map.of()).stream()
                        .flatMap(node -> node.objects("status", "addresses").stream())
                        .noneMatch(known -> address.toString().equals(known.get("address"))))
                .map(address -> new Condition(
                        Condition.API_REACHABLE,
                        Condition.Status.FALSE,
                        "NoNodeHasAddress",
                        "the API server does not respond at %s, and no node of the under cluster has this address. Remedy: set networkProfile.hostname or address to an address that does not depend on a single node, such as that of a load balancer"
                                .formatted(new ClientEndpoint(tenant).url())));
    }

    /** Returns a false condition for a tenant that is routed by name, and answers only at its Service. */
    static Optional<Condition> ofRoute(TenantControlPlane tenant) {
        return Optional.of(tenant)
                .filter(any -> tenant.networkProfile().isRoutedByName())
                .map(any -> new Condition(
                        Condition.API_REACHABLE,
                        Condition.Status.FALSE,
                        "NameNotRouted",
                        "the API server responds at its Service, but not at %s. Remedy: check the proxy, and that no other route has this name"
                                .formatted(new ClientEndpoint(tenant).url())));
    }

    static Condition outOfReach(URI address, URI service) {
        return new Condition(
                Condition.API_REACHABLE,
                Condition.Status.UNKNOWN,
                "OutOfReach",
                "the operator cannot reach the tenant at %s or at %s, so the tenant's RBAC objects, add-ons and quota are not checked. Remedy: run the operator in the under cluster, or allow its address in networkProfile.loadBalancerSourceRanges"
                        .formatted(address, service));
    }
    /**
     * Returns the {@code ApiReachable} condition to write to the status after a probe, or empty if the
     * {@code published} condition is still correct.
     */
    static Optional<Condition> unpublished(ProbeResult result, Optional<Condition> published) {
        if (result.condition().isEmpty() && result.answers()) {
            return published
                    .filter(known -> known.status() != Condition.Status.TRUE)
                    .map(known -> new Condition(
                            Condition.API_REACHABLE, Condition.Status.TRUE, "Reached", "the API servers answer"));
        }
        return result.condition()
                .filter(found -> published
                        .filter(known -> known.reason().equals(found.reason()))
                        .isEmpty());
    }
}
