package io.hcp.api.postgresql;

import java.util.List;

/**
 * Who can log in to a tenant's database. Immutable.
 *
 * @param part the state of the database
 * @param logins the roles of the tenant that may log in
 * @param outdated whether an earlier version set the database up, so that the tenant has to be admitted again
 */
public record PostgresqlAccess(PostgresqlClient.Part part, List<String> logins, boolean outdated) {
    /** Copies the list. */
    public PostgresqlAccess {
        logins = List.copyOf(logins);
    }
}
