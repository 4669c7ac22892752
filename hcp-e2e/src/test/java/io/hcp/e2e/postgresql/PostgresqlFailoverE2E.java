package io.hcp.e2e.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.ExposureType;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.PodFaults;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.TenantPods;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.e2e.support.postgresql.PostgresImage;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.postgresql.PostgresServer;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One server plays both primaries: to kine, a failover is a new session at the same address. */
@EndToEnd(
        name = "postgresql-failover",
        method =
                "With watches open, drops all packets of kine's open connections, as when the primary's machine vanishes; then makes new sessions read-only for a while")
class PostgresqlFailoverE2E {

    private static final String NAMESPACE = "tenants";
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(() -> List.of(PostgresImage.kine()));

    private final KubernetesClient client = UNDER.cluster().client();

    @Test
    void primaryReplaced_watchesAndWrites_resume(TestReporter reporter) throws Exception {
        Tenants.createNamespace(client, NAMESPACE);
        try (PostgresServer server = new PostgresServer(UNDER.cluster().hostAddress());
                HostedControlPlanes hcp = HostedControlPlanes.on(KubernetesBackend.using(client)
                        .inNamespace(NAMESPACE)
                        .postgresql(new JdbcPostgresqlConnector()))) {
            hcp.install();
            hcp.apply(server.describe(new NamespaceSecrets(client, NAMESPACE)));
            ControlPlane tenant = hcp.apply(TenantPods.small("acme", ExposureType.LOAD_BALANCER)
                            .withDataStore(data -> data.name(PostgresServer.NAME)))
                    .awaitReady(LIMIT);
            try (Load load = Load.start(
                    TenantAccess.of(tenant),
                    options ->
                            options.newConnections(2).longLived(2).writeEvery(1).timeout(Duration.ofSeconds(3)))) {
                load.awaitWrites(100);
                assertThat(kineRestarts()).as("restarts of a healthy kine").isZero();
                vanish(load, reporter);
                returnReadOnly(server, tenant.spec().tenantId().orElseThrow(), load, reporter);
            }
        }
    }

    private Pod replica() {
        return client.pods().inNamespace(NAMESPACE).list().getItems().get(0);
    }

    private int kineRestarts() {
        return replica().getStatus().getInitContainerStatuses().get(0).getRestartCount();
    }

    private void vanish(Load load, TestReporter reporter) {
        assertThat(PodFaults.of(replica().getStatus().getPodIP(), "kine")
                        .dropOpenConnections(UNDER.cluster().hostAddress()))
                .isPositive();
        long begun = System.nanoTime();
        load.awaitWrites(5);
        long writes = secondsSince(begun);
        await().atMost(LIMIT).ignoreException(UncheckedIOException.class).until(() -> {
            load.assertNothingLost();
            return true;
        });
        long watches = secondsSince(begun);
        Figure.publish(
                reporter,
                "writes succeeded again after %d s, and all watches had all events after %d s; kine restarted %d times"
                        .formatted(writes, watches, kineRestarts()));
        assertThat(watches).isLessThanOrEqualTo(Bounds.count("postgresql-failover.max-seconds"));
    }

    /** A session keeps the role's setting from its start, so kine would fail each write for as long as it keeps one. */
    private static void returnReadOnly(PostgresServer server, String role, Load load, TestReporter reporter)
            throws SQLException {
        server.run(
                "ALTER ROLE " + role + " SET default_transaction_read_only = on",
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '" + role + "'");
        load.take();
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(10))
                .until(() -> load.take().perSecond() == 0);
        server.run("ALTER ROLE " + role + " RESET default_transaction_read_only");
        long begun = System.nanoTime();
        load.awaitWrites(5);
        long writes = secondsSince(begun);
        Figure.publish(reporter, "writes succeeded " + writes + " s after new sessions were writable again");
        assertThat(writes).isLessThanOrEqualTo(Bounds.count("postgresql-failover.max-seconds"));
        load.stop();
        load.assertNothingLost();
    }

    private static long secondsSince(long begun) {
        return Duration.ofNanos(System.nanoTime() - begun).toSeconds();
    }
}
