package io.hcp.core.internal.cluster.endpoint;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.IpFamily;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.view.ServiceView;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.NodePorts;
import io.hcp.core.internal.spec.value.NodeProxy;
import io.hcp.konnectivity.TunnelServer;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Plans the Services of a tenant. */
public record EndpointPlanner(EndpointSteps steps) {
    /**
     * Adds the step that applies the Services. The reason shown for the step includes warnings about clients that would
     * lose API access, and about node ports that the under cluster may reject.
     */
    public void plan(ClusterPlanBuilder plan, Set<String> after) {
        ClientEndpoint endpoint = new ClientEndpoint(plan.spec());
        Optional<String> lockedOut = plan.observed()
                .record()
                .flatMap(TenantRecord::published)
                .flatMap(published -> endpoint.locksOut(URI.create(published.split(" ", 2)[0])));
        Optional<String> change =
                reasonToChangeServices(plan).or(() -> steps.routes().reasonToApply(plan));
        plan.add(
                steps.expose(),
                Stream.of(change, change.flatMap(any -> endpoint.sharedPort()), lockedOut)
                        .flatMap(Optional::stream)
                        .reduce((service, clients) -> service + "; " + clients),
                after);
    }

    /** Adds the wait for the routes. It comes last, so that a broken proxy delays no repair and no rotation. */
    public void planAfterRollout(ClusterPlanBuilder plan) {
        if (plan.spec().networkProfile().isRoutedByName() && plan.changesTenant()) {
            plan.add(steps.routes().await(), "each name must present a certificate of this tenant");
        }
    }

    private static Optional<String> reasonToChangeServices(ClusterPlanBuilder plan) {
        if (plan.desired().isEmpty()) {
            return Optional.of("the tenant needs an address");
        }
        List<ClusterObject> services = plan.desired().get().services();
        return reasonToApply(plan, services.get(0), plan.spec().networkProfile())
                .or(() -> services.stream()
                        .skip(1)
                        .findFirst()
                        .flatMap(tunnel -> reasonToApply(plan, tunnel, TunnelServer.network(plan.spec())))
                        .map(reason -> reason + " (Service for Konnectivity agents)"));
    }

    private static Optional<String> reasonToApply(
            ClusterPlanBuilder plan, ClusterObject service, NetworkProfile network) {
        if (ServiceState.known(network).isEmpty()) {
            return Optional.of("the Service has no address yet");
        }
        if (NodePorts.isUnassigned(network)) {
            return Optional.of("the Service has no port at the shared address yet");
        }
        return plan.observed()
                .reasonToApply(service)
                .or(() -> plan.observed()
                        .live(Kind.SERVICE, service.name())
                        .flatMap(live -> new ServiceState(live)
                                .lost(network, plan.desired().orElseThrow().revision()))
                        .map(place -> "has lost " + place))
                .map(reason -> "the Service " + reason);
    }
    /**
     * Returns a blocker if the spec changes the exposure type but keeps the old address. Nodes and kubeconfigs use that
     * address, and the address works only with the exposure type that assigned it.
     */
    public static Optional<Obstacle> changedExposure(TenantControlPlane spec, ObservedClusterTenant observed) {
        Optional<ClusterObject> service = observed.live(Kind.SERVICE, spec.name());
        Optional<NetworkProfile> known =
                observed.record().map(record -> record.spec().networkProfile());
        Optional<ExposureType> before = service.map(ServiceView::new)
                .flatMap(ServiceView::type)
                .or(() -> known.flatMap(NetworkProfile::exposure));
        boolean isOrWasRouted = spec.networkProfile().isRoutedByName()
                || service.flatMap(found -> new ServiceView(found).port("pods")).isPresent();
        return spec.networkProfile()
                .address()
                .filter(address -> !isOrWasRouted || !NodeProxy.isOfNodes(address))
                .flatMap(address -> before.filter(type -> type != exposure(spec))
                        .filter(type -> service.filter(found -> new ServiceState(found).gave(type, address))
                                        .isPresent()
                                || known.filter(network -> network.exposure().equals(before))
                                        .flatMap(NetworkProfile::address)
                                        .filter(address::equals)
                                        .isPresent())
                        .map(type -> new Obstacle(
                                ErrorKind.BLOCKED,
                                "tenant \"%s\" uses %s, an address of exposure %s, and would not be reachable there with exposure %s"
                                        .formatted(
                                                spec.name(),
                                                known.flatMap(NetworkProfile::hostname)
                                                        .orElse(address.toString()),
                                                type,
                                                exposure(spec)),
                                "keep exposure " + type
                                        + ", or set networkProfile.address to an address for the new exposure")));
    }
    /** Blocks a change of the Service's cluster IP, which is immutable. */
    public static Optional<Obstacle> changedClusterIp(TenantControlPlane spec, ObservedClusterTenant observed) {
        Optional<IpAddress> desired = spec.networkProfile().address();
        return observed.live(Kind.SERVICE, spec.name())
                .filter(found -> exposure(spec) == ExposureType.CLUSTER_IP
                        && !spec.networkProfile().isRoutedByName())
                .flatMap(found -> new ServiceView(found).clusterIp())
                .filter(assigned ->
                        desired.filter(address -> !address.equals(assigned)).isPresent())
                .map(assigned -> new Obstacle(
                        ErrorKind.BLOCKED,
                        "the Service of tenant \"%s\" has clusterIP %s, which cannot be changed to %s"
                                .formatted(spec.name(), assigned, desired.orElseThrow()),
                        "use networkProfile.address " + assigned + ", or another exposure"));
    }

    /** Blocks a change of the Service's primary IP family, which is immutable. */
    public static Optional<Obstacle> changedFamily(TenantControlPlane spec, ObservedClusterTenant observed) {
        List<IpFamily> desired = spec.networkProfile().ipFamilies();
        return observed.live(Kind.SERVICE, spec.name())
                .flatMap(found -> new ServiceView(found).primaryFamily())
                .filter(primary -> !desired.isEmpty() && desired.get(0) != primary)
                .map(primary -> new Obstacle(
                        ErrorKind.BLOCKED,
                        "spec.networkProfile.ipFamilies is %s, but the Service of tenant \"%s\" has the primary IP family %s, which cannot be changed"
                                .formatted(desired, spec.name(), primary),
                        "put " + primary + " first"));
    }

    private static ExposureType exposure(TenantControlPlane spec) {
        return spec.networkProfile().exposure().orElse(ExposureType.LOAD_BALANCER);
    }
}
