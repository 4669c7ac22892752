package io.hcp.core.internal.datastore;

import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdIdentity;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.SharedPostgresql;
import io.hcp.api.postgresql.PostgresqlAddress;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.api.postgresql.PostgresqlPassword;
import io.hcp.core.internal.blueprint.DatabaseLogin;
import io.hcp.core.internal.blueprint.StoreAddress;
import io.hcp.pki.Credential;
import io.hcp.pki.DataStoreAuthority;
import io.hcp.pki.ProvidedAuthority;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Builds credentials for shared datastores and connects to them. The credentials come from the secrets that a
 * {@link DataStore} spec refers to.
 *
 * @param clock supplies the start of the validity of issued certificates
 */
public record StoreAccess(Secrets secrets, Connectors connectors, Clock clock) {
    /** The administrator role of a PostgreSQL cluster that this library has provisioned. */
    public static final String ADMINISTRATOR = "hcp";

    private static final int SUFFIX = 8;
    private static final Duration CREDENTIAL_VALIDITY = Duration.ofMinutes(10);

    /** Reads the secrets that a datastore's spec refers to by name. */
    public interface Secrets {
        /**
         * Returns a function that reads an entry of the named secret, for example {@code tls.crt}. If the entry is
         * missing, the function throws an {@link HcpException} with kind {@code IO} that says where the entry was
         * expected.
         */
        UnaryOperator<String> entries(String name);

        /**
         * Reads a CA from the entries {@code tls.crt} and {@code tls.key} of the named secret.
         *
         * @throws HcpException with kind {@code IO} if the secret cannot be read, {@code PKI_DAMAGED} if it holds no
         *     valid CA
         */
        ProvidedAuthority authority(String name);
    }

    /**
     * Returns the connection settings for a tenant's API servers: endpoints, trusted CAs, and the tenant's password if
     * it has one.
     */
    public StoreAddress address(DataStore spec, String tenantId, List<String> endpoints) {
        return new StoreAddress(
                endpoints,
                trustBundle(spec),
                StoreServer.isSql(spec),
                verifiesHostname(spec),
                password(spec, tenantId));
    }

    private String trustBundle(DataStore spec) {
        return spec.managedEtcd().isPresent()
                ? secrets.entries(StoreServer.membersAuthority(spec.name())).apply("tls.crt")
                : serverCa(spec).orElseGet(() -> administrator(spec)).apply("ca.crt");
    }

    private Optional<UnaryOperator<String>> serverCa(DataStore spec) {
        return spec.postgresql().flatMap(SharedPostgresql::serverCa).map(secrets::entries);
    }

    private static boolean verifiesHostname(DataStore spec) {
        return spec.postgresql()
                .filter(SharedPostgresql::skipHostnameVerification)
                .isEmpty();
    }

    /**
     * Derives a tenant's PostgreSQL role name and password from the datastore's signer CA. Replacing that CA changes
     * the role name as well as the password. The old and the new login are therefore both valid while the tenant's pods
     * are rolled out.
     *
     * @return empty if tenants log in with certificates
     */
    public Optional<PostgresqlPassword> password(DataStore spec, String tenantId) {
        if (!StoreServer.hasPasswords(spec)) {
            return Optional.empty();
        }
        DataStoreAuthority signer = authority(spec, tenantId);
        return Optional.of(new PostgresqlPassword(
                tenantId + "_" + signer.derive("role").substring(0, SUFFIX), signer.derive("password")));
    }

    private UnaryOperator<String> administrator(DataStore spec) {
        StoreServer server = StoreServer.of(spec);
        return spec.managedEtcd().isPresent()
                ? temporaryCredential(StoreServer.membersAuthority(spec.name()), EtcdFounding.ROOT)
                : server.administrator()
                        .map(secrets::entries)
                        .orElseGet(() -> temporaryCredential(server.signer(), ADMINISTRATOR));
    }

    /** Issues a short-lived administrator certificate from a CA, so that none has to be stored and renewed. */
    private UnaryOperator<String> temporaryCredential(String signer, String user) {
        Credential credential =
                DataStoreAuthority.lend(secrets.authority(signer), user).issue(CREDENTIAL_VALIDITY, clock);
        Map<String, String> entries = Map.of(
                "ca.crt", secrets.entries(signer).apply("tls.crt"),
                "tls.crt", credential.certificatePem(),
                "tls.key", credential.keyPem());
        return entry -> Objects.requireNonNull(entries.get(entry));
    }

