package io.hcp.core.internal.gateway;

import io.hcp.api.Condition;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.model.DataStore;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.core.internal.blueprint.DatabaseLogin;
import io.hcp.core.internal.blueprint.StoreAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Stores the specs of a backend's shared datastores, and opens connections to them. Thread-safe. */
public interface DataStores {
    /** Returns the names of all datastores, sorted. */
    List<String> names();

    /**
     * Returns a datastore's stored spec, or empty if there is none.
     *
     * @throws HcpException with kind {@code RECORD_DAMAGED} if the spec cannot be parsed
     */
    Optional<DataStore> find(String name);

    /**
     * Returns the id of this hcp installation. Several installations can share a datastore, and the id shows which of
     * them a tenant belongs to. The id does not change as long as the installation has tenants. A tenant that is copied
     * to another backend gets that backend's id.
     */
    String place();

    /**
     * Returns whether this hcp installation runs API servers for the tenant. If so, the data that a datastore holds
     * under {@code tenantId} belongs to that tenant.
     */
    boolean serves(String tenant, String tenantId);

    /**
     * Runs {@code work} to change a datastore's stored spec, and ensures that no tenant starts using the datastore in
     * the meantime. A backend that cannot prevent that repeats {@code work} until it has run without such a race.
     *
     * @param work may change the spec at most once, as its last action
     */
    <T> T changing(String name, Function<Change, T> work);

    /** The atomic changes to a datastore's stored spec. */
    interface Change {
        /** Replaces the stored spec. {@code described} must have the name that was passed to {@code changing}. */
        void write(DataStore described);

        /** Deletes the stored spec, if any. The datastore itself is not changed. */
        void remove();
    }

    /**
     * Returns what storing the spec of a managed datastore and {@link #make} would do. Changes nothing.
     *
     * @param changes the fields in which the spec differs from the stored one
     */
    DataStorePlan plan(DataStore described, List<FieldChange> changes);

    /**
     * Creates or repairs a managed datastore, and waits until it is ready. Does nothing for an external
     * datastore.
     *
     * @param described the spec, which must already be stored
     * @throws HcpException with kind {@code UNSUPPORTED} if this backend cannot provision datastores, {@code TIMEOUT}
     *     if the datastore does not become ready
     */
    void make(DataStore described);

    /**
     * Replaces a managed etcd with an empty one at a higher revision, and lets {@code fill} write to it as the
     * administrator. Tenants cannot connect until that has succeeded.
     *
     * @param id identifies this restore in the records of the datastore
     */
    void replaceData(DataStore described, String id, Consumer<EtcdClient> fill);

    /**
     * Returns the endpoints and trusted CAs with which a tenant's API servers connect to the datastore.
     *
     * @throws HcpException with kind {@code IO} if the datastore's secret cannot be read
     */
    StoreAddress address(DataStore described, String tenantId);

    /** Returns the URLs by which the clients of {@link #connect(DataStore)} address the members of a shared etcd. */
    List<URI> endpoints(DataStore described);

    /** Returns the address and credentials for a tenant's PostgreSQL database. */
    DatabaseLogin login(DataStore described, String tenantId);

    /** Returns the conditions of the servers of a managed datastore; none for other datastores. */
    default List<Condition> operatorConditions(DataStore described) {
        return List.of();
    }

    /**
     * Connects to a shared etcd as its administrator. The caller closes the client.
     *
     * @throws HcpException with kind {@code UNSUPPORTED} if no connector is configured, {@code IO} or
     *     {@code PKI_DAMAGED} if the datastore's secret cannot be read
     */
    EtcdClient connect(DataStore described);

    /**
     * Connects to a PostgreSQL server as its administrator. The caller closes the client.
     *
     * @throws HcpException as {@link #connect(DataStore)} does, and if the server rejects the login
     */
    PostgresqlClient database(DataStore described);

    /**
     * Connects to a tenant's database as that tenant. The caller closes the client.
     *
     * @throws HcpException as {@link #database(DataStore)} does
     */
    PostgresqlClient database(DataStore described, String tenantId);

    /**
     * Connects to a tenant's dedicated etcd. The caller closes the client.
     *
     * @throws HcpException with kind {@code UNSUPPORTED} if no etcd connector is configured
     */
    EtcdClient connect(EtcdAddress address);

    /**
     * Connects to a shared etcd as a tenant, with a temporary certificate. The caller closes the client.
     *
     * @throws HcpException as {@link #connect(DataStore)} does
     */
    EtcdClient connect(DataStore described, String tenantId);
}
