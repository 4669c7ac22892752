package io.hcp.core.internal.blueprint;

import io.hcp.api.model.Component;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.catalog.Controllers;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The flags, files and health checks of all components of a tenant's control plane, as rendered from its spec.
 *
 * @param components the component configs, in start order
 * @param revision the version of the rendering rules that produced the configs, see {@link #RENDER_REVISION}
 * @see <a href="https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/">kubeadm
 *     implementation details</a>, the source of the flags unless a comment says otherwise
 */
public record Blueprint(Map<Component, ComponentBlueprint> components, int revision) {
    /**
     * The address on which components listen when they run as local processes. The spec can give the API server another
     * address.
     */
    public static final IpAddress LOOPBACK = IpAddress.parse("127.0.0.1");

    /**
     * The latest version of the rules that render a spec into component configs. Each tenant is pinned to a revision. A
     * change that would alter an existing tenant's components needs a new revision, and the older rules must stay.
     *
     * <ul>
     * <li>2: the API server closes watches on shutdown instead of waiting for them.
     * <li>3: Konnectivity scales to hundreds of agents.
     * <li>4: etcd pods can bootstrap a cluster only while a Secret lists the initial members.
     * <li>5: control plane pods have no local storage that blocks node drains, and {@code --goaway-chance} has the
     *     value that Kubernetes recommends.
     * <li>6: control plane pods use fewer resources when idle.
     * <li>7: etcd pods use fewer resources when idle.
     * <li>8: control plane pods get the files that they read only at their start from an immutable Secret.
     * <li>9: control plane pods outlast a failover of PostgreSQL and an outage of the KMS.
     * <li>10: a {@code controllers} flag keeps the controllers of bootstrap tokens, and an API server with a proxy
     *     connects to its datastore directly. Service {@code kube-dns} has an address of each IP family, and a load
     *     balancer that an annotation gives a reserved address has no {@code loadBalancerIP}.
     * <li>11: the informers of an API server with kine list instead of streaming.
     * </ul>
     */
    public static final int RENDER_REVISION = 11;

    /** The first {@link #RENDER_REVISION} that adds what the control plane needs to the user's flags and variables. */
    public static final int MERGES_SETTINGS = 10;

    /** The first {@link #RENDER_REVISION} whose pods outlast a failover of PostgreSQL and an outage of the KMS. */
    public static final int OUTLASTS_OUTAGES = 9;

    /** The first {@link #RENDER_REVISION} with a dual-stack {@code kube-dns}, and with reserved addresses by name. */
    public static final int SERVICE_ADDRESSES = 10;

    /**
     * The highest {@link #RENDER_REVISION} (version of the rendering rules) that the first release of this library
     * supports. That release skips tenants that were rendered with a higher revision.
     */
    public static final int FIRST_VERSIONS_REVISION = 2;

    public Blueprint {
        components = Collections.unmodifiableMap(new EnumMap<>(components));
    }

    /** Renders all components of a control plane. */
    public static Blueprint of(BlueprintInput input) {
        Set<Component> desired =
                EnumSet.of(Component.KUBE_APISERVER, Component.KUBE_CONTROLLER_MANAGER, Component.KUBE_SCHEDULER);
        if (input.store().isEmpty()) {
            desired.add(Component.ETCD);
        }
        if (input.usesKine()) {
            desired.add(Component.KINE);
        }
        if (input.tenant().addons().konnectivity()) {
            desired.add(Component.KONNECTIVITY_SERVER);
        }
        Map<Component, ComponentBlueprint> components = new EnumMap<>(Component.class);
        desired.forEach(component -> components.put(component, of(input, component)));
        return new Blueprint(components, input.revision());
    }

    /**
     * Renders a single component, which is faster than rendering all of them.
     *
     * @param component must be part of this control plane
     */
    public static ComponentBlueprint of(BlueprintInput input, Component component) {
        return switch (component) {
            case ETCD -> EtcdConfig.of(input);
            case KINE -> KineConfig.of(input, input.store().orElseThrow());
            case KUBE_APISERVER -> ApiServerConfig.of(input);
            case KUBE_CONTROLLER_MANAGER -> ControllerManagerConfig.of(input);
            case KUBE_SCHEDULER -> SchedulerConfig.of(input);
            case KONNECTIVITY_SERVER -> KonnectivityConfig.of(input);
        };
    }

    /** Returns the config of a component. A tenant on a shared datastore has no etcd. */
    public ComponentBlueprint of(Component component) {
        return Objects.requireNonNull(components.get(component), component::binaryName);
    }

    /** Returns the controllers that run in a tenant with this render revision. */
    public static Controllers controllers(TenantControlPlane tenant, int revision) {
        Controllers written = Controllers.of(tenant);
        return revision >= MERGES_SETTINGS ? written.withTokenControllers() : written;
    }

    /** Returns the default issuer of ServiceAccount tokens, the same as kubeadm's. */
    public static String defaultIssuer(String clusterDomain) {
        return "https://kubernetes.default.svc." + clusterDomain;
    }
}
