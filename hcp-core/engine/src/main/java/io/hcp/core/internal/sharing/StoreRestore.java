package io.hcp.core.internal.sharing;
import io.hcp.api.model.DataStore;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.DataStoreSnapshot;
import io.hcp.core.internal.datastore.EtcdTenancy;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.snapshot.DatabaseCopy;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.api.error.Problem;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.HcpException;

/** Replaces all data of a managed etcd with that of a snapshot. */
record StoreRestore(DataStores stores, StoreUsers users, SnapshotSource snapshot) {
    /**
     * Reads the whole snapshot before it changes anything.
     *
     * @param id is stored together with the end of the restore
     */
    DataStoreSnapshot into(DataStore store, String id) {
        if (store.managedEtcd().isEmpty()) {
            throw new HcpException(
                    ErrorKind.UNSUPPORTED,
                    "datastore \"" + store.name() + "\" is not a managed etcd",
                    "restore an existing etcd with DataStoreFile.restore, and PostgreSQL with its own tools");
        }
        DataStoreSnapshot about = DatabaseCopy.readKeys(snapshot, batch -> {});
        if (!about.dataStore().equals(store.name())) {
            throw new InvalidSpecException(Problem.of(
                    "SnapshotOfOtherDataStore",
                    "dataStore",
                    store.name(),
                    "use a snapshot of this datastore: " + snapshot + " is one of \"" + about.dataStore() + "\""));
        }
        snapshot.confirm().run();
        stores.replaceData(store, id, etcd -> {
            DatabaseCopy.readKeys(snapshot, etcd.keys()::put);
            admitTenants(store, etcd);
        });
        return about;
    }

    /**
     * Lets in the tenants that have data. One that came after the snapshot stays out, because its API servers would
     * otherwise serve an empty cluster, and its nodes would remove their pods.
     */
    private void admitTenants(DataStore store, EtcdClient etcd) {
        users.of(store.name()).stream()
                .flatMap(tenant -> tenant.spec().tenantId().stream())
                .map(id -> new EtcdTenancy(etcd, id))
                .filter(tenancy -> !etcd.keys().names(tenancy.keys(), 1).isEmpty())
                .forEach(EtcdTenancy::ensure);
    }
}
