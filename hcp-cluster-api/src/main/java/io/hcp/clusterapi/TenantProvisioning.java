package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/** Creates or updates the tenant of a control plane, and gives Cluster API its endpoint and its Secrets. */
record TenantProvisioning(
        KubernetesClient client,
        TenantNamespace tenants,
        ControlPlaneClient controlPlane,
        ClusterView cluster,
        StatusBuilder status) {

    void advance() {
        String name = TenantManifest.name(cluster.namespace(), cluster.name());
        TenantView tenant = tenants.find(name).orElseGet(() -> create(name));
        if (!tenant.belongsTo(controlPlane.current())) {
            throw foreign(tenant);
        }
        status.observe(tenant);
        if (tenant.isDeleting()) {
            throw new BlockedException(
                    "TenantDeleted",
                    tenant + " is being deleted",
                    "delete the Cluster, or restore the tenant once it is gone");
        }
        if (!controlPlane.current().isDeleting()) {
            controlPlane.addFinalizer();
        }
        controlPlane.recordClaim();
        // The Secrets come first, so that they follow a renewal or a rotation even while the spec is refused.
        Optional<String> kubeconfig = tenants.kubeconfig(tenant);
        kubeconfig.ifPresent(secrets()::publish);
        TenantManifest manifest = new TenantManifest(controlPlane.current(), cluster, Optional.of(tenant));
        status.observe(tenants.apply(manifest.render()));
        tenant.servedEndpoint().filter(any -> kubeconfig.isPresent()).ifPresent(this::publish);
        if (manifest.hasOutdatedDataStore()) {
            throw new BlockedException(
                    "DataStoreDiffers",
                    "spec.tenant.dataStore.name is ignored, because " + tenant + " uses another datastore",
                    "set it to that datastore; to move the tenant, also set moveFrom");
        }
    }

    private BlockedException foreign(TenantView tenant) {
        if (tenant.annotation(ControlPlaneView.CLAIM).isEmpty()) {
            return new BlockedException(
                    "TenantExists",
                    tenant + " was not created by this provider",
                    "if it is the restored tenant of this Cluster, ask an administrator to annotate it with %s=%s; otherwise give the Cluster another name"
                            .formatted(
                                    ControlPlaneView.CLAIM,
                                    controlPlane.current().claim()));
        }
        return new BlockedException(
                "TenantExists",
                tenant + " belongs to another control plane",
                "give the Cluster another name; or, to take the tenant over, copy its annotation "
                        + ControlPlaneView.CLAIM + " to this object");
    }

    private TenantView create(String name) {
        ControlPlaneView view = controlPlane.current();
        if (view.hadTenant() || view.isDeleting()) {
            throw new BlockedException(
                    "TenantMissing",
                    "TenantControlPlane %s/%s does not exist, and is not created again".formatted(tenants.name(), name),
                    "after clusterctl move, map namespace %s to the under cluster that has the tenant; otherwise restore the tenant, or delete the Cluster. For a new Cluster, leave out spec.controlPlaneEndpoint and the annotations of another one"
                            .formatted(view.namespace()));
        }
        secrets().requireNoForeign();
        GenericKubernetesResource manifest = new TenantManifest(view, cluster, Optional.empty()).render();
        Endpoint.of(cluster.fields())
                .or(() -> InfrastructureCluster.read(client, cluster).flatMap(InfrastructureCluster::endpoint))
                .ifPresent(endpoint ->
                        endpoint.requireRequestedIn(Fields.of(manifest).object("spec.networkProfile")));
        controlPlane.addFinalizer();
        return tenants.apply(manifest);
    }

    private ClusterSecrets secrets() {
        return new ClusterSecrets(client, controlPlane.current(), cluster.name());
    }

    private void publish(Endpoint endpoint) {
        endpoint.requireSameAs(Endpoint.of(cluster.fields()), "Cluster " + cluster.name());
        endpoint.requireSameAs(
                controlPlane.current().endpoint(), controlPlane.current().toString());
        InfrastructureCluster.read(client, cluster).ifPresent(infrastructure -> infrastructure.handOver(endpoint));
        controlPlane.recordEndpoint(endpoint);
    }
}
