package io.hcp.e2e.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.ControlPlane;
import io.hcp.api.TenantCertificate;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.fabric.FabricCluster;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.time.Time;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.e2e.support.pods.Timeline;
import io.hcp.e2e.support.postgresql.PostgresImage;
import io.hcp.pki.RenewalPolicy;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.postgresql.PostgresServer;
import io.hcp.testbed.under.UnderClusterExtension;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Certificates are valid for an hour and backdated by five minutes, and are renewed after a tenth of their lifetime.
 */
@EndToEnd(
        name = "postgresql-renewal",
        method = "Renews the database client certificates of three replicas three times under load")
class PostgresqlRenewalE2E {
    private static final String NAMESPACE = "tenants";
    private static final String TENANT = "t234bcdfghjkmnpq";
    private static final int REPLICAS = 3;
    private static final int RENEWALS = 3;

    /**
     * A low rate, because three API servers, three kine processes and PostgreSQL share the machine with the under
     * cluster.
     */
    private static final int PER_SECOND = 20;

    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final RenewalPolicy EARLY = new RenewalPolicy(0.1, 0);

    @RegisterExtension
    static final UnderClusterExtension UNDER = UnderClusterExtension.shared(
            o -> o.nodes(REPLICAS).images(List.of(PostgresImage.kine())).syncFrequency(Duration.ofSeconds(10)));

    @Test
    void renewed_underLoad_noRequestFails(TestReporter reporter) throws Exception {
        KubernetesClient client = UNDER.cluster().client();
        Tenants.createNamespace(client, NAMESPACE);
        try (HostedControlPlanes installer =
                HostedControlPlanes.on(KubernetesBackend.using(client).inNamespace(NAMESPACE))) {
            installer.install();
        }
        Connectors connectors = new Connectors(Optional.empty(), Optional.of(new JdbcPostgresqlConnector()));
        ClusterBackend backend = new ClusterBackend(
                new FabricCluster(client, NAMESPACE, connectors), Optional.empty(), Time.system(), new Random(), EARLY);
        try (PostgresServer server = new PostgresServer(UNDER.cluster().hostAddress());
                HostedControlPlanes hcp = HostedControlPlanes.on(backend)) {
            hcp.apply(server.describe(new NamespaceSecrets(client, NAMESPACE)));
            ControlPlane tenant = hcp.apply(tenant()).awaitReady(LIMIT);
            System.out.println("  " + Timeline.now() + " ready, with its objects in PostgreSQL");
            try (Load load = Load.start(TenantAccess.of(tenant), options -> options.newConnections(PER_SECOND))) {
                hcp.maintain();
                for (int renewal = 1; renewal <= RENEWALS; renewal++) {
                    renewal(renewal, tenant, server);
                }
                LoadResult result = load.stop();
                Figure.publish(reporter, "during %d renewals on %d replicas, %s".formatted(RENEWALS, REPLICAS, result));
                assertThat(result.failures()).isEmpty();
                assertThat(load.watchFailures()).isEmpty();
                load.assertNothingLost();
            }
            hcp.delete(tenant().name()).await(LIMIT);
        }
    }

    private static TenantControlPlane tenant() {
        return TenantControlPlane.builder()
                .name("acme")
                .tenantId(TENANT)
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .controlPlane(plane -> plane.replicas(REPLICAS))
                .dataStore(data -> data.name(PostgresServer.NAME))
                .pki(pki -> pki.leafValidity(Duration.ofHours(1)))
                .build();
    }

    /**
     * Waits for the next certificate, and until each replica uses it for new connections. Existing connections stay
     * open.
     */
    private static void renewal(int number, ControlPlane tenant, PostgresServer server) {
        String before = serial(tenant);
        var _ = await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(5))
                .until(() -> serial(tenant), serial -> !serial.equals(before));
        System.out.println("  " + Timeline.now() + " certificate " + number + " is issued");
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(3)).untilAsserted(() -> {
            server.endIdle(TENANT); // forces new connections
            assertThat(server.serials(TENANT)).hasSize(REPLICAS).containsOnly(serial(tenant));
        });
        System.out.println("  " + Timeline.now() + " and is what each replica came with last");
    }

    /** Retries, because the under cluster may be too busy to respond. */
    private static String serial(ControlPlane tenant) {
        return await().atMost(LIMIT)
                .ignoreExceptionsInstanceOf(HcpException.class)
                .until(
                        () -> tenant.certificates().stream()
                                .filter(one -> one.name().equals("apiserver-etcd-client"))
                                .map(TenantCertificate::serial)
                                .findFirst()
                                .orElse(""),
                        serial -> !serial.isEmpty());
    }
}