    /** Returns the settings with which the administrator connects to a shared etcd at these endpoints. */
    public EtcdAddress asAdministrator(DataStore spec, List<URI> endpoints) {
        UnaryOperator<String> administrator = administrator(spec);
        return EtcdAddress.of(
                endpoints,
                administrator.apply("ca.crt"),
                new EtcdIdentity(administrator.apply("tls.crt"), administrator.apply("tls.key")));
    }

    /** Like {@link #asAdministrator}, for a tenant with a temporary certificate. */
    public EtcdAddress asTenant(DataStore spec, String tenantId, List<URI> endpoints) {
        Credential credential = authority(spec, tenantId).issue(CREDENTIAL_VALIDITY, clock);
        return EtcdAddress.of(
                endpoints, trustBundle(spec), new EtcdIdentity(credential.certificatePem(), credential.keyPem()));
    }

    /** Reads the administrator's current credentials for a PostgreSQL server. */
    public DatabaseLogin administratorOf(DataStore spec) {
        UnaryOperator<String> secret = administrator(spec);
        String trusted = serverCa(spec).orElse(secret).apply("ca.crt");
        String database = spec.postgresql().flatMap(SharedPostgresql::database).orElse("postgres");
        if (StoreServer.hasPasswords(spec)) {
            PostgresqlPassword password =
                    new PostgresqlPassword(line(secret.apply("username")), line(secret.apply("password")));
            return new DatabaseLogin(server(spec, trusted, "", "").into(database), Optional.of(password));
        }
        return new DatabaseLogin(
                server(spec, trusted, secret.apply("tls.crt"), secret.apply("tls.key"))
                        .into(database),
                Optional.empty());
    }

    /**
     * Strips a leading byte order mark and trailing line breaks from a secret's value. Editors and {@code echo} often
     * add them.
     */
    private static String line(String text) {
        return text.replaceAll("^\\uFEFF|[\\r\\n]+\\z", "");
    }

    /**
     * Returns the address and credentials with which a tenant logs in to its PostgreSQL database. The credentials are a
     * password or a short-lived certificate.
     */
    public DatabaseLogin tenantOf(DataStore spec, String tenantId) {
        Optional<PostgresqlPassword> password = password(spec, tenantId);
        if (password.isPresent()) {
            return new DatabaseLogin(server(spec, trustBundle(spec), "", "").into(tenantId), password);
        }
        Credential credential = authority(spec, tenantId).issue(CREDENTIAL_VALIDITY, clock);
        return new DatabaseLogin(
                server(spec, trustBundle(spec), credential.certificatePem(), credential.keyPem())
                        .into(tenantId),
                password);
    }

    private static PostgresqlAddress server(DataStore spec, String trusted, String certificate, String key) {
        PostgresqlAddress verified =
                new PostgresqlAddress(StoreServer.of(spec).endpoints().get(0), trusted, certificate, key);
        return verifiesHostname(spec)
                ? verified
                : new PostgresqlAddress(verified.server(), "", trusted, certificate, key, verified.database());
    }

    /** Connects to a PostgreSQL server. The caller closes the client. */
    public PostgresqlClient connect(DatabaseLogin login) {
        return connectors.connect(login);
    }

    /**
     * Connects to an etcd. The caller closes the client.
     *
     * @throws HcpException with kind {@code UNSUPPORTED} if no etcd connector is configured
     */
    public EtcdClient connect(EtcdAddress address) {
        return connectors.connect(address);
    }

    /**
     * Returns the CA that signs the datastore's client certificates, restricted to issuing certificates for this
     * tenant.
     */
    public DataStoreAuthority authority(DataStore spec, String tenantId) {
        DataStoreAuthority signer =
                DataStoreAuthority.lend(secrets.authority(StoreServer.of(spec).signer()), tenantId);
        return StoreServer.hasPasswords(spec) ? signer.forPasswordLogin() : signer;
    }
}
