package io.hcp.testbed.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.postgresql.PostgresqlAddress;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.testbed.local.LocalTestbed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A real PostgreSQL server that authenticates roles by client certificate, and after {@link #describePasswords} also by
 * password. Its administrator is not a superuser.
 */
public final class PostgresServer implements AutoCloseable {
    /** The name of the DataStore. */
    public static final String NAME = "databases";

    public static final String ADMINISTRATOR = "hcp_administrator";
    private static final Duration LIFE = Duration.ofHours(2);

    private final CertificateAuthority authority =
            CertificateAuthority.create("postgresql", Duration.ofDays(1), Clock.systemUTC());
    private final String host;
    private final Path directory;
    private final PostgresProcess server;

    /** Starts the server on the loopback address. */
    public PostgresServer() {
        this("127.0.0.1");
    }

    /**
     * Starts the server.
     *
     * @param host the address of this machine that clients connect to
     */
    public PostgresServer(String host) {
        this(host, PostgresPrograms.provide());
    }

    /** Starts one major version. */
    public PostgresServer(String host, int major) {
        this(host, PostgresPrograms.provide(major));
    }

    private PostgresServer(String host, Path programs) {
        this.host = host;
        try {
            directory = Files.createTempDirectory("hcp-postgresql-");
            Path data = directory.resolve("data");
            server = new PostgresProcess(programs, data, "localhost," + host);
            askForCertificates(data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void askForCertificates(Path data) throws IOException, SQLException {
        Credential shown = authority.issue(
                CertificateTemplate.server("postgresql", LIFE).withIpAddresses(host), Clock.systemUTC());
        Files.writeString(data.resolve("authority.crt"), authority.credential().certificatePem());
        Files.writeString(data.resolve("server.crt"), shown.certificatePem());
        Path key = Files.writeString(data.resolve("server.key"), shown.keyPem());
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        run(
                "CREATE ROLE " + ADMINISTRATOR + " LOGIN CREATEROLE CREATEDB",
                "REVOKE CONNECT ON DATABASE postgres, template1 FROM PUBLIC",
                "GRANT CONNECT ON DATABASE postgres TO " + ADMINISTRATOR,
                "ALTER SYSTEM SET ssl_ca_file = 'authority.crt'",
                "ALTER SYSTEM SET ssl = on");
        authenticate("hostssl all all all cert");
    }

    /** Replaces the lines of pg_hba.conf for everybody but the superuser, and waits until they apply. */
    void authenticate(String... lines) throws IOException, SQLException {
        String loaded = ask("SELECT pg_conf_load_time()").get(0);
        Files.writeString(
                directory.resolve("data/pg_hba.conf"),
                "host all,replication postgres all trust\n" + String.join("\n", lines) + "\n");
        run("SELECT pg_reload_conf()");
        await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(1))
                .until(() -> !ask("SELECT pg_conf_load_time()").contains(loaded));
    }

    /** Returns the first column of a query by the superuser. */
    List<String> ask(String sql) throws SQLException {
        try (Connection connection = server.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> all = new ArrayList<>();
            while (rows.next()) {
                all.add(rows.getString(1));
            }
            return all;
        }
    }

    public PostgresProcess process() {
        return server;
    }

    String trustBundle() {
        return authority.credential().certificatePem();
    }

    /** Enables password login, writes the secrets for it, and returns the matching DataStore spec. */
    public DataStore describePasswords(Secrets secrets) throws IOException, SQLException {
        run(
                "CREATE ROLE " + PasswordSecrets.ADMINISTRATOR + " LOGIN IN ROLE " + ADMINISTRATOR,
                "ALTER ROLE " + PasswordSecrets.ADMINISTRATOR + " SET role = " + ADMINISTRATOR);
        authenticate(PasswordSecrets.LOGINS.toArray(String[]::new));
        secrets.write(PasswordSecrets.SERVER_CA, "ca.crt", trustBundle());
        rotate(secrets);
        return PasswordSecrets.describe(address());
    }

    /** Replaces the administrator's password and the signer. */
    public void rotate(Secrets secrets) throws SQLException {
        run("ALTER ROLE " + PasswordSecrets.ADMINISTRATOR + " PASSWORD '" + new PasswordSecrets(secrets).rotate()
                + "'");
    }

    /** Runs SQL as the superuser. */
    public void run(String... statements) throws SQLException {
        try (Connection connection = server.connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /**
     * Kills a backend process, as the kernel might. The server then recovers: all connections end, and uncommitted work
     * is lost.
     */
    public void crash() throws SQLException {
        try (Connection connection = server.connect()) {
            backend(connection).destroyForcibly();
        }
    }

    /** Marks a database as invalid, as {@code DROP DATABASE} does before it waits for a checkpoint. */
    void interruptDrop(String database) throws SQLException {
        run("UPDATE pg_database SET datconnlimit = -2 WHERE datname = '" + database + "'");
    }

    /** The server's process that serves a connection. */
    private static ProcessHandle backend(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_backend_pid()")) {
            assertThat(row.next()).isTrue();
            return ProcessHandle.of(row.getLong(1)).orElseThrow();
        }
    }

    /**
     * Suspends the server to simulate a network partition: connections stay open, but get no response.
     *
     * @return an action that resumes the server
     */
    public Runnable freeze() throws SQLException {
        try (Connection connection = server.connect()) {
            ProcessHandle all = backend(connection).parent().orElseThrow();
            List<String> processes = Stream.concat(Stream.of(all), all.descendants())
                    .map(process -> Long.toString(process.pid()))
                    .toList();
            PostgresProcess.signal("STOP", processes);
            return () -> PostgresProcess.signal("CONT", processes);
        }
    }

    /** The serial numbers of the certificates with which a tenant's clients have connected last, one for each address. */
    public List<String> serials(String tenantId) throws SQLException {
        return ofTenant(
                tenantId,
                "SELECT DISTINCT ON (client_addr) client_serial FROM pg_stat_ssl JOIN pg_stat_activity USING (pid)"
                        + " WHERE usename = ? ORDER BY client_addr, backend_start DESC",
                row -> row.getBigDecimal(1).toBigInteger().toString(16));
    }

    /** Stores an object for a tenant, as its API server would when it starts. */
    public void store(String tenantId) {
        try (Connection connection = server.connect(tenantId);
                Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO kine.kine (name, value) VALUES ('/registry/namespaces/default', '')");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Terminates a tenant's idle connections, as a server restart would. */
    public void endIdle(String tenantId) throws SQLException {
        var _ = ofTenant(
                tenantId,
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = ? AND state = 'idle' AND state_change < now() - interval '2 seconds'",
                row -> row.getBoolean(1));
    }

    private interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    private <T> List<T> ofTenant(String tenantId, String sql, Row<T> read) throws SQLException {
        try (Connection connection = server.connect();
                PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, tenantId);
            List<T> all = new ArrayList<>();
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    all.add(read.read(rows));
                }
            }
            return all;
        }
    }

    /** Returns the major version that the server reports. */
    public int version() throws SQLException {
        try (Connection connection = server.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SHOW server_version_num")) {
            assertThat(row.next()).isTrue();
            return row.getInt(1) / 10_000;
        }
    }

    String address() {
        return host + ":" + server.port();
    }

    PostgresqlAddress as(String role) {
        Credential client = authority.issue(CertificateTemplate.client(role, LIFE), Clock.systemUTC());
        return new PostgresqlAddress(
                address(), authority.credential().certificatePem(), client.certificatePem(), client.keyPem());
    }

    /** Connects as a role, without the library's help. */
    public Connection open(String role, String database) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + address() + "/" + database, RoleTls.login(role, address(), authority));
    }

    Connection openPlain(String role) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + address() + "/" + role + "?sslmode=disable", role, "");
    }

    public PostgresqlClient administrator() {
        return new JdbcPostgresqlConnector().connect(as(ADMINISTRATOR));
    }

    /** Returns the spec of a tenant that stores its data in the DataStore {@link #NAME}. */
    public static TenantControlPlane tenant(String name) {
        return LocalTestbed.describe(name).withDataStore(store -> store.name(NAME));
    }

    /** Writes secrets where a backend reads them. */
    public interface Secrets {
        void write(String secret, String entry, String text);
    }

    /** Writes the secrets for certificate login, and returns the matching DataStore spec. */
    public DataStore describe(Secrets secrets) {
        PostgresqlAddress administrator = as(ADMINISTRATOR);
        secrets.write("postgresql-administrator", "ca.crt", administrator.trustBundle());
        secrets.write("postgresql-administrator", "tls.crt", administrator.certificate());
        secrets.write("postgresql-administrator", "tls.key", administrator.key());
        secrets.write("postgresql-tenants", "tls.crt", authority.credential().certificatePem());
        secrets.write("postgresql-tenants", "tls.key", authority.credential().keyPem());
        return DataStore.builder()
                .name(NAME)
                .postgresql(p -> p.server(address())
                        .administrator("postgresql-administrator")
                        .signer("postgresql-tenants"))
                .build();
    }

    @Override
    public void close() {
        try {
            server.close();
            try (Stream<Path> tree = Files.walk(directory)) {
                for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(path);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
