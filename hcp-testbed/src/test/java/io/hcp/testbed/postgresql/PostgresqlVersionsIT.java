package io.hcp.testbed.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.ControlPlane;
import io.hcp.api.model.Component;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotKey;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.testbed.local.RealStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On PostgreSQL 16 and 17, a local tenant logs in with a certificate, a password and a rotated password. */
class PostgresqlVersionsIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @ParameterizedTest
    @ValueSource(ints = {16, 17})
    void tenant_eachLogin_keepsItsObjects(int major, @TempDir Path data) throws Exception {
        PostgresServer.Secrets secrets = (secret, entry, text) -> RealStore.write(data, secret, entry, text);
        try (PostgresServer server = new PostgresServer("127.0.0.1", major);
                HostedControlPlanes hcp = HostedControlPlanes.local(
                        o -> o.dataDirectory(data).postgresql(new JdbcPostgresqlConnector()))) {
            hcp.apply(server.describe(secrets));
            try {
                ControlPlane acme = hcp.apply(PostgresServer.tenant("acme")).awaitReady(LIMIT);
                String id = acme.spec().tenantId().orElseThrow();
                String logins = "SELECT rolname FROM pg_roles WHERE rolcanlogin AND rolname LIKE '" + id + "%'";
                assertThat(write(acme, "certificate")).contains("certificate");

                Path certificate = data.resolve("tenants/acme/pki/apiserver-etcd-client.crt");
                String trusted = Files.readString(certificate);
                hcp.apply(server.describePasswords(secrets));
                hcp.reconcile("acme").await(LIMIT);
                assertThat(certificate)
                        .as("the old kine reads it until it stops")
                        .hasContent(trusted);
                List<String> first = server.ask(logins);
                assertThat(first).singleElement().asString().startsWith(id + "_");
                assertThat(write(acme, "password")).contains("certificate");

                server.rotate(secrets);
                String plan = hcp.plan("acme").toString();
                assertThat(acme.snapshot(
                                        OutputStream.nullOutputStream(),
                                        SnapshotKey.generate().recipient())
                                .keys())
                        .isPositive();
                hcp.reconcile("acme").await(LIMIT);
                assertThat(server.ask(logins)).hasSize(1).doesNotContainAnyElementsOf(first);
                assertThat(write(acme, "rotated")).contains("certificate", "password");
                assertHidden(
                        data.resolve("tenants/acme"),
                        acme,
                        plan + server.process().log());
            } finally {
                hcp.list().forEach(tenant -> hcp.delete(tenant.spec().name()).await(LIMIT));
            }
            assertThat(server.ask("SELECT rolname FROM pg_roles WHERE rolname !~ '^(pg_|hcp_|postgres$)'"))
                    .isEmpty();
        }
    }

    private static Set<String> write(ControlPlane tenant, String name) {
        try (TenantConfigMaps maps = TenantConfigMaps.of(tenant)) {
            maps.create(name);
            return maps.names();
        }
    }

    private static void assertHidden(Path directory, ControlPlane tenant, String shown) throws IOException {
        Map<Path, String> files = new HashMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        Path login = files.keySet().stream()
                .filter(file -> file.endsWith("datastore-login.conf"))
                .findFirst()
                .orElseThrow();
        String password =
                Files.readString(login).replaceAll("(?s).*password=", "").strip();
        Path kine = Path.of(
                "/proc",
                Long.toString(
                        Objects.requireNonNull(tenant.status().components().get(Component.KINE))
                                .pid()
                                .orElseThrow()));

        assertThat(password).hasSize(64);
        assertThat(Files.getPosixFilePermissions(login)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(files.entrySet())
                .filteredOn(file -> file.getValue().contains(password))
                .extracting(Map.Entry::getKey)
                .containsExactly(login);
        assertThat(shown + Files.readString(kine.resolve("cmdline")) + Files.readString(kine.resolve("environ")))
                .doesNotContain(password);
    }
}
