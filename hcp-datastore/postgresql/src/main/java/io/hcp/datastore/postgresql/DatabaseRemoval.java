package io.hcp.datastore.postgresql;

import static io.hcp.datastore.postgresql.Sql.quoted;
import static io.hcp.datastore.postgresql.Sql.run;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.sql.Connection;
import java.sql.SQLException;

/** Drops a tenant's database while other processes of the server may still use it. */
record DatabaseRemoval(Connection connection, String server, String database) {
    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final String OBJECT_IN_USE = "55006";

    /**
     * Drops the database and terminates its sessions. {@code FORCE} fails if the administrator may not terminate one of
     * the processes, which includes autovacuum workers. The plain statement stops those workers without that permission.
     */
    void drop() throws SQLException {
        try {
            run(connection, "DROP DATABASE " + quoted(database) + " WITH (FORCE)");
        } catch (SQLException e) {
            if (!INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                throw e;
            }
            dropOnceUnused();
        }
    }

    /** PostgreSQL waits up to five seconds for other sessions to end. */
    private void dropOnceUnused() throws SQLException {
        try {
            run(connection, "DROP DATABASE " + quoted(database));
        } catch (SQLException e) {
            if (!OBJECT_IN_USE.equals(e.getSQLState())) {
                throw e;
            }
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "database %s of the PostgreSQL server at %s cannot be dropped: %s"
                            .formatted(database, server, e.getMessage()),
                    "close its sessions, then retry. To terminate them as a superuser, run"
                            + " SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '%s'"
                                    .formatted(database),
                    e);
        }
    }
}
