package io.hcp.core.internal.sharing;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.snapshot.KeySpace;
import io.hcp.core.internal.snapshot.Restoration;
import io.hcp.core.internal.snapshot.TenantKeys;
import io.hcp.core.internal.spec.rules.TenantRules;
import java.time.Instant;
import java.util.Optional;

/**
 * A tenant's part of a shared datastore: its data and its login. Every method can be repeated after an interruption at
 * any point.
 */
public interface StorePart {
    /**
     * Returns the tenant's part (data and login) of its shared datastore, or empty if the tenant uses no shared
     * datastore.
     *
     * @param tenant a spec with a tenant id
     * @throws InvalidSpecException if the datastore that the spec names is unknown
     */
    static Optional<StorePart> of(DataStores stores, TenantControlPlane tenant) {
        return tenant.dataStore().name().map(name -> of(stores, require(stores, name), tenant));
    }

    /**
     * Returns the tenant's part (data and login) of the given datastore. The data and login need not exist yet.
     *
     * @param tenant a spec with a tenant id
     */
    static StorePart of(DataStores stores, DataStore store, TenantControlPlane tenant) {
        String tenantId = tenant.tenantId().orElseThrow();
        return new OwnedStorePart(stores, noted(stores, store, tenantId), tenant.name(), tenantId);
    }

    /**
     * Returns the datastore part (data and login) for a tenant id. The result does not check who owns the data. The
     * data and login need not exist yet.
     */
    static StorePart of(DataStores stores, DataStore store, String tenantId) {
        return noted(stores, store, tenantId);
    }

    private static OwnerMarkedPart noted(DataStores stores, DataStore store, String tenantId) {
        if (StoreServer.isSql(store) && !TenantRules.isId(tenantId)) {
            // With an id in another format, role names could collide with those of another tenant.
            throw new InvalidSpecException(
                    Problem.of(
                            "TenantIdInvalid",
                            "spec.tenantId",
                            tenantId,
                            "PostgreSQL needs 8 to 40 lower-case letters and digits, starting with a letter; to move a tenant to PostgreSQL, restore it under another name"));
        }
        return StoreServer.isSql(store)
                ? new PostgresqlPart(stores, store, tenantId)
                : new EtcdPart(stores, store, tenantId);
    }

    /**
     * Returns the spec of the named datastore.
     *
     * @throws InvalidSpecException if there is no such datastore
     */
    static DataStore require(DataStores stores, String name) {
        return stores.find(name)
                .orElseThrow(() -> new InvalidSpecException(Problem.of(
                        "DataStoreUnknown",
                        "spec.dataStore.name",
                        name,
                        "apply a DataStore of this name first, or use one of " + stores.names())));
    }

    /**
     * Checks, before anything is changed, that the snapshot's objects can be restored into the tenant's datastore.
     *
     * @param tenant a spec with a tenant id
     * @param isNew whether the restore creates the tenant
     * @throws HcpException with kind {@code BLOCKED} if the objects cannot be restored there
     */
    static void requireFits(
            DataStores stores, TenantControlPlane tenant, Restoration restoration, boolean isNew, Instant now) {
        restoration.requireReadable(space(stores, tenant));
        if (isNew) {
            RequestLimit.require(restoration, tenant, of(stores, tenant));
        }
        of(stores, tenant).filter(part -> !part.space().alone()).ifPresent(part -> {
            var _ = part.keys(keys -> {
                long known = isNew
                        ? restoration.knownRevision(tenant, part.space(), now)
                        : restoration.head().revision();
                keys.requireAbove(known, tenant.name());
                return true;
            });
        });
    }

    /**
     * Returns the key prefix under which the tenant's objects are stored in its dedicated or shared datastore.
     *
     * @param tenant a spec with a tenant id
     */
    static KeySpace space(DataStores stores, TenantControlPlane tenant) {
        return of(stores, tenant).map(StorePart::space).orElse(KeySpace.DEDICATED);
    }

    /** A task that accesses a tenant's etcd keys. */
    interface Work<T, E extends Exception> {
        /** Runs the task. {@code keys} is usable only until this returns. */
        T with(TenantKeys keys) throws E;
    }

    DataStore store();

    /** Returns the key prefix under which the tenant's objects are stored in the datastore. */
    KeySpace space();

    /** Connects to the datastore, and runs {@code work} on the tenant's etcd keys. */
    <T, E extends Exception> T keys(Work<T, E> work) throws E;

    /**
     * Throws if the client library (connector) or the credentials for the datastore are missing. Does not check whether
     * the datastore responds.
     */
    void requireConnectable();

    /**
     * Reads the current state of the tenant's data and login in the datastore.
     *
     * @throws InvalidSpecException if a datastore user is named like the tenant id, but is not a tenant
     * @throws HcpException with kind {@code BLOCKED} if the data belongs to another tenant, in this or another hcp
     *     installation
     */
    StoreState observe();

    /**
     * Returns whether the data under this tenant id belongs to a different owner. If so, this tenant has nothing to
     * clean up in the datastore.
     */
    default boolean isOthers() {
        return false;
    }

    /**
     * Marks the tenant as the owner of its data, if the data has no owner marker and the tenant runs in this
     * installation. Earlier library versions wrote no markers.
     *
     * @return true if the data has an owner marker afterwards, even if the marker names another tenant
     */
    @CanIgnoreReturnValue
    default boolean claim() {
        return false;
    }

    /** Grants the tenant access to its part of the datastore. Returns a summary for the operation's report. */
    @CanIgnoreReturnValue
    String admit();

    /** Revokes all of the tenant's logins except the current login. Returns a summary for the operation's report. */
    default String revokeFormerLogins() {
        return "there are no other logins";
    }

    /** Revokes the tenant's access, but keeps its data. Returns a summary for the operation's report. */
    String exclude();

    /**
     * Marks the tenant as the owner of the data that it stored while Kamaji managed it.
     *
     * @throws HcpException with kind {@code BLOCKED} if another tenant of this library owns the data
     */
    default void adopt() {}

    /** Undoes {@link #adopt}, so that no tenant of this library can change or delete the data. */
    default void disown() {}

    /** Deletes the tenant's data and its login. Returns a summary for the operation's report. */
    String wipe();
}
