package io.hcp.api.postgresql;

import java.util.List;

/**
 * What an administrator should know about a server. Immutable.
 *
 * @param minorVersion for example 6 for PostgreSQL 17.6
 * @param connections how many clients are connected
 * @param maxConnections how many can be connected
 * @param unmanagedRoles the roles of tenants that the administrator may not change or drop
 * @param closedToMonitoring the databases that belong to no tenant and that role {@code pg_monitor} cannot connect to
 * @param administrator the role that asked
 */
public record PostgresqlHealth(
        int minorVersion,
        int connections,
        int maxConnections,
        List<String> unmanagedRoles,
        List<String> closedToMonitoring,
        String administrator) {
    /** Copies the lists. */
    public PostgresqlHealth {
        unmanagedRoles = List.copyOf(unmanagedRoles);
        closedToMonitoring = List.copyOf(closedToMonitoring);
    }
}
