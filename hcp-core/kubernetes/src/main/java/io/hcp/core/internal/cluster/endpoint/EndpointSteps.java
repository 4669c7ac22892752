package io.hcp.core.internal.cluster.endpoint;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.IpFamily;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.Port;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.cluster.state.TenantRenderer;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.view.ServiceView;
import io.hcp.core.internal.spec.ClusterDefaults;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.NodeProxy;
import io.hcp.konnectivity.TunnelServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Applies a tenant's Services, and stores their assigned addresses or hostnames in the spec. */
public record EndpointSteps(
        ClusterObjects objects,
        TenantRenderer renderer,
        ClusterJournal journal,
        BalancerWait balancer,
        RouteSteps routes) {
    public static final String EXPOSE = "expose";

    /** The servers that can have their own Service and address. */
    private enum Target {
        API_SERVERS,
        TUNNEL;

        NetworkProfile network(TenantControlPlane tenant) {
            return this == API_SERVERS ? tenant.networkProfile() : TunnelServer.network(tenant);
        }
        /**
         * If the server has only a hostname, adds the reserved IP address at which a proxy on each node forwards to
         * that hostname. With pod template versions 1 and 2 ({@code revision}), the Konnectivity server gets no such
         * address.
         */
        NetworkProfile addressed(NetworkProfile reached, int revision, boolean chosen) {
            return this == API_SERVERS || revision > 2 ? NodeProxy.addressed(reached, chosen) : reached;
        }

        TenantControlPlane pinned(TenantControlPlane tenant, NetworkProfile reached) {
            return this == API_SERVERS
                    ? tenant.withNetworkProfile(network -> network.address(reached.address())
                            .hostname(reached.hostname())
                            .port(reached.port()))
                    : tenant.withAddons(addons -> addons.konnectivityAddress(reached.address())
                            .konnectivityHostname(reached.hostname())
                            .konnectivityPort(reached.port()));
        }
    }

    public ClusterStep expose() {
        return ClusterStep.of(EXPOSE, Duration.ofSeconds(1), this::exposeAll);
    }

    private String exposeAll(StepContext context) {
        routes.removeIfLeft(context);
        NetworkProfile network = context.spec().networkProfile();
        if (network.isRoutedByName()) {
            services(context).forEach(target -> apply(context, target));
            routes.apply(context);
        } else if (network.sharesAddress()) {
            exposeAtSharedAddress(context);
        } else {
            services(context).forEach(target -> expose(context, target));
            if (TunnelServer.sharesService(context.spec())) {
                shareWithAgents(context);
            }
        }
        String url = new ClientEndpoint(context.spec()).url().toString();
        journal.note(facts -> facts.withEndpoint(url).withWaiting(Optional.empty()));
        return "at " + url;
    }

    private static List<Target> services(StepContext context) {
        boolean hasTwo = context.spec().addons().konnectivity() && !TunnelServer.sharesService(context.spec());
        return hasTwo ? List.of(Target.values()) : List.of(Target.API_SERVERS);
    }

    /** Stores each node port that the under cluster has allocated as the port, and applies the Services with these. */
    private void exposeAtSharedAddress(StepContext context) {
        ServiceView api = apply(context, Target.API_SERVERS);
        Port port = context.spec().networkProfile().port().orElseGet(() -> new Port(api.nodePort(0)));
        AddonsProfile addons = context.spec().addons();
        Optional<Port> tunnel = addons.konnectivityPort()
                .or(() -> Optional.of(addons)
                        .filter(AddonsProfile::konnectivity)
                        .map(any -> addons.konnectivitySharesService()
                                ? api.nodePort(1)
                                : apply(context, Target.TUNNEL).nodePort(0))
                        .map(Port::new));
        context.editRecord(record -> record.withSpec(record.spec()
                .withNetworkProfile(network -> network.port(port))
                .withAddons(others -> others.konnectivityPort(tunnel))));
        for (Target target : services(context)) {
            var _ = balancer.await(
                    apply(context, target).object(),
                    target.network(context.spec()),
                    context.record().renderRevision());
        }
    }

    /**
     * Exposes the Konnectivity server through the Service of the API servers. Both servers have the same address, so
     * only the Konnectivity node port has to be stored in the spec.
     */
    private void shareWithAgents(StepContext context) {
        ServiceView service = apply(context, Target.API_SERVERS);
        NetworkProfile network = Target.TUNNEL.network(context.spec());
        if (network.exposure().filter(ExposureType.NODE_PORT::equals).isPresent()
                && network.port().isEmpty()) {
            Port port = new Port(service.nodePort(1));
            context.editRecord(
                    record -> record.withSpec(record.spec().withAddons(addons -> addons.konnectivityPort(port))));
            apply(context, Target.API_SERVERS);
        }
    }

    private void expose(StepContext context, Target target) {
        int revision = context.record().renderRevision();
        NetworkProfile before = target.network(context.spec());
        ServiceView service = apply(context, target);
        NetworkProfile reached = reached(context.spec(), target, service, revision);
        if (reached.hostname().isPresent()) {
            pin(context, target, target.network(context.spec()).withHostname(reached.hostname()));
            requireStored(context.spec(), target, reached.hostname());
        }
        pin(
                context,
                target,
                target.addressed(
                        reached, revision, isNameChosen(before, service.object().name(), revision)));
        requireSame(context.spec(), before.hostname(), reached.hostname());
        // Apply the Service again with the stored address, so that a recreated Service requests the same address.
        apply(context, target);
    }

    private boolean isNameChosen(NetworkProfile network, String service, int revision) {
        if (network.exposure().filter(ExposureType.NODE_PORT::equals).isPresent()) {
            // Without a load balancer, only the user can have chosen the hostname.
            return true;
        }
        return ClientEndpoint.isNameChosen(network, revision)
                && objects.get(Kind.SERVICE, service)
                        .filter(live -> new ServiceState(live)
                                .hasName(network.hostname().orElseThrow()))
                        .isEmpty();
    }
    /** Throws a conflict if the hostname changed. Certificates depend on it, so the tenant must be planned again. */
    private static void requireSame(TenantControlPlane tenant, Optional<String> before, Optional<String> now) {
        if (before.isPresent() && !before.equals(now)) {
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "tenant \"%s\" has a new load balancer: %s no longer exists".formatted(tenant.name(), before.get()),
                    "retry with a spec that does not contain the old hostname");
        }
    }

    private static void pin(StepContext context, Target target, NetworkProfile reached) {
        if (!target.pinned(context.spec(), reached).equals(context.spec())) {
            context.editRecord(record -> record.withSpec(withRanges(target.pinned(record.spec(), reached))));
        }
    }
    /**
     * Chooses the default Service and pod CIDRs once the API server's address is known, so that the CIDRs do not
     * contain that address.
     */
    private static TenantControlPlane withRanges(TenantControlPlane tenant) {
        NetworkProfile network = tenant.networkProfile();
        return network.address().isPresent() && network.serviceCidrs().isEmpty()
                ? ClusterDefaults.resolve(tenant, Optional.of(tenant))
                : tenant;
    }
    /**
     * Throws if the hostname was not stored in the spec, because an outdated CRD pruned the field. The proxy on each
     * node could not reach the API servers without the hostname.
     */
    private static void requireStored(TenantControlPlane tenant, Target target, Optional<String> name) {
        if (!target.network(tenant).hostname().equals(name)) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the custom resource of tenant \"%s\" cannot store the hostname %s of its load balancer"
                            .formatted(tenant.name(), name.orElse("")),
                    "call install() with this version of the library to update the CRDs");
        }
    }

    @CanIgnoreReturnValue
    private ServiceView apply(StepContext context, Target target) {
        try {
            TenantRecord tenant = context.record();
            return new ServiceView(context.apply(
                    target == Target.API_SERVERS
                            ? renderer.owned().service(tenant)
                            : renderer.owned().tunnel(tenant)));
        } catch (HcpException e) {
            throw NodePortRefusal.explained(
                    e, Optional.of(context.spec().networkProfile()).filter(network -> target == Target.API_SERVERS));
        }
    }

    private NetworkProfile reached(TenantControlPlane tenant, Target target, ServiceView service, int revision) {
        NetworkProfile network = target.network(tenant);
        return switch (network.exposure().orElse(ExposureType.LOAD_BALANCER)) {
            case LOAD_BALANCER -> balancer.await(service.object(), network, revision);
            case CLUSTER_IP -> network.withAddress(network.address().or(service::clusterIp));
            case NODE_PORT ->
                atNodes(network, tenant.networkProfile())
                        .withPort(network.port().orElseGet(() -> new Port(service.nodePort(0))));
        };
    }
    /**
     * Chooses the address for a NodePort Service. Konnectivity agents use the API servers' address, with a different
     * port.
     */
    private NetworkProfile atNodes(NetworkProfile network, NetworkProfile api) {
        if (NodeProxy.isReachable(network)) {
            return network;
        }
        return api.hostname().isPresent()
                ? network.withHostname(api.hostname())
                : network.withAddress(api.address()
                        .filter(address -> NodeProxy.isReachable(api))
                        .orElseGet(() -> nodeAddress(api.ipFamilies())));
    }

    private IpAddress nodeAddress(List<IpFamily> families) {
        return objects.list(Kind.NODE, Map.of()).stream()
                .filter(node -> !node.isDeleting()
                        && node.conditionMessage("Ready", "True").isPresent())
                .flatMap(NodeNetworks::addresses)
                .filter(address ->
                        families.isEmpty() || families.get(0) == (address.isIpv4() ? IpFamily.IPV4 : IpFamily.IPV6))
                .findFirst()
                .orElseThrow(() -> new HcpException(
                        ErrorKind.BLOCKED,
                        "no node of the under cluster is ready and has an address"
                                + (families.isEmpty() ? "" : " of family " + families.get(0)),
                        "set networkProfile.address to that of a node"));
    }
}
