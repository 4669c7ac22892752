package io.hcp.api.postgresql;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;

/** Opens connections to PostgreSQL. Implementations are thread-safe. */
@FunctionalInterface
public interface PostgresqlConnector {
    /**
     * Connects to a server.
     *
     * @param address where it is, and who asks
     * @return a client, which the caller closes
     * @throws io.hcp.api.error.HcpException with kind {@code IO} if it cannot be reached, {@code BLOCKED} if it does not accept the
     *     certificate, {@code PKI_DAMAGED} if a certificate or key cannot be read
     */
    PostgresqlClient connect(PostgresqlAddress address);

    /**
     * Connects to a server with a password.
     *
     * @param address where it is; certificate and key are not used
     * @param password who asks
     * @return a client, which the caller closes
     * @throws HcpException with kind {@code IO} if it cannot be reached or does not accept the password, which may be being
     *     replaced; {@code UNSUPPORTED} if this connector knows no passwords
     */
    default PostgresqlClient connect(PostgresqlAddress address, PostgresqlPassword password) {
        throw new HcpException(
                ErrorKind.UNSUPPORTED,
                getClass().getName() + " cannot log in with a password",
                "use JdbcPostgresqlConnector");
    }
}
