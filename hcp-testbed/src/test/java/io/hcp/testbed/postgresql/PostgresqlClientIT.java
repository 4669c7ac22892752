package io.hcp.testbed.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.api.postgresql.PostgresqlClient.Part;
import io.hcp.api.postgresql.PostgresqlClient.Server;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the client's tenant operations with an administrator that is not a superuser. */
class PostgresqlClientIT {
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

    @Test
    void server_asPrepared_isFitForTenants() throws Exception {
        try (PostgresqlClient client = server.administrator()) {
            assertThat(client.server()).isEqualTo(new Server(server.version(), true, List.of()));
        }
    }

    @Test
    void part_fromAdmissionToRemoval_isReportedAndBothCanBeRepeated() throws Exception {
        try (PostgresqlClient client = server.administrator()) {
            assertThat(client.look(TENANT)).isEqualTo(new Part(false, false));
            client.admit(TENANT);
            client.admit(TENANT);
            assertThat(client.look(TENANT)).isEqualTo(new Part(true, false));
            assertThat(client.sizes()).containsOnlyKeys(TENANT);

            client.exclude(TENANT);
            assertThat(client.look(TENANT).admitted()).isFalse();
            client.admit(TENANT);
            assertThat(client.look(TENANT).admitted()).isTrue();

            client.remove(TENANT);
            client.remove(TENANT);
            assertThat(client.look(TENANT)).isEqualTo(new Part(false, false));
            assertThat(client.sizes()).isEmpty();
        }
    }

    /** The administrator may not terminate an autovacuum worker, which a tenant's writes start at any time. */
    @Test
    void remove_autovacuumWorksInTheDatabase_dropsIt() throws Exception {
        try (PostgresqlClient client = server.administrator()) {
            client.admit(TENANT);
            startEndlessAutovacuum();

            client.remove(TENANT);

            assertThat(server.ask("SELECT datname FROM pg_database")).doesNotContain(TENANT);
            assertThat(server.ask("SELECT rolname FROM pg_roles")).doesNotContain(TENANT);
        }
    }

    /** A deletion reads the tenant's state and its owner before it repeats the removal. */
    @Test
    void remove_earlierDropWasInterrupted_canBeRepeated() throws Exception {
        try (PostgresqlClient client = server.administrator()) {
            client.admit(TENANT);
            client.noteOwner(TENANT, "acme");
            server.interruptDrop(TENANT);

            assertThat(client.look(TENANT)).isEqualTo(new Part(false, false));
            assertThat(client.owner(TENANT)).isEmpty();
            client.remove(TENANT);

            assertThat(server.ask("SELECT datname FROM pg_database")).doesNotContain(TENANT);
        }
    }

    /** Fills a table on which autovacuum pauses after each page, and waits until a worker processes it. */
    private static void startEndlessAutovacuum() throws SQLException {
        try (Connection database = server.process().connect(TENANT);
                Statement statement = database.createStatement()) {
            statement.execute("""
                    CREATE TABLE slow WITH (fillfactor = 10, autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1)
                    AS SELECT generate_series(1, 100000)""");
        }
        server.run("ALTER SYSTEM SET autovacuum_naptime = 1", "SELECT pg_reload_conf()");
        await().atMost(Duration.ofMinutes(5))
                .until(() -> server.ask("SELECT datname FROM pg_stat_activity"
                                + " WHERE backend_type = 'autovacuum worker' AND query LIKE '%public.slow%'")
                        .contains(TENANT));
        server.run("ALTER SYSTEM RESET autovacuum_naptime", "SELECT pg_reload_conf()");
    }

    @Test
    void noteOwner_part_isKeptUntilTheRemovalAndCannotBeChangedByTheTenant() {
        try (PostgresqlClient client = server.administrator()) {
            client.noteOwner(TENANT, "nobody");
            assertThat(client.owner(TENANT)).isEmpty();
            client.admit(TENANT);
            assertThat(client.owner(TENANT)).isEmpty();
            client.noteOwner(TENANT, "it's another");
            client.noteOwner(TENANT, "it's acme");
            client.exclude(TENANT);
            client.admit(TENANT);
            assertThat(client.owner(TENANT)).contains("it's acme");
            assertThat(client.look(TENANT)).isEqualTo(new Part(true, false));
        }
        try (PostgresqlClient tenant =
                new JdbcPostgresqlConnector().connect(server.as(TENANT).into(TENANT))) {
            assertThat(catchThrowableOfType(HcpException.class, () -> tenant.noteOwner(TENANT, "somebody else")))
                    .hasMessageContaining("permission denied");
        }
        try (PostgresqlClient client = server.administrator()) {
            assertThat(client.owner(TENANT)).contains("it's acme");
            client.remove(TENANT);
            assertThat(client.owner(TENANT)).isEmpty();
        }
    }

