package io.hcp.core.internal.cluster.render;

import io.hcp.api.model.GatewayReference;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.konnectivity.TunnelServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One of the names under which a proxy routes to a tenant.
 *
 * @param name the name of the TLSRoute
 * @param service the Service to which the proxy must forward
 */
public record Route(String name, String hostname, String service, int port) {
    /** The annotation that marks the API servers' Service while the tenant may have TLSRoutes. */
    public static final String GATEWAY = "hcp.io/gateway";

    /** Returns the routes of a tenant, that of the API first; none unless it is routed by name. */
    public static List<Route> of(TenantNames names, TenantControlPlane tenant) {
        NetworkProfile network = tenant.networkProfile();
        String api = names.controlPlane();
        return Stream.of(
                        network.hostname()
                                .filter(any -> network.isRoutedByName())
                                .map(host -> new Route(api, host, api, PodTopology.PORTS.apiServer())),
                        network.podsHostname().map(host -> new Route(api + ".pods", host, api, RouteProxy.PORT)),
                        network.tunnelHostname()
                                .filter(any -> tenant.addons().konnectivity())
                                .map(host -> new Route(api + ".tunnel", host, names.tunnel(), TunnelServer.AGENT_PORT)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Renders the TLSRoutes of a tenant; none unless it has a Gateway. */
    public static List<ClusterObject> objects(ObjectMetadata metadata, TenantControlPlane tenant) {
        return tenant.networkProfile().gateway().stream()
                .flatMap(gateway -> of(metadata.names(), tenant).stream().map(route -> route.object(metadata, gateway)))
                .toList();
    }

    private ClusterObject object(ObjectMetadata metadata, GatewayReference gateway) {
        Map<String, Object> parent = new TreeMap<>(Map.of("name", gateway.name()));
        gateway.namespace().ifPresent(namespace -> parent.put("namespace", namespace));
        gateway.sectionName().ifPresent(listener -> parent.put("sectionName", listener));
        return ClusterObject.named(Kind.TLS_ROUTE, metadata.names().namespace(), name)
                .with(Models.tree(metadata.owned(name, ObjectMetadata.CONTROL_PLANE)), "metadata")
                .with(List.of(parent), "spec", "parentRefs")
                .with(List.of(hostname), "spec", "hostnames")
                .with(List.of(Map.of("backendRefs", List.of(Map.of("name", service, "port", port)))), "spec", "rules");
    }
}
