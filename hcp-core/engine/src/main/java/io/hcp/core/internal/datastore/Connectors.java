package io.hcp.core.internal.datastore;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdConnector;
import io.hcp.api.postgresql.PostgresqlAddress;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.api.postgresql.PostgresqlConnector;
import io.hcp.api.spi.TenantLease;
import io.hcp.core.internal.blueprint.DatabaseLogin;
import java.util.Optional;

/**
 * What speaks with datastores, as far as the embedder has given it.
 *
 * @param etcd connects to etcd
 * @param postgresql connects to PostgreSQL
 */
public record Connectors(Optional<EtcdConnector> etcd, Optional<PostgresqlConnector> postgresql) {
    /** Nothing was given. */
    public static final Connectors NONE = new Connectors(Optional.empty(), Optional.empty());

    /**
     * Connects to any etcd.
     *
     * @param address where it is, and who asks
     * @return a client, which the caller closes
     * @throws HcpException with kind {@code UNSUPPORTED} if there is nothing to connect with
     */
    public EtcdClient connect(EtcdAddress address) {
        return etcd.orElseThrow(() -> missing(address.endpoints().get(0), "etcd", "GrpcEtcdConnector"))
                .connect(address);
    }

    /**
     * Connects to a PostgreSQL server.
     *
     * @param login where it is, and who asks
     * @return a client, which the caller closes
     * @throws HcpException with kind {@code UNSUPPORTED} if there is nothing to connect with
     */
    public PostgresqlClient connect(DatabaseLogin login) {
        PostgresqlAddress address = login.address();
        PostgresqlConnector connector =
                postgresql.orElseThrow(() -> missing(address, "postgresql", "JdbcPostgresqlConnector"));
        return login.password()
                .map(password -> connector.connect(address, password))
                .orElseGet(() -> connector.connect(address));
    }

    private static HcpException missing(Object address, String what, String connector) {
        return new HcpException(
                ErrorKind.UNSUPPORTED,
                "the %1$s at %2$s cannot be reached: nothing was given that speaks with %1$s".formatted(what, address),
                "depend on io.hcp:hcp-datastore-%1$s, and call local(o -> o.%1$s(new %2$s())), or KubernetesBackend.using(client).%1$s(new %2$s())"
                        .formatted(what, connector));
    }

    /**
     * Ties clients to a lease.
     *
     * @param lease the right to change a tenant
     * @return connectors whose clients refuse each request once the lease is lost
     */
    public Connectors holding(TenantLease lease) {
        LeasedClients clients = new LeasedClients(lease);
        return new Connectors(
                etcd.map(connector -> address -> clients.guard(EtcdClient.class, connector.connect(address))),
                postgresql.map(clients::guard));
    }
}