    @Test
    void keys_history_isReadAndWrittenAsInAnEtcd() {
        KeyRange pods = KeyRange.below("/registry/pods/");
        try (PostgresqlClient client = server.administrator()) {
            client.admit(TENANT);
        }
        try (PostgresqlClient client =
                new JdbcPostgresqlConnector().connect(server.as(TENANT).into(TENANT))) {
            EtcdKeys keys = client.keys();
            KeyValue a = entry("/registry/pods/a", "1");
            KeyValue b = entry("/registry/pods/b", "2");
            long first = keys.put(List.of(a, b, entry("/registry/podsets/c", "3")));
            var _ = keys.put(List.of(entry("/registry/pods/a", "changed")));
            assertThat(keys.delete(KeyRange.only(b.key()))).isEqualTo(1);
            assertThat(keys.delete(KeyRange.only(b.key()))).isZero();

            KeyPage old = keys.read(pods, first, 1);
            assertThat(old).isEqualTo(new KeyPage(first, List.of(a), true));
            assertThat(keys.read(pods.after(a.key()), first, 9)).isEqualTo(new KeyPage(first, List.of(b), false));
            assertThat(keys.read(pods, EtcdKeys.LATEST, 9).entries())
                    .containsExactly(entry("/registry/pods/a", "changed"));
            assertThat(keys.names(pods, 9)).containsExactly(a.key());
            assertThat(keys.count(KeyRange.below("/registry/"))).isEqualTo(2);

            long latest = keys.read(pods, EtcdKeys.LATEST, 1).revision();
            keys.compact(latest);
            keys.compact(latest);
            assertThat(catchThrowableOfType(HcpException.class, () -> keys.read(pods, first, 1))
                            .kind())
                    .isEqualTo(ErrorKind.CONFLICT);
            assertThat(keys.names(pods, 9)).containsExactly(a.key());

            client.raise(1_000_000);
            client.raise(2_000);
            assertThat(keys.put(List.of(b))).isEqualTo(1_000_001);
            assertThat(keys.read(pods, EtcdKeys.LATEST, 9).entries()).hasSize(2).contains(b);
        }
        try (PostgresqlClient client = server.administrator()) {
            assertThat(client.look(TENANT)).isEqualTo(new Part(true, true));
            client.remove(TENANT);
        }
    }

    @Test
    void compact_latestChangeIsADeletion_keepsTheRevision() {
        KeyRange pods = KeyRange.below("/registry/pods/");
        try (PostgresqlClient administrator = server.administrator()) {
            administrator.admit(TENANT);
            try (PostgresqlClient client =
                    new JdbcPostgresqlConnector().connect(server.as(TENANT).into(TENANT))) {
                EtcdKeys keys = client.keys();
                keys.compact(0); // as kine does at startup
                long written = keys.put(List.of(entry("/registry/pods/a", "1")));
                assertThat(keys.delete(pods)).isEqualTo(1);

                keys.compact(written + 1);

                assertThat(keys.read(pods, EtcdKeys.LATEST, 1)).isEqualTo(new KeyPage(written + 1, List.of(), false));
                assertThat(keys.put(List.of(entry("/registry/pods/a", "2")))).isEqualTo(written + 2);
            }
            administrator.remove(TENANT);
        }
    }

    private static KeyValue entry(String key, String value) {
        return new KeyValue(Octets.utf8(key), Octets.utf8(value), 0);
    }

    @Test
    void look_roleHasExtraPrivileges_isRefused() throws Exception {
        server.run("CREATE ROLE operator LOGIN CREATEDB");
        try (PostgresqlClient client = server.administrator()) {
            HcpException reported = catchThrowableOfType(HcpException.class, () -> client.look("operator"));
            assertThat(reported.kind()).isEqualTo(ErrorKind.BLOCKED);
            assertThat(reported).hasMessageContaining("has more privileges than a tenant may have");
        }
    }

    @Test
    void admit_roleOrDatabaseNotOfATenant_isLeftAlone() throws Exception {
        server.run(
                "CREATE ROLE analytics", "CREATE DATABASE keycloak", "REVOKE CONNECT ON DATABASE keycloak FROM PUBLIC");
        try (PostgresqlClient client = server.administrator()) {
            for (String name : List.of("analytics", "keycloak")) {
                for (Consumer<String> call : List.<Consumer<String>>of(client::look, client::admit, client::remove)) {
                    assertThat(catchThrowableOfType(HcpException.class, () -> call.accept(name)))
                            .hasMessageContaining(name + " exists but is not marked as belonging to a tenant");
                }
            }
        }
    }

    /** A process that is killed right after it creates the database leaves one that accepts no connections. */
    @Test
    void admit_databaseWasJustMade_isFinished() throws Exception {
        try (PostgresqlClient client = server.administrator()) {
            client.admit(TENANT);
            server.run(
                    "ALTER DATABASE " + TENANT + " ALLOW_CONNECTIONS false",
                    "COMMENT ON DATABASE " + TENANT + " IS NULL");
            assertThat(client.look(TENANT)).isEqualTo(new Part(false, false));
            assertThat(client.server().open()).isEmpty();
            client.admit(TENANT);
            assertThat(client.look(TENANT)).isEqualTo(new Part(true, false));
            client.remove(TENANT);
        }
    }

    @Test
    void connect_roleMissing_remedyNamesWhatToConfigure() {
        HcpException reported = catchThrowableOfType(
                HcpException.class, () -> new JdbcPostgresqlConnector().connect(server.as("nobody")));
        assertThat(reported.kind()).isEqualTo(ErrorKind.BLOCKED);
        assertThat(reported.remedy()).contains("pg_hba.conf");
    }
}
