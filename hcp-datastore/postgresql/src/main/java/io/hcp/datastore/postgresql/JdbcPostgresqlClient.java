package io.hcp.datastore.postgresql;

import static io.hcp.datastore.postgresql.Sql.is;
import static io.hcp.datastore.postgresql.Sql.quoted;
import static io.hcp.datastore.postgresql.Sql.run;
import static io.hcp.datastore.postgresql.Sql.texts;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.postgresql.PostgresqlAccess;
import io.hcp.api.postgresql.PostgresqlAddress;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.api.postgresql.PostgresqlHealth;
import io.hcp.api.postgresql.PostgresqlPassword;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Manages the PostgreSQL roles and databases of tenants over JDBC, logged in as the administrator. If a method is
 * interrupted at any point, it is safe to call the method again.
 */
final class JdbcPostgresqlClient implements PostgresqlClient {
    private static final String MARK = TenantRoles.MARK;

    private final Login login;
    private final Connection connection;

    JdbcPostgresqlClient(Login login, Connection connection) {
        this.login = login;
        this.connection = connection;
    }

    /** An action on a connection. */
    private interface Work<T> {
        T with(Connection connection) throws SQLException;
    }

    private <T> T on(Connection where, Work<T> work) {
        try {
            return work.with(where);
        } catch (SQLException e) {
            throw Failures.of(login.server(), e);
        }
    }

    private <T> T in(String database, Work<T> work) {
        try (Connection there = login.open(database)) {
            return on(there, work);
        } catch (SQLException e) {
            throw Failures.of(login.server(), e);
        }
    }

    @Override
    public Server server() {
        return on(
                connection,
                there -> new Server(
                        there.getMetaData().getDatabaseMajorVersion(),
                        is(
                                there,
                                "SELECT rolsuper OR (rolcreaterole AND rolcreatedb) FROM pg_roles WHERE rolname ="
                                        + " current_user"),
                        texts(there, """
                            SELECT datname FROM pg_database d WHERE datallowconn AND has_database_privilege('public', d.oid, 'CONNECT')
                            ORDER BY datname\
                            """)));
    }

    @Override
    public Optional<PostgresqlHealth> health() {
        return Optional.of(on(connection, ServerHealth::read));
    }

    @Override
    public void prepareUpgrade() {
        var _ = on(connection, there -> {
            TenantRoles.grantAdminOption(there);
            return true;
        });
    }

    @Override
    public Optional<String> tryLogin(PostgresqlAddress address, Optional<PostgresqlPassword> password) {
        Supplier<Optional<String>> trial = () -> TrialLogin.refusal(address.through(login.server()), password);
        return trial.get().flatMap(first -> {
            // A failover can look like a rejected login. In that case this query throws as well.
            var _ = server();
            return trial.get();
        });
    }

    @Override
    public boolean refuses(PostgresqlAddress address, PostgresqlPassword password) {
        return TrialLogin.isWrong(address.through(login.server()), password);
    }

    @Override
    public Part look(String tenantId) {
        return access(tenantId).part();
    }

    @Override
    public PostgresqlAccess access(String tenantId) {
        return on(connection, there -> {
            if (is(
                    there,
                    "SELECT rolsuper OR rolcreaterole OR rolcreatedb OR rolreplication OR rolbypassrls FROM pg_roles"
                            + " WHERE rolname = ?",
                    tenantId)) {
                throw new HcpException(
                        ErrorKind.BLOCKED,
                        "role " + tenantId + " of the PostgreSQL server at " + login
                                + " has more privileges than a tenant may have",
                        "use another tenantId; or, if the role belongs to the tenant, run ALTER ROLE "
                                + quoted(tenantId) + " NOSUPERUSER NOCREATEROLE NOCREATEDB NOREPLICATION NOBYPASSRLS");
            }
            if (!isFinished(there, tenantId)) {
                return new PostgresqlAccess(new Part(false, false), List.of(), false);
            }
            List<String> logins = new TenantRoles(there, tenantId).logins();
            return in(
                    tenantId,
                    tenantConnection -> new PostgresqlAccess(
                            look(tenantConnection, !logins.isEmpty()),
                            logins,
                            !is(tenantConnection, KineTable.IS_CURRENT)));
        });
    }

