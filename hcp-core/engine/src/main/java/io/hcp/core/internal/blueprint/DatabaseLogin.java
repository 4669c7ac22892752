package io.hcp.core.internal.blueprint;

import io.hcp.api.postgresql.PostgresqlAddress;
import io.hcp.api.postgresql.PostgresqlPassword;
import java.util.Optional;

/**
 * Where a PostgreSQL server is, and who logs in there. Its text form shows no secret.
 *
 * @param address the server and the database; with a certificate unless there is a password
 * @param password the role and its password, where roles log in by passwords
 */
public record DatabaseLogin(PostgresqlAddress address, Optional<PostgresqlPassword> password) {
    /**
     * Names another route to the same server.
     *
     * @param server its host and port
     * @return the same login there
     */
    public DatabaseLogin through(String server) {
        return new DatabaseLogin(address.through(server), password);
    }
}
