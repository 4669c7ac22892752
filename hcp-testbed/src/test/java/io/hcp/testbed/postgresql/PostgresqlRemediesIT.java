package io.hcp.testbed.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hcp.api.Condition;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStore;
import io.hcp.api.postgresql.PostgresqlAddress;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.api.postgresql.PostgresqlClient.Part;
import io.hcp.core.HostedControlPlanes;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.Credential;
import io.hcp.testbed.Prerequisite;
import io.hcp.testbed.local.RealStore;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the remedies of errors about how a real PostgreSQL is set up. */
@Tag("remedy")
class PostgresqlRemediesIT {
    private static final String TENANT = "t234bcdfghjkmnpq";

    private static PostgresServer server;

    @BeforeAll
    static void start() {
        server = new PostgresServer();
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    private static String remedy(ErrorKind kind, ThrowingCallable call) {
        HcpException refused = catchThrowableOfType(HcpException.class, call);
        assertThat(refused).isNotNull();
        assertThat(refused.kind()).as("%s", refused).isEqualTo(kind);
        return refused.remedy();
    }

    /** Runs the SQL that a remedy ends with. */
    private static void runAsTold(String remedy) throws Exception {
        assertThat(remedy).contains(", run ");
        server.run(remedy.substring(remedy.lastIndexOf(", run ") + ", run ".length()));
    }

    @Test
    void look_roleHasExtraPrivilegesOrItsCommentsAreLost_worksOnceTheSqlWasRun() throws Exception {
        try (PostgresqlClient client = server.administrator()) {
            client.admit(TENANT);
            server.run("ALTER ROLE " + TENANT + " CREATEDB");
            runAsTold(remedy(ErrorKind.BLOCKED, () -> client.look(TENANT)));
            assertThat(client.look(TENANT)).isEqualTo(new Part(true, false));

            server.run("COMMENT ON ROLE " + TENANT + " IS NULL", "COMMENT ON DATABASE " + TENANT + " IS NULL");
            runAsTold(remedy(ErrorKind.BLOCKED, () -> client.look(TENANT)));
            assertThat(client.look(TENANT)).isEqualTo(new Part(true, false));
            client.remove(TENANT);
        }
    }

    @Test
    void connect_roleMissingOrWithoutCreateRole_worksOnceItIsSetUp() throws Exception {
        PostgresqlAddress address = server.as("another_administrator");

        assertThat(remedy(ErrorKind.BLOCKED, () -> new JdbcPostgresqlConnector().connect(address)))
                .startsWith("create the role if it is missing");
        server.run(
                "CREATE ROLE another_administrator LOGIN",
                "GRANT CONNECT ON DATABASE postgres TO another_administrator");

        try (PostgresqlClient client = new JdbcPostgresqlConnector().connect(address)) {
            assertThat(remedy(ErrorKind.BLOCKED, () -> client.admit(TENANT)))
                    .isEqualTo("use a role with CREATEROLE and CREATEDB as administrator");
            server.run("ALTER ROLE another_administrator CREATEROLE CREATEDB");
            client.admit(TENANT);
            client.remove(TENANT);
        }
    }

    @Test
    void remove_superuserIsConnectedToTheDatabase_worksOnceThatSessionIsTerminated() throws Exception {
        try (PostgresqlClient client = server.administrator()) {
            client.admit(TENANT);
            try (var _ = server.process().connect(TENANT)) {
                runAsTold(remedy(ErrorKind.BLOCKED, () -> client.remove(TENANT)));
                client.remove(TENANT);
            }
            assertThat(server.ask("SELECT datname FROM pg_database")).doesNotContain(TENANT);
        }
    }

    @Test
    void remove_databaseHasASubscription_worksOnceItIsDropped() throws Exception {
        try (PostgresqlClient client = server.administrator()) {
            client.admit(TENANT);
            runInTenantDatabase(
                    "CREATE SUBSCRIPTION copy CONNECTION '' PUBLICATION source WITH (connect = false, slot_name = NONE)");

            assertThat(remedy(ErrorKind.BLOCKED, () -> client.remove(TENANT))).contains("subscriptions");
            runInTenantDatabase("DROP SUBSCRIPTION copy");

            client.remove(TENANT);
            assertThat(server.ask("SELECT datname FROM pg_database")).doesNotContain(TENANT);
        }
    }

    private static void runInTenantDatabase(String sql) throws SQLException {
        try (Connection database = server.process().connect(TENANT);
                Statement statement = database.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void admit_dropOfTheDatabaseWasInterrupted_worksOnceItIsDropped() throws Exception {
        try (PostgresqlClient client = server.administrator()) {
            client.admit(TENANT);
            server.interruptDrop(TENANT);

            runAsTold(remedy(ErrorKind.BLOCKED, () -> client.admit(TENANT)));

            client.admit(TENANT);
            assertThat(client.look(TENANT)).isEqualTo(new Part(true, false));
            client.remove(TENANT);
        }
    }

    @Test
    void connect_caCertificatesUnreadable_worksWithValidOnes() {
        PostgresqlAddress good = server.as("hcp_administrator");
        PostgresqlAddress bad = new PostgresqlAddress(good.server(), "no PEM", good.certificate(), good.key());
        ThrowingCallable connect = () -> new JdbcPostgresqlConnector().connect(bad);

        assertThat(remedy(ErrorKind.PKI_DAMAGED, connect)).isEqualTo("correct ca.crt in that Secret");
        assertThat(catchThrowableOfType(HcpException.class, connect))
                .hasMessageContaining("if serverCa is not set, of the administrator's Secret");

        new JdbcPostgresqlConnector().connect(good).close();
    }

    @Test
    void apply_serverOpenToTenantsAndAdministratorTooWeak_worksOnceItIsSetUp(@TempDir Path data) throws Exception {
        DataStore store = server.describe((secret, entry, text) -> RealStore.write(data, secret, entry, text));
        server.run("GRANT CONNECT ON DATABASE template1 TO PUBLIC", "ALTER ROLE hcp_administrator NOCREATEDB");
        try (HostedControlPlanes hcp = local(data)) {
            assertThat(remedy(ErrorKind.BLOCKED, () -> hcp.apply(store)))
                    .contains("give that role CREATEROLE and CREATEDB");
            server.run("ALTER ROLE hcp_administrator CREATEDB");
            SharedDataStore applied = hcp.apply(store);
            assertThat(applied.status().usedBy()).isEmpty();
            assertThat(condition(applied, "Isolated").message())
                    .contains("[template1]", "run REVOKE CONNECT ON DATABASE ... FROM PUBLIC for each of them");

            server.run("REVOKE CONNECT ON DATABASE template1 FROM PUBLIC");

            assertThat(condition(applied, "Isolated").status()).isEqualTo(Condition.Status.TRUE);
        }
    }

    private static Condition condition(SharedDataStore store, String type) {
        return store.conditions().stream()
                .filter(one -> one.type().equals(type))
                .findFirst()
                .orElseThrow();
    }

    private static HostedControlPlanes local(Path data) {
        return HostedControlPlanes.local(o -> o.dataDirectory(data).postgresql(new JdbcPostgresqlConnector()));
    }

    @Test
    void apply_serverDoesNotTrustTheSigner_worksWithOneThatItTrusts(@TempDir Path data) {
        PostgresServer.Secrets secrets = (secret, entry, text) -> RealStore.write(data, secret, entry, text);
        DataStore store = server.describe(secrets);
        Credential unknown = CertificateAuthority.create("unknown", Duration.ofDays(1), Clock.systemUTC())
                .credential();
        secrets.write("postgresql-tenants", "tls.crt", unknown.certificatePem());
        secrets.write("postgresql-tenants", "tls.key", unknown.keyPem());
        try (HostedControlPlanes hcp = local(data)) {
            assertThat(remedy(ErrorKind.BLOCKED, () -> hcp.apply(store))).contains("ssl_ca_file");
            assertThat(hcp.dataStores()).isEmpty();

            assertThat(hcp.apply(server.describe(secrets)).status().ready().status())
                    .isEqualTo(Condition.Status.TRUE);
        }
    }

    /** An upgrade from PostgreSQL 15 leaves the roles of the first version like this. */
    @Test
    void remove_administratorLacksTheAdminOption_worksOnceItIsGranted(@TempDir Path data) throws Exception {
        Prerequisite.needs(server.version() >= 16, "before PostgreSQL 16, CREATEROLE needs no admin option");
        try (HostedControlPlanes hcp = local(data);
                PostgresqlClient client = server.administrator()) {
            SharedDataStore store =
                    hcp.apply(server.describe((secret, entry, text) -> RealStore.write(data, secret, entry, text)));
            client.admit(TENANT);
            server.run(
                    "REVOKE " + TENANT + " FROM hcp_administrator CASCADE",
                    "GRANT " + TENANT + " TO hcp_administrator");
            client.admit(TENANT);

            assertThat(remedy(ErrorKind.BLOCKED, () -> client.remove(TENANT))).contains("RolesManaged");
            String message = condition(store, "RolesManaged").message();
            server.run(message.substring(message.indexOf("GRANT ")));

            client.remove(TENANT);
            assertThat(condition(store, "RolesManaged").status()).isEqualTo(Condition.Status.TRUE);
        }
    }
}
