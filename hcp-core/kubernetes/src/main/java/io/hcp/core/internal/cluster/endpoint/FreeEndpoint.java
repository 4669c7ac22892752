package io.hcp.core.internal.cluster.endpoint;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.GatewayReference;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.Port;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.AcceptedSpecs;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.view.ServiceView;
import io.hcp.core.internal.spec.value.NodePorts;
import io.hcp.core.internal.spec.value.NodeProxy;
import io.hcp.konnectivity.TunnelServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Refuses a spec whose port or name at a shared address belongs to another tenant. Changes nothing. */
public record FreeEndpoint(ClusterObjects objects, ObjectCache cache, RoutedNames routed) {
    private static final String PORT = "spec.networkProfile.port";
    private static final String TUNNEL_PORT = "spec.addons.konnectivity.port";

    public void require(TenantControlPlane spec, StoredTenant stored) {
        conflict(spec, stored).ifPresent(taken -> {
            throw new InvalidSpecException(taken);
        });
    }

    /** Like {@link #require}, for a spec from a snapshot, whose fields the user cannot change. */
    public void requireToRestore(TenantControlPlane spec, StoredTenant stored) {
        conflict(spec, stored).ifPresent(taken -> {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "%s: tenant \"%s\" has %s %s in the snapshot, but another tenant or server uses it"
                            .formatted(taken.code(), spec.name(), taken.path(), taken.value()),
                    "change or delete the tenant, Service or TLSRoute that uses it, or restore the snapshot under another name, which gives the tenant a new endpoint");
        });
    }

    /** Returns the first name or port of the spec that another tenant or server uses. */
    private Optional<Problem> conflict(TenantControlPlane spec, StoredTenant stored) {
        List<ClusterObject> routes =
                spec.networkProfile().gateway().map(this::listRoutes).orElse(List.of());
        Optional<Problem> name = keepsHostname(spec, stored) ? Optional.empty() : routed.conflict(spec, routes);
        return name.or(() -> returnsToItsAddress(spec, stored) ? Optional.empty() : portConflict(spec));
    }

    private Optional<Problem> portConflict(TenantControlPlane spec) {
        if (!spec.networkProfile().exposure().equals(Optional.of(ExposureType.LOAD_BALANCER))) {
            return Optional.empty();
        }
        return portConflict(PORT, spec.networkProfile(), PodTopology.PORTS.apiServer())
                .or(() -> spec.addons().konnectivity()
                        ? portConflict(TUNNEL_PORT, TunnelServer.network(spec), TunnelServer.AGENT_PORT)
                        : Optional.empty());
    }

    /** A retained tenant asks for the address that it had. That is no change, so the load balancer decides. */
    private static boolean returnsToItsAddress(TenantControlPlane spec, StoredTenant stored) {
        return stored.retained()
                .filter(kept -> kept.spec()
                        .networkProfile()
                        .address()
                        .equals(spec.networkProfile().address()))
                .isPresent();
    }

    /** A tenant can always keep its name, even if another server has started to answer for it. */
    private static boolean keepsHostname(TenantControlPlane spec, StoredTenant stored) {
        return stored.resource()
                .filter(TenantResource::isBootstrapped)
                .flatMap(tenant -> AcceptedSpecs.last(tenant.object()))
                .filter(last -> last.networkProfile()
                        .hostname()
                        .equals(spec.networkProfile().hostname()))
                .isPresent();
    }

    private List<ClusterObject> listRoutes(GatewayReference gateway) {
        return OptionalRequest.<Optional<List<ClusterObject>>>orElse(
                        Optional.empty(), () -> Optional.of(objects.list(Kind.TLS_ROUTE, Map.of())))
                .orElseThrow(
                        () -> new InvalidSpecException(
                                Problem.of(
                                        "GatewayApiMissing",
                                        "spec.networkProfile.gateway.name",
                                        gateway.name(),
                                        "install the Gateway API 1.5 or later, and update hcp's roles: TLSRoutes of version v1 cannot be listed")));
    }

    private Optional<Problem> portConflict(String path, NetworkProfile network, int usual) {
        Optional<IpAddress> address = network.address().filter(known -> !NodeProxy.isOfNodes(known));
        if (address.isEmpty() || NodePorts.isUnassigned(network)) {
            return Optional.empty();
        }
        Port port = network.port().orElse(new Port(usual));
        List<ServiceView> own =
                cache.all(Kind.SERVICE).stream().map(ServiceView::new).toList();
        if (own.stream().anyMatch(service -> uses(service, address.get(), port))) {
            return Optional.empty();
        }
        boolean needsNodePort = network.sharesAddress() && own.stream().noneMatch(service -> service.hasNodePort(port));
        return objects.list(Kind.SERVICE, Map.of()).stream()
                .filter(service -> !List.of(
                                routed.names().controlPlane(), routed.names().tunnel())
                        .contains(service.name()))
                .filter(service -> uses(new ServiceView(service), address.get(), port))
                .findFirst()
                .map(service -> taken(path, port, service.id() + " already uses this port at " + address.get()))
                .or(() -> needsNodePort && isAllocated(port)
                        ? Optional.of(taken(path, port, "another Service of the under cluster already uses this port"))
                        : Optional.empty());
    }

    private static boolean uses(ServiceView service, IpAddress address, Port port) {
        return service.hasPort(port) && new ServiceState(service).gave(ExposureType.LOAD_BALANCER, address);
    }

    /** Only the API server knows the ports of all namespaces, so it gets a Service with this node port as a dry run. */
    private boolean isAllocated(Port port) {
        ClusterObject trial = ClusterObject.named(
                        Kind.SERVICE, routed.names().namespace(), routed.names().tunnel() + "-port")
                .with(
                        Map.of(
                                "type",
                                "NodePort",
                                "ports",
                                List.of(Map.of("port", port.number(), "nodePort", port.number()))),
                        "spec");
        try {
            objects.requireAccepted(trial);
            return false;
        } catch (HcpException e) {
            boolean isAllocated = e.problem().contains("already allocated");
            if (e.retryable() && !isAllocated) {
                throw e;
            }
            // A policy may forbid Services of type NodePort. The real Service is checked when it is applied.
            return isAllocated;
        }
    }

    private static Problem taken(String path, Port port, String reason) {
        return Problem.of(
                "PortTaken",
                path,
                port,
                "use another port, or leave it out and set networkProfile.sharesAddress: " + reason);
    }
}
