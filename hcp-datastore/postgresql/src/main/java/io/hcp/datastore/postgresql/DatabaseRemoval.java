package io.hcp.datastore.postgresql;

import static io.hcp.datastore.postgresql.Sql.is;
import static io.hcp.datastore.postgresql.Sql.quoted;
import static io.hcp.datastore.postgresql.Sql.run;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.sql.Connection;
import java.sql.SQLException;

/** Drops a tenant's database while other processes of the server may still use it. */
record DatabaseRemoval(Connection connection, String server, String database) {
    /**
     * The SQL condition for a row of {@code pg_database} whose {@code DROP DATABASE} was interrupted. PostgreSQL calls
     * such a database invalid: it accepts no connections, and can only be dropped.
     */
    static final String IS_INVALID = "datconnlimit = -2";

    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final String OBJECT_IN_USE = "55006";

    void drop() throws SQLException {
        try {
            dropWithSessions();
        } catch (SQLException e) {
            if (!OBJECT_IN_USE.equals(e.getSQLState())) {
                throw e;
            }
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    describe("cannot be dropped: " + e.getMessage()),
                    "remove its sessions, prepared transactions, replication slots and subscriptions, then retry."
                            + " To terminate the sessions as a superuser, run"
                            + " SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '%s'"
                                    .formatted(database),
                    e);
        }
    }

    /**
     * {@code FORCE} fails if the administrator may not terminate one of the database's processes, such as an autovacuum
     * worker. The plain statement stops those workers without that permission, and waits five seconds for other sessions.
     */
    private void dropWithSessions() throws SQLException {
        try {
            run(connection, statement() + " WITH (FORCE)");
        } catch (SQLException e) {
            if (!INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                throw e;
            }
            run(connection, statement());
        }
    }

    /** Throws if an interrupted drop has left the database invalid. */
    void requireNotBegun() throws SQLException {
        if (is(connection, "SELECT " + IS_INVALID + " FROM pg_database WHERE datname = ?", database)) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    describe("is invalid, because its removal was interrupted"),
                    "only a snapshot or a backup brings its data back. To finish the removal, run " + statement());
        }
    }

    private String statement() {
        return "DROP DATABASE " + quoted(database);
    }

    private String describe(String problem) {
        return "database %s of the PostgreSQL server at %s %s".formatted(database, server, problem);
    }
}
