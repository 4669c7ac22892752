package io.hcp.testbed.fake;

import io.hcp.api.model.Cidr;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.Port;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Endpoints;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.ServiceView;
import io.hcp.core.internal.usage.StoredSize;
import io.hcp.pki.TenantPki;
import io.hcp.testbed.fake.InsideTenants.Visit;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers the HTTP requests that a simulated JVM sends to the Services of tenants' API servers. */
final class FakeEndpoints implements Endpoints {
    private static final String READY = "/readyz";
    private static final String SERVICE = ".svc";

    /** The IP address of the pod in which the library runs, which is the source address of its requests. */
    private static final IpAddress POD = IpAddress.parse("10.128.0.7");

    private final FakeUnderCluster cluster;

    FakeEndpoints(FakeUnderCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public List<HttpAnswer> read(URI server, TenantPki authorities, List<String> paths) {
        return cluster.read(() -> tenant(server)
                .filter(tenant -> !isService(server.getHost()) || !inside().isCutOff(tenant))
                .filter(tenant ->
                        inside().visit(new Visit(tenant, world().time().instant(), paths.size())))
                .filter(tenant -> serves(tenant, authorities))
                .map(tenant -> paths.stream().map(path -> read(tenant, path)).toList())
                .orElseGet(List::of));
    }

    @Override
    public StoredSize stored(URI server, TenantPki authorities) {
        StoredSize size = new StoredSize();
        read(server, authorities, List.of("/metrics"))
                .forEach(response -> response.text().lines().forEach(size::line));
        return size;
    }

    @Override
    public Handshake handshake(String podAddress, Duration limit) {
        cluster.requireAlive();
        cluster.podNetwork().countHandshake();
        return world().list(Kind.POD, Map.of()).stream()
                .filter(pod -> new PodView(pod).address().equals(Optional.of(podAddress)))
                .filter(pod -> !world().machines().isOnLostNode(pod)
                        && cluster.podNetwork().reaches(pod))
                .map(pod -> world().isBroken(pod) ? Handshake.REFUSED : Handshake.COMPLETED)
                .findFirst()
                .orElse(Handshake.SILENT);
    }

    private UnderWorld world() {
        return cluster.world();
    }

    private InsideTenants inside() {
        return world().inside();
    }

    @Override
    public Optional<X509Certificate> certificate(String hostname, int port) {
        return cluster.read(() -> new FakeGateway(world()).certificate(hostname));
    }

    private Optional<String> tenant(URI server) {
        String host = server.getHost();
        return world().list(Kind.SERVICE, Map.of()).stream()
                .filter(service ->
                        service.text("spec", "clusterIP").filter(host::equals).isPresent()
                                || host.equals(service.name() + "." + world().namespace() + SERVICE)
                                || (isAllowed(service)
                                        && service.objects("status", "loadBalancer", "ingress").stream()
                                                .anyMatch(point -> host.equals(point.get("ip")))))
                // Of several Services at one address, the one with the port comes first.
                .sorted(Comparator.comparing(service -> !new ServiceView(service).hasPort(new Port(server.getPort()))))
                .flatMap(service -> service.label(ObjectMetadata.TENANT_LABEL).stream())
                .findFirst()
                .or(() -> new FakeGateway(world()).tenant(host));
    }

    private static boolean isService(String host) {
        return host.endsWith(SERVICE);
    }

    /**
     * Returns whether the library's pod may reach the Service's load balancer. As with kube-proxy, the traffic is
     * dropped if {@code loadBalancerSourceRanges} is set and does not include the pod's address.
     */
    private static boolean isAllowed(ClusterObject service) {
        List<String> ranges = service.texts("spec", "loadBalancerSourceRanges");
        return ranges.isEmpty() || ranges.stream().map(Cidr::parse).anyMatch(range -> range.contains(POD));
    }

    private boolean serves(String tenant, TenantPki authorities) {
        List<ClusterObject> replicas = world().list(
                        Kind.POD,
                        Map.of(
                                ObjectMetadata.TENANT_LABEL,
                                tenant,
                                ObjectMetadata.COMPONENT_LABEL,
                                ObjectMetadata.CONTROL_PLANE));
        return replicas.stream()
                .anyMatch(pod -> UnderBudgets.isReady(pod) && ApiServerInPod.trusts(world(), pod, authorities));
    }

    private HttpAnswer read(String tenant, String path) {
        return path.startsWith(READY)
                ? inside().readiness(tenant, path)
                : inside().read(tenant, path)
                        .map(json -> new HttpAnswer(200, json))
                        .orElseGet(() -> new HttpAnswer(404, "{}"));
    }
}
