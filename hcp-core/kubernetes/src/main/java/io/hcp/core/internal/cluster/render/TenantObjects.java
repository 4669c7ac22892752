package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.hcp.api.model.Component;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.BlueprintInput;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.blueprint.StoreAddress;
import io.hcp.core.internal.catalog.Release;
import java.util.Optional;

/**
 * Renders a tenant as fabric8 models. The same spec always gives identical objects.
 *
 * @param tenant the spec, with its defaults resolved
 * @param blueprint the component configs
 */
public record TenantObjects(ObjectMetadata metadata, TenantControlPlane tenant, Blueprint blueprint) {
    /**
     * Builds the component configs of a tenant whose address is known.
     *
     * @param tenant the spec, with its defaults resolved
     * @param release the catalog entry for the tenant's Kubernetes minor version
     * @param revision the version of the rendering rules, see {@link Blueprint#RENDER_REVISION}
     * @param endpoint the address at which clients reach the tenant
     * @param store the shared datastore; empty if the tenant has its own etcd
     */
    public static TenantObjects of(
            ObjectMetadata metadata,
            TenantControlPlane tenant,
            Release release,
            EncryptionState encryption,
            int revision,
            IpAddress endpoint,
            Optional<StoreAddress> store) {
        PodTopology topology = topology(metadata, tenant, endpoint);
        return new TenantObjects(
                metadata,
                tenant,
                Blueprint.of(new BlueprintInput(
                        tenant,
                        release,
                        PodTopology.PORTS,
                        encryption,
                        PodTopology.LAYOUT,
                        revision,
                        topology,
                        store)));
    }

    /**
     * Returns the DNS names and addresses at which a tenant's pods reach each other. They also appear in the
     * certificates.
     *
     * @param tenant the spec, with its defaults resolved
     * @param endpoint the address at which clients reach the tenant
     */
    public static PodTopology topology(ObjectMetadata metadata, TenantControlPlane tenant, IpAddress endpoint) {
        return new PodTopology(
                metadata.names().etcd(), metadata.names().namespace(), endpoint, PodTopology.members(tenant));
    }

    public ServiceObjects services() {
        return new ServiceObjects(metadata, blueprint.revision());
    }

    public SecretObjects secrets() {
        return new SecretObjects(metadata);
    }

    public EtcdObjects etcd() {
        return new EtcdObjects(metadata, tenant, blueprint.of(Component.ETCD), blueprint.revision());
    }

    public ControlPlaneObjects controlPlane() {
        return new ControlPlaneObjects(
                metadata,
                tenant.controlPlane(),
                SecretMounts.of(tenant),
                RouteProxy.of(metadata.names(), tenant),
                blueprint);
    }

    /**
     * Renders the egress NetworkPolicy of the control plane; empty if the spec has no egress policy.
     *
     * @param store the shared datastore; empty if the tenant has its own etcd
     */
    public Optional<NetworkPolicy> egress(Optional<StoreAddress> store) {
        return new EgressObject(metadata, tenant, store).policy();
    }
}
