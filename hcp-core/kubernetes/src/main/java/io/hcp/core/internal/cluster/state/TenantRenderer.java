package io.hcp.core.internal.cluster.state;

import io.hcp.core.internal.blueprint.StoreAddress;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.pki.KeyRollout;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.render.ObjectRenderer;
import io.hcp.core.internal.cluster.render.SecretObjects;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.List;
import java.util.Optional;

/**
 * Renders the Kubernetes objects of an existing tenant. The objects are owned by the tenant's custom resource, and are
 * configured for its datastore. Thread-safe.
 */
public final class TenantRenderer {
    private final TenantNames names;
    private final TenantWorkloads workloads;
    private final TenantResourceClient resource;
    private final ObjectCache cache;
    private final StoreLookup stores;
    private Optional<Rendered> last = Optional.empty();

    private record Rendered(List<Object> inputs, DesiredObjects objects) {}

    public TenantRenderer(
            TenantWorkloads workloads, TenantResourceClient resource, ObjectCache cache, StoreLookup stores) {
        this.names = workloads.names();
        this.workloads = workloads;
        this.resource = resource;
        this.cache = cache;
        this.stores = stores;
    }
    /** Returns a renderer whose objects are owned by the custom resource, if that exists. */
    public ObjectRenderer owned() {
        return ownedBy(resource.known());
    }

    public ObjectRenderer ownedBy(Optional<TenantResource> tenant) {
        return new ObjectRenderer(names, tenant.map(TenantResource::object));
    }

    public SecretObjects secrets() {
        return new SecretObjects(owned().metadata());
    }

    public TenantObjects objects(TenantRecord tenant) {
        return owned().objects(tenant, stores.address(tenant.spec()));
    }

    public DesiredObjects desired(TenantRecord tenant) {
        Optional<StoreAddress> store = stores.address(tenant.spec());
        return KeyAnnotations.added(render(tenant, store, owned()), tenant.spec(), cache.secrets());
    }
    /**
     * Renders the objects, or returns the previous result if the inputs are unchanged. Several steps of an operation
     * need the same objects, and rendering is slow.
     */
    private synchronized DesiredObjects render(
            TenantRecord tenant, Optional<StoreAddress> store, ObjectRenderer renderer) {
        List<Object> inputs = List.of(
                renderer.owner().flatMap(ClusterObject::uid),
                tenant.spec(),
                tenant.encryption(),
                tenant.renderRevision(),
                store);
        DesiredObjects objects = last.filter(known -> known.inputs().equals(inputs))
                .map(Rendered::objects)
                .orElseGet(() -> renderer.desired(tenant, store));
        last = Optional.of(new Rendered(inputs, objects));
        return objects;
    }
    /**
     * Returns the tenant's state for the first of the two rollouts that introduce an encryption key. In that rollout,
     * the API servers decrypt with the new key but do not yet encrypt with it.
     */
    public TenantRecord withKeyForReading(TenantRecord tenant) {
        return KeyRollout.first(
                tenant,
                workloads.lastTemplate(cache.get(Kind.DEPLOYMENT, names.controlPlane())),
                cache.secrets(),
                workloads::replicas);
    }

    public synchronized void trim() {
        last = Optional.empty();
    }
}
