package io.hcp.core.internal.cluster.datastore;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.sharing.StoreCheck;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.sharing.StoreUsers;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the tenants that use a datastore. Each has a finalizer on the DataStore; see {@link DataStoreResource}. */
public record StoreTenants(ClusterDataStores stores, StoreObjects objects, ProvisionedDatabases databases) {
    private static final Logger LOG = LoggerFactory.getLogger(StoreTenants.class);

    /**
     * Returns the state of a tenant's key prefix or database in its shared datastore. If the tenant has no access yet,
     * this method also verifies that the datastore isolates tenants from each other. That check is needed because the
     * DataStore may have been created without this library.
     *
     * @throws InvalidSpecException if the DataStore does not exist, or another tenant uses this ID in it
     */
    public Optional<StoreState> observe(TenantControlPlane tenant) {
        return StorePart.of(stores, tenant).map(part -> {
            boolean kept = objects.find(part.store().name())
                    .filter(found -> withRoom(found, tenant).has(tenant))
                    .isPresent();
            StoreState state = part.observe();
            if (kept && state.admitted()) {
                return state;
            }
            new StoreCheck(stores, part.store()).require();
            // If a login for this ID exists but this tenant has no finalizer on the DataStore, the login belongs to an
            // unknown tenant that is about to store data. So report that the ID already has data.
            return new StoreState(
                    state.store(),
                    false,
                    state.filled() || (state.admitted() && !kept),
                    kept,
                    state.outdated(),
                    state.formerLogins());
        });
    }

    /**
     * Returns the key prefix or database that must be cleaned up when a tenant is deleted. Returns empty in these
     * cases:
     *
     * <ul>
     * <li>The DataStore is gone. If the tenant had used it, the tenant's finalizer would have kept it.
     * <li>The data under the tenant's ID belongs to another tenant, in this namespace or elsewhere.
     * <li>The DataStore is being deleted and its Secret is gone, as when the namespace is deleted. The datastore is
     *     then unreachable, and the tenant's data stays in it.
     * </ul>
     *
     * @param hasServed whether the tenant is known to have served, even if a backup has dropped its status
     */
    public Optional<StoreState> toLeave(TenantRecord deleted, boolean hasServed) {
        TenantControlPlane tenant = deleted.spec();
        return tenant.dataStore()
                .name()
                .filter(name -> tenant.tenantId().isPresent())
                .flatMap(objects::find)
                // A DataStore from a backup may lack the finalizer of a tenant whose API server has written data.
                .filter(found -> found.has(tenant)
                        || deleted.bootstrapped()
                        || deleted.servedVersion().isPresent()
                        || hasServed)
                .filter(found -> found.other(tenant).isEmpty() && isReachable(found, tenant))
                .filter(found -> !isOthers(found, tenant))
                .map(found -> new StoreState(found.object().name(), true, true, true));
    }

    private boolean isReachable(DataStoreResource found, TenantControlPlane tenant) {
        try {
            StorePart.of(stores, found.spec(), tenant).requireConnectable();
            return true;
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.IO || !found.object().isDeleting()) {
                // Fail before anything is deleted, because a partly deleted tenant is worse than an intact tenant.
                throw e;
            }
            LOG.warn("the data of tenant {} is left behind in {}: {}", tenant.name(), found.object(), e.getMessage());
            return false;
        }
    }

    private boolean isOthers(DataStoreResource found, TenantControlPlane tenant) {
        try {
            return StorePart.of(stores, found.spec(), tenant).isOthers();
        } catch (HcpException e) {
            if (!e.retryable()) {
                throw e;
            }
            // The datastore is temporarily unreachable. The deletion steps check the ownership again.
            return false;
        }
    }

    /**
     * Stores a marker in the shared datastore which says that this tenant owns its key prefix or database. Call this
     * while the tenant's Deployment still exists to prove the ownership. Does nothing for a tenant with a dedicated
     * etcd.
     */
    public void claim(TenantControlPlane tenant) {
        tenant.dataStore()
                .name()
                .filter(name -> tenant.tenantId().isPresent())
                .flatMap(stores::find)
                .ifPresent(store -> StorePart.of(stores, store, tenant).claim());
    }

    /**
     * Adds the tenant's finalizer to the DataStore. The finalizer prevents the deletion of the DataStore and reserves
     * the tenant ID. Does nothing for a tenant with a dedicated etcd.
     */
    public void enter(Lease lease, TenantControlPlane tenant) {
        edit(lease, tenant, found -> withRoom(found, tenant).entered(tenant));
    }

    /** Adds the tenant's finalizer to the DataStore, and then grants the tenant access to the datastore. */
    public String admit(Lease lease, TenantControlPlane tenant) {
        enter(lease, tenant);
        // This throws if the DataStore has been deleted in the meantime.
        return StorePart.of(stores, tenant).orElseThrow().admit();
    }

    /**
     * Removes the finalizer of a tenant that no longer needs the DataStore, and finishes a pending deletion of the
     * DataStore.
     */
    public void leave(Lease lease, TenantControlPlane tenant) {
        if (tenant.tenantId().isPresent()) {
            edit(lease, tenant, found -> found.left(tenant));
            tenant.dataStore().name().ifPresent(name -> databases.finish(lease, name, Optional.of(tenant.name())));
        }
    }

    /**
     * Removes the finalizer of a deleted tenant whose data is kept. The finalizer stays if the library created the
     * datastore's cluster, because deleting the DataStore would then delete the data too.
     */
    public void leaveData(Lease lease, TenantControlPlane tenant) {
        boolean losesData = tenant.dataStore()
                .name()
                .flatMap(stores::find)
                .filter(StoreServer::isManaged)
                .isPresent();
        if (!losesData) {
            leave(lease, tenant);
        }
    }

    /**
     * Returns the part of a datastore in which a move has left a copy of a tenant's data. Empty if that DataStore is gone.
     *
     * @param copy the spec with that datastore
     */
    public Optional<StorePart> partOfCopy(TenantControlPlane copy) {
        return copy.dataStore()
                .name()
                .flatMap(objects::find)
                .filter(found -> found.other(copy).isEmpty() && isReachable(found, copy))
                .map(found -> StorePart.of(stores, found.spec(), copy));
    }

    /** Throws unless the tenant already uses the datastore or may start using it. */
    private static DataStoreResource withRoom(DataStoreResource found, TenantControlPlane tenant) {
        found.other(tenant).ifPresent(other -> {
            throw StoreUsers.idConflict(tenant, other);
        });
        if (!found.has(tenant)) {
            StoreObjects.requireStaying(found);
        }
        return found;
    }

    private void edit(Lease lease, TenantControlPlane tenant, UnaryOperator<DataStoreResource> change) {
        ConflictRetry.run(() -> {
            tenant.dataStore().name().flatMap(objects::find).ifPresent(found -> {
                DataStoreResource next = change.apply(found);
                if (!next.equals(found)) {
                    objects.replace(lease, next);
                }
            });
            return true;
        });
    }
}
