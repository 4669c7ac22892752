package io.hcp.core.internal.sharing;

import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.ManagedEtcd;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.datastore.EtcdTenancy;
import io.hcp.core.internal.datastore.KeyRemoval;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.snapshot.DatabaseCopy;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.EtcdQuota;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replaces all data of a managed etcd with that of a snapshot. */
record StoreRestore(DataStores stores, StoreUsers users, SnapshotSource snapshot) {
    private static final Logger LOG = LoggerFactory.getLogger(StoreRestore.class);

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
        LongAdder bytes = new LongAdder();
        DatabaseCopy.Keys content = DatabaseCopy.readKeys(
                snapshot,
                batch -> batch.forEach(entry ->
                        bytes.add((long) entry.key().size() + entry.value().size())));
        DataStoreSnapshot about = content.about();
        if (!about.dataStore().equals(store.name())) {
            throw new InvalidSpecException(Problem.of(
                    "SnapshotOfOtherDataStore",
                    "dataStore",
                    store.name(),
                    "use a snapshot of this datastore: " + snapshot + " is one of \"" + about.dataStore() + "\""));
        }
        requireRoom(store.managedEtcd().get(), bytes.sum());
        String place = stores.place();
        snapshot.confirm().run();
        stores.replaceData(store, id, etcd -> {
            DatabaseCopy.readKeys(snapshot, etcd.keys()::put);
            admitTenants(store, etcd, content.tenants(), place);
        });
        return about;
    }

    private static void requireRoom(ManagedEtcd etcd, long bytes) {
        Quantity quota = EtcdQuota.of(etcd.profile());
        // The database file needs more space than the keys and values.
        if (2 * bytes > quota.bytes()) {
            throw new InvalidSpecException(Problem.of(
                    "QuotaTooSmall",
                    "spec.managedEtcd.quotaBackendBytes",
                    quota,
                    "raise it to at least %dMi, which is twice the data in the snapshot".formatted((bytes >> 19) + 1)));
        }
    }

    /**
     * Grants access to the tenants whose data in the snapshot is complete. Other existing tenants lose their keys, which are partial
     * or outdated, and get no access: the nodes of a tenant that served an empty cluster would remove their pods. The keys of
     * tenants that do not exist are kept without an owner, because they may be created again.
     */
    private void admitTenants(DataStore store, EtcdClient etcd, Set<String> complete, String place) {
        var _ = etcd.keys().delete(KeyRange.below(EtcdPart.OWNERS));
        for (TenantRecord record : users.tenants().get().toList()) {
            TenantControlPlane tenant = record.spec();
            tenant.tenantId().ifPresent(id -> {
                EtcdTenancy tenancy = new EtcdTenancy(etcd, id);
                if (!tenant.dataStore().name().equals(Optional.of(store.name()))) {
                    KeyRemoval.removeAll(etcd.keys(), tenancy.keys());
                } else if (!complete.contains(id)) {
                    KeyRemoval.removeAll(etcd.keys(), tenancy.keys());
                    LOG.warn(
                            "tenant {} was not active in datastore {} when the snapshot was taken. It has no data until you restore its own snapshot",
                            tenant.name(),
                            store.name());
                } else if (!etcd.keys().names(tenancy.keys(), 1).isEmpty()) {
                    EtcdPart.note(etcd, id, new PartOwner(place, tenant.name()).toString());
                    tenancy.ensure();
                }
            });
        }
    }
}
