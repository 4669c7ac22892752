package io.hcp.datastore.postgresql;

import static io.hcp.datastore.postgresql.Sql.is;
import static io.hcp.datastore.postgresql.Sql.quoted;
import static io.hcp.datastore.postgresql.Sql.run;
import static io.hcp.datastore.postgresql.Sql.texts;

import io.hcp.api.postgresql.PostgresqlPassword;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.postgresql.PGConnection;

/**
 * Manages the PostgreSQL roles of one tenant. The owner role is named after the tenant's id, owns the tenant's table,
 * and logs in with a certificate.
 *
 * <p>With password login, each password gets a separate role that acts as the owner role. The reason is that a
 * PostgreSQL role has only one password, but the old and the new password must both work during a rollout.
 */
record TenantRoles(Connection connection, String tenantId) {
    /**
     * The SQL comment that marks a role or database as belonging to a tenant. Matching by name is not enough, because
     * an unrelated role or database may have the same name as a tenant's.
     */
    static final String MARK = "part of a tenant of hcp.io";

    /**
     * The first PostgreSQL version in which altering a role requires the ADMIN OPTION on that role, not just
     * CREATEROLE. This version also introduced the INHERIT and SET options of GRANT.
     */
    private static final int ADMIN_OPTION_REQUIRED = 16;

    /** Selects the tenant roles on which the administrator lacks the ADMIN OPTION. */
    private static final String WITHOUT_ADMIN_OPTION = """
            SELECT rolname FROM pg_roles WHERE shobj_description(oid, 'pg_authid') = ?
            AND NOT pg_has_role(oid, 'MEMBER WITH ADMIN OPTION') ORDER BY rolname""";

    /**
     * Selects the connection limit for a tenant's role: 100, but at most half of the server's {@code max_connections}.
     * A tenant has up to five replicas, or ten during a rollout, and the kine of each replica opens at most ten
     * connections.
     */
    private static final String CONNECTIONS = "SELECT least(100, current_setting('max_connections')::int / 2)";

    private static final String ALL = """
            SELECT rolname FROM pg_roles WHERE (rolname = ?
                OR (starts_with(rolname, ? || '_') AND shobj_description(oid, 'pg_authid') = ?))""";

    /** Returns the roles that can log in to the tenant's database, which must exist. */
    List<String> logins() throws SQLException {
        String sql = ALL + " AND rolcanlogin AND has_database_privilege(oid, ?, 'CONNECT') ORDER BY rolname";
        return texts(connection, sql, tenantId, tenantId, MARK, tenantId);
    }

    /**
     * Returns whether the administrator has lost the permission to alter the owner role, which can happen in a
     * PostgreSQL upgrade.
     */
    boolean isUnmanaged() throws SQLException {
        return unmanaged(connection).contains(tenantId);
    }

    /** Returns the roles of all tenants that the administrator may not change. */
    static List<String> unmanaged(Connection connection) throws SQLException {
        return version(connection) < ADMIN_OPTION_REQUIRED ? List.of() : texts(connection, WITHOUT_ADMIN_OPTION, MARK);
    }

    void createOwner() throws SQLException {
        create(tenantId);
    }

    /**
     * Allows the tenant to log in. Without a password, the owner role logs in with a certificate. With a password, a
     * separate role is created for that password. LOGIN is granted last, once the role is fully configured.
     */
    void allow(Optional<PostgresqlPassword> password) throws SQLException {
        String role = password.map(PostgresqlPassword::role).orElse(tenantId);
        String settings = "ALTER ROLE " + quoted(role) + " IN DATABASE " + quoted(tenantId) + " SET ";
        if (password.isPresent()) {
            create(role);
            run(
                    connection,
                    "GRANT " + quoted(tenantId) + " TO " + quoted(role),
                    settings + "role = " + quoted(tenantId));
            // The driver sends a SCRAM verifier, so the password cannot appear in the server's logs.
            connection
                    .unwrap(PGConnection.class)
                    .alterUserPassword(role, password.get().password().toCharArray(), "scram-sha-256");
        }
        run(connection, settings + "search_path = " + KineTable.SCHEMA);
        for (String limit : KineTable.LIMITS) {
            run(connection, settings + limit);
        }
        run(
                connection,
                "ALTER ROLE " + quoted(role) + " LOGIN CONNECTION LIMIT "
                        + texts(connection, CONNECTIONS).get(0));
    }

    /**
     * Creates a role and sets {@link #MARK} as its comment in one transaction, so that the role never exists without
     * the comment. Also grants the role to the administrator, who must be able to act as that role.
     */
    private void create(String role) throws SQLException {
        boolean separateGrants = version(connection) >= ADMIN_OPTION_REQUIRED;
        boolean exists = is(connection, "SELECT true FROM pg_roles WHERE rolname = ?", role);
        connection.setAutoCommit(false);
        try {
            if (!exists) {
                run(connection, "CREATE ROLE " + quoted(role));
            }
            run(
                    connection,
                    "COMMENT ON ROLE " + quoted(role) + " IS '" + MARK + "'",
                    "GRANT " + quoted(role) + " TO CURRENT_USER WITH "
                            + (separateGrants ? "INHERIT TRUE, SET TRUE" : "ADMIN OPTION"));
            connection.commit();
        } finally {
            connection.setAutoCommit(true);
        }
    }

    /**
     * Disables login for all of the tenant's roles except {@code kept}, and terminates their connections. The disabled
     * roles are then dropped, except for the owner role.
     */
    void revokeAllBut(String kept) throws SQLException {
        for (String role : texts(connection, ALL + " AND rolname <> ?", tenantId, tenantId, MARK, kept)) {
            run(connection, "ALTER ROLE " + quoted(role) + " NOLOGIN");
            var _ = texts(connection, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = ?", role);
            if (!role.equals(tenantId)) {
                drop(role);
            }
        }
    }

    /**
     * Drops a role, unless it still owns an object, such as a large object that the tenant created. In that case the
     * role remains, but it cannot log in.
     */
    private void drop(String role) throws SQLException {
        try {
            run(connection, "DROP ROLE " + quoted(role));
        } catch (SQLException e) {
            if (!"2BP01".equals(e.getSQLState())) { // 2BP01 is dependent_objects_still_exist.
                throw e;
            }
        }
    }

    /** Drops all roles of the tenant. The database must be dropped first. */
    void dropAll() throws SQLException {
        for (String role : texts(connection, ALL + " ORDER BY rolname DESC", tenantId, tenantId, MARK)) {
            run(connection, "DROP ROLE " + quoted(role));
        }
    }

    /**
     * Grants the administrator the ADMIN OPTION on tenant roles that earlier versions of this library created without
     * that option. Does nothing on PostgreSQL 16 or later, where only a superuser can make this grant.
     */
    static void grantAdminOption(Connection connection) throws SQLException {
        if (version(connection) < ADMIN_OPTION_REQUIRED) {
            for (String role : texts(connection, WITHOUT_ADMIN_OPTION, MARK)) {
                run(connection, "GRANT " + quoted(role) + " TO CURRENT_USER WITH ADMIN OPTION");
            }
        }
    }

    private static int version(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseMajorVersion();
    }
}