    /**
     * Returns whether the tenant's database exists and allows connections. A database whose creation or removal was
     * interrupted does not allow them.
     */
    private static boolean isFinished(Connection there, String tenantId) throws SQLException {
        String sql =
                "SELECT datallowconn AND NOT " + DatabaseRemoval.IS_INVALID + " FROM pg_database WHERE datname = ?";
        return isPart(there, tenantId) && is(there, sql, tenantId);
    }

    /**
     * Checks whether the tenant's database is ready for use and whether kine's table has data. Only the system catalogs
     * are queried, because reading the tenant's own tables could execute code that the tenant has planted.
     */
    private static Part look(Connection tenantConnection, boolean enters) throws SQLException {
        return new Part(
                enters && is(tenantConnection, KineTable.IS_THERE),
                is(tenantConnection, "SELECT coalesce(pg_relation_size(to_regclass('kine.kine')), 0) > 0"));
    }

    /**
     * Returns whether the tenant's database exists. Throws if a role or database has the name {@code tenantId} but is
     * not marked as a tenant's, so that unrelated roles and databases are never modified.
     */
    private static boolean isPart(Connection there, String tenantId) throws SQLException {
        List<String> role = texts(
                there,
                "SELECT coalesce(shobj_description(oid, 'pg_authid'), '') FROM pg_roles WHERE rolname = ?",
                tenantId);
        List<String> database = texts(
                there,
                "SELECT coalesce(shobj_description(oid, 'pg_database'), '') FROM pg_database WHERE datname = ?",
                tenantId);
        boolean marked = role.contains(MARK) || database.contains(MARK);
        boolean isAnothers = !marked && !(role.isEmpty() && database.isEmpty());
        if (isAnothers || !(database.isEmpty() || database.contains(MARK) || database.contains(""))) {
            String kind = database.isEmpty() ? "role" : "database";
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    kind + " " + tenantId + " exists but is not marked as belonging to a tenant",
                    "use another tenantId; or, if the tenant was restored from a backup without comments, run COMMENT ON "
                            + kind.toUpperCase(Locale.ROOT) + " " + quoted(tenantId) + " IS '" + MARK + "'");
        }
        return !database.isEmpty();
    }

    @Override
    public void admit(String tenantId) {
        admit(tenantId, Optional.empty());
    }

    @Override
    public void admit(String tenantId, PostgresqlPassword password) {
        admit(tenantId, Optional.of(password));
    }

    private void admit(String tenantId, Optional<PostgresqlPassword> password) {
        String name = quoted(tenantId);
        var _ = on(connection, there -> {
            boolean isThere = isPart(there, tenantId);
            new DatabaseRemoval(there, login.server(), tenantId).requireNotBegun();
            TenantRoles roles = new TenantRoles(there, tenantId);
            if (password.isEmpty()
                    && isThere
                    && roles.isUnmanaged()
                    && roles.logins().contains(tenantId)) {
                // The administrator may not alter the tenant's role, but can still update kine's table.
                return in(tenantId, tenantConnection -> KineTable.create(tenantConnection, name));
            }
            roles.createOwner();
            if (!isThere) {
                // The new database allows no connections until the privileges of PUBLIC are revoked.
                run(there, "CREATE DATABASE " + name + " TEMPLATE template0 ENCODING 'UTF8' ALLOW_CONNECTIONS false");
            }
            run(
                    there,
                    "COMMENT ON DATABASE " + name + " IS '" + MARK + "'",
                    "REVOKE ALL ON DATABASE " + name + " FROM PUBLIC",
                    "GRANT CONNECT ON DATABASE " + name + " TO " + name,
                    "ALTER DATABASE " + name + " ALLOW_CONNECTIONS true");
            roles.allow(password);
            return in(tenantId, tenantConnection -> KineTable.create(tenantConnection, name));
        });
    }

    @Override
    public void revokeOthers(String tenantId, String kept) {
        if (!on(connection, there -> is(there, "SELECT true FROM pg_stat_activity WHERE usename = ?", kept))) {
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "no client is connected as role " + kept + ", so the tenant's other logins were not revoked",
                    "reconcile the tenant again");
        }
        revokeAllBut(tenantId, kept);
    }

    private void revokeAllBut(String tenantId, String kept) {
        var _ = on(connection, there -> {
            boolean isThere = isPart(there, tenantId);
            new TenantRoles(there, tenantId).revokeAllBut(kept);
            return isThere;
        });
    }

    @Override
    public boolean notesOwners() {
        return true;
    }

    /**
     * Returns the owner that {@code noteOwner} stored as the SQL comment on schema {@code hcp}. The tenant cannot forge
     * this comment, because only the administrator, who owns the database, can create schemas.
     */
    @Override
    public Optional<String> owner(String tenantId) {
        return on(
                connection,
                there -> isFinished(there, tenantId)
                        ? in(
                                tenantId,
                                tenantConnection ->
                                        texts(tenantConnection, """
                            SELECT description FROM pg_catalog.pg_description d JOIN pg_catalog.pg_namespace n ON d.objoid = n.oid
                            WHERE d.classoid = 'pg_catalog.pg_namespace'::pg_catalog.regclass AND n.nspname = 'hcp'\
                            """).stream().findFirst())
                        : Optional.<String>empty());
    }

    @Override
    public void noteOwner(String tenantId, String owner) {
        var _ = on(connection, there -> {
            if (isFinished(there, tenantId)) {
                return in(tenantId, tenantConnection -> {
                    run(
                            tenantConnection,
                            "CREATE SCHEMA IF NOT EXISTS hcp",
                            "COMMENT ON SCHEMA hcp IS '" + owner.replace("'", "''") + "'");
                    return true;
                });
            }
            return false;
        });
    }

    @Override
    public void exclude(String tenantId) {
        revokeAllBut(tenantId, "");
    }

    @Override
    public void remove(String tenantId) {
        exclude(tenantId);
        var _ = on(connection, there -> {
            if (isPart(there, tenantId)) {
                new DatabaseRemoval(there, login.server(), tenantId).drop();
            }
            new TenantRoles(there, tenantId).dropAll();
            return true;
        });
    }

    @Override
    public EtcdKeys keys() {
        return new KineKeys(login.server(), connection);
    }

    @Override
    public void raise(long revision) {
        new KineKeys(login.server(), connection).raise(revision);
    }

    @Override
    public String endLogFile() {
        return on(connection, there -> {
            // Force a commit, because point-in-time recovery needs a commit after its target time.
            var _ = texts(there, "SELECT pg_current_xact_id()");
            return texts(there, "SELECT pg_walfile_name(pg_switch_wal())").get(0);
        });
    }

    /**
     * Returns whether a WAL file has been archived. PostgreSQL archives WAL files in order, so it is enough to compare
     * the name with that of the last archived file.
     */
    @Override
    public boolean isArchived(String logFile) {
        return on(
                connection,
                there -> is(there, "SELECT coalesce(last_archived_wal >= ?, false) FROM pg_stat_archiver", logFile));
    }

    @Override
    public SortedMap<String, Long> sizes() {
        return on(connection, there -> {
            SortedMap<String, Long> sizes = new TreeMap<>();
            for (String line : texts(
                    there,
                    // Measure only the databases of tenants, because other databases may need more permissions. The
                    // size is null for a database that is dropped during the query.
                    """
                    SELECT datname || ' ' || size FROM (SELECT datname, CASE WHEN shobj_description(oid, 'pg_database') = ?
                    THEN pg_database_size(oid) END AS size FROM pg_database) sizes WHERE size IS NOT NULL\
                    """,
                    MARK)) {
                int space = line.indexOf(' ');
                sizes.put(line.substring(0, space), Long.parseLong(line.substring(space + 1)));
            }
            return sizes;
        });
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw Failures.of(login.server(), e);
        } finally {
            login.close();
        }
    }
}
