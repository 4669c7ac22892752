package io.hcp.core.internal.cluster.datastore;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStore;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.gateway.Lease;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A change to a DataStore that uses optimistic locking.
 *
 * @param before the object as read at the start of the change
 */
record StoreChange(
        StoreObjects objects, ProvisionedDatabases databases, Lease lease, Optional<DataStoreResource> before)
        implements DataStores.Change {
    private UnderCluster cluster() {
        return objects.cluster();
    }

    @Override
    public void write(DataStore spec) {
        spec.managedEtcd().ifPresent(etcd -> databases.etcds().requireApplicable(spec));
        before.ifPresentOrElse(
                found -> {
                    StoreObjects.requireStaying(found);
                    objects.replace(lease, found.with(spec));
                },
                () -> {
                    DataStoreResource fresh = DataStoreResource.fresh(cluster().namespace(), spec);
                    boolean made = StoreServer.isManaged(spec);
                    cluster().objects().create(lease, (made ? fresh.withCluster() : fresh).object());
                });
    }

    /**
     * Deletes the DataStore. Finalizers that deleted tenants left behind do not block the deletion. The exception is a
     * cluster that the library created: deleting it would destroy the data that was kept for those tenants.
     */
    @Override
    public void remove() {
        before.filter(found -> StoreServer.isManaged(found.spec()))
                .map(DataStoreResource::tenants)
                .filter(tenants -> !tenants.isEmpty())
                .ifPresent(tenants -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "deleting the datastore would delete its "
                                    + (before.get().hasManagedEtcd() ? "etcd" : "PostgreSQL cluster")
                                    + ", which holds the retained data of "
                                    + String.join(", ", tenants),
                            "apply these tenants again with their tenantId, and move them to another datastore with a snapshot;"
                                    + " to discard a tenant's data instead, remove its finalizer from the"
                                    + " DataStore");
                });
        List<String> left = before.stream()
                .flatMap(found ->
                        cluster().objects().list(Kind.TENANT, Map.of()).stream().filter(found::isUsedBy))
                .map(ClusterObject::name)
                .toList();
        if (!left.isEmpty()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the datastore is used by %s, whose specs cannot be parsed or whose moves are not confirmed"
                            .formatted(left),
                    "correct their specs, use the version of this library that wrote them, or confirm or cancel their moves");
        }
        before.map(found -> objects.replace(lease, found.freed())).ifPresent(free -> {
            cluster().objects().deleteUnchanged(lease, free);
            databases.finish(lease, free.name(), Optional.empty());
        });
    }
}
