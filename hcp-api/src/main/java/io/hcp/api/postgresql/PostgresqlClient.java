package io.hcp.api.postgresql;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdKeys;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The databases of tenants on one server, as who looks after them sees it. Each tenant has a role and a database of its id. The
 * database is the administrator's, and in it a schema is the tenant's: who owns a database could let others in. Not
 * thread-safe.
 */
public interface PostgresqlClient extends AutoCloseable {
    /**
     * What a server is, and what the role may do that asks.
     *
     * @param version the major version, for example 18
     * @param mayCreate whether the role may create roles and databases
     * @param open the databases that let in everybody who is let into the server, tenants too
     */
    record Server(int version, boolean mayCreate, List<String> open) {
        /** Copies the list. */
        public Server {
            open = List.copyOf(open);
        }
    }

    /**
     * How a tenant's part is.
     *
     * @param admitted whether the tenant is let into its database, and into no other one
     * @param filled whether anything is stored there
     */
    record Part(boolean admitted, boolean filled) {}

    /** {@return what the server is} */
    Server server();

    /**
     * Looks at a tenant's part.
     *
     * @param tenantId whose
     * @return how it is; neither of both if there is none
     * @throws io.hcp.api.error.HcpException with kind {@code BLOCKED} if a role of this name may do more than tenants
     */
    Part look(String tenantId);

    /**
     * Lets a tenant into a part of its own. Changes nothing that is as it should be.
     *
     * @param tenantId whose
     */
    void admit(String tenantId);

    /**
     * Lets a tenant into its part by a role with a password. Roles that could log in before still can.
     *
     * @param tenantId which tenant
     * @param login a role that is created if it does not exist, named as the tenant's id, an underscore and a suffix
     */
    default void admit(String tenantId, PostgresqlPassword login) {
        throw new HcpException(
                ErrorKind.UNSUPPORTED, getClass().getName() + " cannot set passwords", "use JdbcPostgresqlConnector");
    }

    /**
     * Looks at a tenant's part and its roles.
     *
     * @param tenantId which tenant
     * @return more than {@link #look} does
     */
    default PostgresqlAccess access(String tenantId) {
        Part part = look(tenantId);
        return new PostgresqlAccess(part, part.admitted() ? List.of(tenantId) : List.of(), false);
    }

    /**
     * Ends the connections of all roles of a tenant but one, and lets them log in no more.
     *
     * @param tenantId which tenant
     * @param kept the role that stays
     * @throws HcpException with kind {@code CONFLICT} if nobody is connected as that role, so that the tenant must be using another
     */
    default void revokeOthers(String tenantId, String kept) {}

    /**
     * Tests whether the server authenticates tenants, with a role that does not exist.
     *
     * @param address the certificate and database of that role; the server is that of this client
     * @param password its password, if tenants log in by passwords
     * @return what the server answered, if tenants could not log in or would not be authenticated
     */
    default Optional<String> tryLogin(PostgresqlAddress address, Optional<PostgresqlPassword> password) {
        return Optional.empty();
    }

    /**
     * Tests a tenant's password.
     *
     * @param address its database; the server is that of this client
     * @param password its role and password
     * @return true only if the server says that the password is wrong
     */
    default boolean refuses(PostgresqlAddress address, PostgresqlPassword password) {
        return false;
    }

    /** {@return what an administrator should know; empty if this client cannot tell} */
    default Optional<PostgresqlHealth> health() {
        return Optional.empty();
    }

    /** Gives the administrator the rights on the roles of tenants that PostgreSQL 16 and later require, while that is possible. */
    default void prepareUpgrade() {}

    /** {@return true if this client can note the owner of a tenant's part} */
    default boolean notesOwners() {
        return false;
    }

    /**
     * Reads the owner of a tenant's part. Tenants cannot change it.
     *
     * @param tenantId the tenant's id
     * @return what {@link #noteOwner} noted; empty if nothing is noted
     */
    default Optional<String> owner(String tenantId) {
        return Optional.empty();
    }

    /**
     * Notes the owner of a tenant's part. Does nothing if there is no such part.
     *
     * @param tenantId the tenant's id
     * @param owner any text
     */
    default void noteOwner(String tenantId, String owner) {}

    /**
     * Lets nobody into a tenant's part any more, and ends the connections there. What is stored stays.
     *
     * @param tenantId whose
     */
    void exclude(String tenantId);

    /**
     * Removes a tenant's part and role.
     *
     * @param tenantId whose
     */
    void remove(String tenantId);

    /**
     * Gives access to what a tenant's API servers have stored in the database that was entered, with its history. To be called only
     * by who entered as that tenant: in its database the tenant can have others run what it likes, with their rights. Ranges are to
     * be below a path. Each entry has a revision of its own, also of those that are written together; leases can be read alone.
     *
     * @return the keys, usable until this client is closed
     */
    EtcdKeys keys();

    /**
     * Has the revisions go on above one, in the database that was entered. Does nothing if they are there already. To be called as
     * {@link #keys} is.
     *
     * @param revision which
     */
    void raise(long revision);

    /**
     * Ends the file that has the latest changes, so that the server copies it to its archive.
     *
     * @return the name of the file
     */
    String endLogFile();

    /**
     * Tells whether changes are in the server's archive.
     *
     * @param logFile the file that has them
     * @return true if it is there, and all before it
     */
    boolean isArchived(String logFile);

    /** {@return how many bytes each tenant's database takes, with what is not vacuumed yet, by tenant id} */
    SortedMap<String, Long> sizes();

    @Override
    void close();
}
