package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.StoreAddress;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.worker.Addons;
import io.hcp.core.internal.worker.KubeadmJoinResources;
import io.hcp.konnectivity.TunnelServer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Renders the Kubernetes objects of a tenant from its stored spec and state.
 *
 * @param owner the tenant's custom resource, if it exists
 */
public record ObjectRenderer(TenantNames names, Optional<ClusterObject> owner) {
    public ObjectMetadata metadata() {
        return new ObjectMetadata(names, owner.flatMap(ClusterObject::uid).map(this::reference));
    }

    private OwnerReference reference(String uid) {
        return new OwnerReferenceBuilder()
                .withApiVersion(Kind.TENANT.apiVersion())
                .withKind(Kind.TENANT.name())
                .withName(names.tenant())
                .withUid(uid)
                .withController(true)
                .withBlockOwnerDeletion(false)
                .build();
    }

    /**
     * Returns the renderers for all objects of a tenant. The tenant must already have an address.
     *
     * @param store the shared datastore; empty if the tenant has its own etcd
     */
    public TenantObjects objects(TenantRecord tenant, Optional<StoreAddress> store) {
        return TenantObjects.of(
                metadata(),
                tenant.spec(),
                ReleaseCatalog.bundled().require(tenant.spec()),
                tenant.encryption(),
                tenant.renderRevision(),
                new ClientEndpoint(tenant.spec()).address(),
                store);
    }

    public DesiredObjects desired(TenantRecord tenant, Optional<StoreAddress> store) {
        TenantObjects objects = objects(tenant, store);
        return new DesiredObjects(
                Models.tree(objects.controlPlane().serviceAccount()),
                services(tenant),
                store.isPresent() ? List.of() : datastore(objects),
                Stream.of(
                                Optional.of(objects.controlPlane().budget()),
                                objects.egress(store),
                                Optional.of(objects.controlPlane().deployment()))
                        .flatMap(Optional::stream)
                        .map(Models::tree)
                        .toList(),
                addons(tenant).publishedState(),
                tenant.renderRevision());
    }

    private static List<ClusterObject> datastore(TenantObjects objects) {
        return List.of(
                Models.tree(objects.services().etcd()),
                Models.tree(objects.etcd().budget()),
                Models.tree(objects.etcd().statefulSet()));
    }

    public ClusterObject service(TenantRecord tenant) {
        return Models.tree(new ServiceObjects(metadata(), tenant.renderRevision()).api(tenant.spec()));
    }

    public ClusterObject tunnel(TenantRecord tenant) {
        return Models.tree(new ServiceObjects(metadata(), tenant.renderRevision()).tunnel(tenant.spec()));
    }

    private List<ClusterObject> services(TenantRecord tenant) {
        boolean hasOwn = tenant.spec().addons().konnectivity() && !TunnelServer.sharesService(tenant.spec());
        return hasOwn ? List.of(service(tenant), tunnel(tenant)) : List.of(service(tenant));
    }

    /** Returns the add-ons to install in a tenant. The tenant must already have an address. */
    public static Addons addons(TenantRecord tenant) {
        TenantControlPlane spec = tenant.spec();
        return new Addons(
                spec, ReleaseCatalog.bundled().require(spec), new ClientEndpoint(spec).url(), tenant.renderRevision());
    }

    /** Returns the objects that {@code kubeadm join} reads in a tenant. The tenant must already have an address. */
    public static KubeadmJoinResources joining(TenantControlPlane tenant) {
        return new KubeadmJoinResources(
                tenant, ReleaseCatalog.bundled().require(tenant), new ClientEndpoint(tenant).url());
    }
}
