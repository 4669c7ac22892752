package io.hcp.api.model;

import java.util.Optional;
import org.immutables.value.Value;

/**
 * A PostgreSQL server that tenants share: where it is, and the secrets of the backend by which it is entered, see {@link
 * SharedEtcd}. Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class SharedPostgresql implements WithSharedPostgresql {
    SharedPostgresql() {}

    /**
     * Starts a description. {@code server}, {@code administrator} and {@code signer} are required.
     *
     * @return an empty builder
     */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Where the server is.
     *
     * @return {@code HOST:PORT}, for example {@code db.example.com:5432}; of servers that replace each other the name that leads to
     *     the primary
     */
    public abstract String server();

    /** {@return how the administrator and the tenants log in; unset: by certificate} */
    public abstract Optional<PostgresqlLogin> login();

    /**
     * The secret of a role that may create roles and databases. It is read for each connection, so another process can replace
     * its content at any time.
     *
     * @return the name of a secret with {@code tls.crt} and {@code tls.key}, or with {@code username} and {@code password}; and with
     *     {@code ca.crt}, unless {@link #serverCa} is set
     */
    public abstract String administrator();

    /**
     * The secret of the authority that the credentials of tenants come from. It signs their certificates, and then the server has to
     * trust it; or their passwords are derived from its key. It is used for nothing else.
     *
     * @return the name of a secret with {@code tls.crt} and {@code tls.key}
     */
    public abstract String signer();

    /** {@return the name of a secret with {@code ca.crt}, the authorities of the server; unset: the administrator's secret} */
    public abstract Optional<String> serverCa();

    /** {@return true if the server's certificate need not name its host, as with {@code sslmode=verify-ca}; default false} */
    @Value.Default
    public boolean skipHostnameVerification() {
        return false;
    }

    /** {@return the database that the administrator connects to; unset: {@code postgres}} */
    public abstract Optional<String> database();

    /** Builds a {@link SharedPostgresql}. Not thread-safe. */
    public static final class Builder extends ImmutableSharedPostgresql.Builder {
        Builder() {}
    }
}
