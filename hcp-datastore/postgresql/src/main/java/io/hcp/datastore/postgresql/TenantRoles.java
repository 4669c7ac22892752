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
 * The roles of one tenant. The owner is named as the tenant's id, owns its table, and logs in by certificate. Each password has a role
 * of its own that acts as the owner: a role has only one password, and during a rollout two have to be valid.
 */
record TenantRoles(Connection connection, String tenantId) {
    /** The comment on the roles and databases of tenants: those of others may have a tenant's name. */
    static final String MARK = "part of a tenant of hcp.io";

    /** From this version on, CREATEROLE is not enough to change a role, and grants have separate options. */
    private static final int ADMIN_OPTION_REQUIRED = 16;

    /** The roles of all tenants on which the administrator lacks the ADMIN OPTION. */
    private static final String WITHOUT_ADMIN_OPTION = """
            SELECT rolname FROM pg_roles WHERE shobj_description(oid, 'pg_authid') = ?
            AND NOT pg_has_role(oid, 'MEMBER WITH ADMIN OPTION') ORDER BY rolname""";

    /**
     * Each kine opens ten at most; there are up to five replicas, and as many more during a roll. No role gets more than half of
     * what the server has.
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

    /** Whether the administrator has lost the right to change the owner by an upgrade of PostgreSQL. */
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

    /** Lets the owner log in by certificate, or another role by a password. The role can log in only once it is complete. */
    void allow(Optional<PostgresqlPassword> password) throws SQLException {
        String role = password.map(PostgresqlPassword::role).orElse(tenantId);
        String settings = "ALTER ROLE " + quoted(role) + " IN DATABASE " + quoted(tenantId) + " SET ";
        if (password.isPresent()) {
            create(role);
            run(
                    connection,
                    "GRANT " + quoted(tenantId) + " TO " + quoted(role),
                    settings + "role = " + quoted(tenantId));
            // The driver sends a SCRAM verifier, so the password is in no log of the server.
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

    /** A role is known as a tenant's from its first moment on. The administrator has to be able to act as it. */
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

    /** Ends the connections of the other roles, and drops them unless they are the owner. */
    void revokeAllBut(String kept) throws SQLException {
        for (String role : texts(connection, ALL + " AND rolname <> ?", tenantId, tenantId, MARK, kept)) {
            run(connection, "ALTER ROLE " + quoted(role) + " NOLOGIN");
            List<String> unused =
                    texts(connection, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = ?", role);
            if (!role.equals(tenantId)) {
                drop(role);
            }
        }
    }

    /** A tenant can make its role own something, a large object for example. Such a role stays, unable to log in. */
    private void drop(String role) throws SQLException {
        try {
            run(connection, "DROP ROLE " + quoted(role));
        } catch (SQLException e) {
            if (!"2BP01".equals(e.getSQLState())) { // dependent_objects_still_exist
                throw e;
            }
        }
    }

    /** Drops all roles, after the database was dropped. */
    void dropAll() throws SQLException {
        for (String role : texts(connection, ALL + " ORDER BY rolname DESC", tenantId, tenantId, MARK)) {
            run(connection, "DROP ROLE " + quoted(role));
        }
    }

    /** Adds the option to the roles that earlier versions created. Later versions of PostgreSQL let only a superuser do so. */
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
