package io.hcp.core.internal.blueprint;

import io.hcp.api.postgresql.PostgresqlPassword;
import java.util.List;
import java.util.Optional;

/**
 * Where a datastore is that tenants share.
 *
 * @param endpoints the client URLs of the members of an etcd; the host and port of a PostgreSQL server
 * @param trustBundle the authorities that its members' certificates end in, as PEM
 * @param sql whether it is PostgreSQL
 * @param verifiesHostname whether the server's certificate has to name its host
 * @param password the tenant's role and password, if it does not log in by certificate
 */
public record StoreAddress(
        List<String> endpoints,
        String trustBundle,
        boolean sql,
        boolean verifiesHostname,
        Optional<PostgresqlPassword> password) {
    /** Copies the list, keeping nothing of the caller's. */
    public StoreAddress {
        endpoints = List.copyOf(endpoints);
    }

    /** Names a datastore that is entered by certificates. */
    public StoreAddress(List<String> endpoints, String trustBundle, boolean sql) {
        this(endpoints, trustBundle, sql, true, Optional.empty());
    }
}
