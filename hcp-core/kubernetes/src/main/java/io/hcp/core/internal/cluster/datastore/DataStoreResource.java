package io.hcp.core.internal.cluster.datastore;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.cluster.record.SpecReader;
import io.hcp.core.internal.spec.form.DataStoreSchema;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A view of a DataStore custom resource. Each tenant that uses the datastore puts a finalizer on the DataStore, named
 * {@code NAME.NAMESPACE.tenant.hcp.io/TENANT_ID}.
 *
 * <p>The finalizers keep the DataStore as long as a tenant needs it. They stop new tenants from using a DataStore that
 * is being deleted, since the API server then accepts no more finalizers. They also stop two tenants from using the
 * same ID, even if the objects were copied from another namespace.
 */
public record DataStoreResource(ClusterObject object) {
    private static final String METADATA = "metadata";
    private static final String FINALIZERS = "finalizers";
    private static final String TENANT = ".tenant.hcp.io/";

    /** The finalizer that keeps the DataStore until its PostgreSQL cluster is deleted. */
    private static final String CLUSTER = "hcp.io/postgresql-cluster";

    /** The finalizer that keeps the DataStore until its managed etcd is deleted. */
    private static final String ETCD = "hcp.io/etcd-cluster";

    /** Returns a new DataStore object to create. */
    public static DataStoreResource fresh(String namespace, DataStore spec) {
        return new DataStoreResource(ClusterObject.named(Kind.DATA_STORE, namespace, spec.name())).with(spec);
    }

    public DataStore spec() {
        return SpecReader.read(DataStoreSchema.DATA_STORE, object);
    }

    /** Returns a copy with this spec. */
    public DataStoreResource with(DataStore spec) {
        return new DataStoreResource(
                object.with(DataStoreSchema.DATA_STORE.write(spec).get("spec"), "spec"));
    }

    /** Whether the tenant has its finalizer on this DataStore. See {@link #entered}. */
    public boolean has(TenantControlPlane tenant) {
        return finalizers().contains(finalizer(tenant));
    }

    /**
     * Returns the name of another tenant that already uses this tenant's ID in the datastore, if any. If the other
     * tenant is in a different namespace, the name includes that namespace.
     */
    public Optional<String> other(TenantControlPlane tenant) {
        String tenantFinalizer = finalizer(tenant);
        String id = TENANT + tenant.tenantId().orElseThrow();
        return finalizers().stream()
                .filter(finalizer -> finalizer.endsWith(id) && !finalizer.equals(tenantFinalizer))
                .map(finalizer -> finalizer.substring(0, finalizer.length() - id.length()))
                .map(other -> other.replace("." + object.namespace(), ""))
                .findFirst();
    }

    /** Returns this DataStore with the tenant's finalizer added, if it is missing. */
    public DataStoreResource entered(TenantControlPlane tenant) {
        return has(tenant)
                ? this
                : with(Stream.concat(finalizers().stream(), Stream.of(finalizer(tenant)))
                        .toList());
    }

    /** Returns this DataStore without the tenant's finalizer. */
    public DataStoreResource left(TenantControlPlane tenant) {
        return without(finalizer(tenant)::equals);
    }

    /** Whether the tenant has its finalizer on this DataStore. Works even if the tenant's spec cannot be parsed. */
    public boolean isUsedBy(ClusterObject tenant) {
        return finalizers()
                .contains(
                        finalizer(tenant.name(), AssignedFields.tenantId(tenant).orElse("")));
    }

    /** Returns the names of all tenants with a finalizer, including tenants that no longer exist. */
    public List<String> tenants() {
        return finalizers().stream()
                .filter(finalizer -> finalizer.contains(TENANT))
                .map(finalizer -> finalizer.substring(0, finalizer.indexOf('.')))
                .toList();
    }

    /** Returns this DataStore without any tenant finalizer. */
    public DataStoreResource freed() {
        return without(finalizer -> finalizer.contains(TENANT));
    }

    /** Returns this DataStore with the finalizer for its PostgreSQL cluster or etcd added, if it is missing. */
    public DataStoreResource withCluster() {
        return hasCluster()
                ? this
                : with(Stream.concat(finalizers().stream(), Stream.of(clusterFinalizer()))
                        .toList());
    }

    /** Returns this DataStore without the finalizer for its PostgreSQL cluster or etcd. */
    public DataStoreResource withoutCluster() {
        return without(clusterFinalizer()::equals);
    }

    /** Whether this DataStore has the finalizer for its PostgreSQL cluster or etcd. */
    public boolean hasCluster() {
        return finalizers().contains(clusterFinalizer());
    }

    private String clusterFinalizer() {
        return hasManagedEtcd() ? ETCD : CLUSTER;
    }

    /** Whether the spec has {@code managedEtcd}. Works even if the spec cannot be parsed. */
    public boolean hasManagedEtcd() {
        return object.object("spec").containsKey("managedEtcd");
    }

    /**
     * Whether this DataStore is being deleted, has no tenants, and still waits for the deletion of its PostgreSQL
     * cluster or etcd.
     */
    public boolean isAbandoned() {
        return object.isDeleting() && hasCluster() && tenants().isEmpty();
    }

    private DataStoreResource without(Predicate<String> gone) {
        return finalizers().stream().anyMatch(gone)
                ? with(finalizers().stream().filter(gone.negate()).toList())
                : this;
    }

    private DataStoreResource with(List<String> finalizers) {
        return new DataStoreResource(object.with(finalizers, METADATA, FINALIZERS));
    }

    private List<String> finalizers() {
        return object.texts(METADATA, FINALIZERS);
    }

    private String finalizer(TenantControlPlane tenant) {
        return finalizer(tenant.name(), tenant.tenantId().orElseThrow());
    }

    private String finalizer(String tenant, String id) {
        return tenant + "." + object.namespace() + TENANT + id;
    }
}
