package io.hcp.testbed.fake;

import io.hcp.api.model.Component;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.RouteProxy;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.konnectivity.TunnelServer;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Simulates the Gateways of an {@link UnderWorld}, which all share one address. A route leads nowhere if the name of its
 * Gateway begins with {@code missing}. Of two routes with one host name, the older one counts.
 */
record FakeGateway(UnderWorld world) {
    private static final String MISSING = "missing";

    /** Returns a TLSRoute with the status that its Gateway's controller writes, and any other object unchanged. */
    static ClusterObject withStatus(ClusterObject object) {
        if (!object.kind().equals(Kind.TLS_ROUTE)) {
            return object;
        }
        List<Map<String, Object>> conditions = Stream.of("Accepted", "ResolvedRefs")
                .map(type -> Map.<String, Object>of(
                        "type", type, "status", "True", "observedGeneration", object.generation()))
                .toList();
        return object.with(
                object.objects("spec", "parentRefs").stream()
                        .filter(parent -> !String.valueOf(parent.get("name")).startsWith(MISSING))
                        .map(parent -> Map.of("parentRef", parent, "conditions", conditions))
                        .toList(),
                "status",
                "parents");
    }

    /** Returns the tenant whose Service a name leads to. */
    Optional<String> tenant(String hostname) {
        return backend(hostname).flatMap(this::tenant);
    }

    private Optional<String> tenant(ClusterObject backend) {
        return Optional.ofNullable(world.objects()
                        .get(Kind.SERVICE + " " + backend.text("name").orElse("")))
                .flatMap(service -> service.label(ObjectMetadata.TENANT_LABEL));
    }

    private Optional<ClusterObject> backend(String hostname) {
        return world.list(Kind.TLS_ROUTE, Map.of()).stream()
                .filter(route -> route.texts("spec", "hostnames").contains(hostname))
                .filter(route -> !route.objects("status", "parents").isEmpty())
                .min(Comparator.comparing(
                        route -> route.instant("metadata", "creationTimestamp").orElseThrow()))
                .map(route ->
                        route.parts("spec", "rules").get(0).parts("backendRefs").get(0));
    }

    /** Returns the certificate of the component behind a name, if the tenant has a ready replica. */
    Optional<X509Certificate> certificate(String hostname) {
        return backend(hostname)
                .flatMap(backend -> tenant(backend)
                        .map(tenant -> new TenantNames(world.namespace(), tenant))
                        .filter(names -> world.list(Kind.POD, names.replicaLabels()).stream()
                                .anyMatch(UnderBudgets::isReady))
                        .map(names -> served(names, (int) backend.number("port")))
                        .flatMap(served -> Optional.ofNullable(world.objects().get(Kind.SECRET + " " + served.secret()))
                                .flatMap(secret -> secret.text("data", served.key())))
                        .map(ServingCertificate::parse));
    }

    private static ServingCertificate served(TenantNames names, int port) {
        return switch (port) {
            case RouteProxy.PORT -> new ServingCertificate(names.routeProxy(), "pki.route-proxy.crt");
            case TunnelServer.AGENT_PORT ->
                new ServingCertificate(names.files(Component.KONNECTIVITY_SERVER), "pki.konnectivity-server.crt");
            default -> ServingCertificate.of(names.tenant(), "", port);
        };
    }
}
