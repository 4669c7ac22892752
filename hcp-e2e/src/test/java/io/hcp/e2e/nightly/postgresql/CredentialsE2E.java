package io.hcp.e2e.nightly.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.ControlPlane;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.PostgresqlLogin;
import io.hcp.api.model.SharedPostgresql;
import io.hcp.api.plan.Plan;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.e2e.support.postgresql.DatabaseOperator;
import io.hcp.e2e.support.postgresql.PostgresImage;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.postgresql.PasswordSecrets;
import io.hcp.testbed.postgresql.PostgresServer;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EndToEnd(
        name = "postgresql-credentials",
        method = "Under load, moves a tenant from certificates to passwords, rotates them and fails the database over")
@TestMethodOrder(MethodOrderer.MethodName.class)
class CredentialsE2E {
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final int SOME_WRITES = 30;

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(() -> PostgresImage.all());

    private static KubernetesClient under() {
        return UNDER.cluster().client();
    }

    /** An action on the database server. */
    private interface Action {
        void run() throws Exception;
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 18})
    void onASelfManagedServer(int major, TestReporter reporter) throws Exception {
        NamespaceSecrets secrets = namespace("own-" + major);
        try (PostgresServer server = new PostgresServer(UNDER.cluster().hostAddress(), major)) {
            DataStore certificates = server.describe(secrets);
            DataStore passwords = server.describePasswords(secrets);
            server.process().copy();
            server.process().startStandby();
            server.run("ALTER SYSTEM SET synchronous_standby_names = '*'", "SELECT pg_reload_conf()");
            String figure = underLoad(
                    secrets.namespace(),
                    certificates,
                    passwords,
                    () -> server.rotate(secrets),
                    server.process()::failOver);
            Figure.publish(reporter, "standalone PostgreSQL " + server.version() + ": " + figure);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 18})
    void onCloudNativePg(int major, TestReporter reporter) throws Exception {
        DatabaseOperator.install(under());
        String namespace = "operated-" + major;
        NamespaceSecrets secrets = namespace(namespace);
        CertificateAuthority authority =
                CertificateAuthority.create("postgresql", Duration.ofDays(365), Clock.systemUTC());
        Credential administrator = authority.issue(
                CertificateTemplate.client(PostgresServer.ADMINISTRATOR, Duration.ofDays(1)), Clock.systemUTC());
        for (String stem : List.of("ca", "tls")) {
            secrets.write("authority", stem + ".crt", authority.credential().certificatePem());
            secrets.write("authority", stem + ".key", authority.credential().keyPem());
        }
        secrets.write("administrator", "tls.crt", administrator.certificatePem());
        secrets.write("administrator", "tls.key", administrator.keyPem());
        Action rotate = () -> new PasswordSecrets(secrets).rotate();
        rotate.run();
        under().secrets()
                .inNamespace(namespace)
                .withName(PasswordSecrets.PASSWORD)
                .edit(secret -> new SecretBuilder(secret)
                        .editMetadata()
                        .addToLabels("cnpg.io/reload", "true")
                        .endMetadata()
                        .build());
        String address = createCluster(namespace, PostgresImage.name(major));

        SharedPostgresql passwords = PasswordSecrets.describe(address)
                .postgresql()
                .orElseThrow()
                .withServerCa("authority")
                .withSkipHostnameVerification(true);
        DataStore store = PasswordSecrets.describe(address).withPostgresql(passwords);
        DataStore certificates = store.withPostgresql(passwords
                .withLogin(PostgresqlLogin.CERTIFICATE)
                .withAdministrator("administrator")
                .withSigner("authority"));
        Figure.publish(
                reporter,
                "CloudNativePG with PostgreSQL " + major + ": "
                        + underLoad(namespace, certificates, store, rotate, () -> killPrimary(namespace)));
        var _ = under().genericKubernetesResources("postgresql.cnpg.io/v1", "Cluster")
                .inNamespace(namespace)
                .delete();
    }

    private static NamespaceSecrets namespace(String name) {
        Tenants.createNamespace(under(), name);
        return new NamespaceSecrets(under(), name);
    }

    private static String createCluster(String namespace, String image) {
        String yaml = clusterManifest(image, String.join(", ", PasswordSecrets.LOGINS));
        under().load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .inNamespace(namespace)
                .create();
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> Integer.valueOf(3)
                        .equals(under().genericKubernetesResources("postgresql.cnpg.io/v1", "Cluster")
                                .inNamespace(namespace)
                                .withName("existing")
                                .require()
                                .get("status", "readyInstances")));
        return under().services()
                        .inNamespace(namespace)
                        .withName("outside")
                        .require()
                        .getStatus()
                        .getLoadBalancer()
                        .getIngress()
                        .get(0)
                        .getIp()
                + ":5432";
    }

    /** A user-managed CloudNativePG cluster, whose operator sets the administrator's password from a Secret. */
    private static String clusterManifest(String image, String logins) {
        return """
            apiVersion: postgresql.cnpg.io/v1
            kind: Cluster
            metadata: {name: existing}
            spec:
              instances: 3
              imageName: %s
              storage: {size: 1Gi}
              resources: {requests: {cpu: 100m, memory: 256Mi}} # what hcp requests for its own clusters
              certificates: {serverCASecret: authority, clientCASecret: authority}
              postgresql:
                pg_hba: [%s]
                synchronous: {method: any, number: 1, failoverQuorum: true}
              bootstrap:
                initdb:
                  postInitSQL:
                  - CREATE ROLE hcp_administrator LOGIN CREATEROLE CREATEDB
                  - CREATE ROLE hcp_manager IN ROLE hcp_administrator
                  - ALTER ROLE hcp_manager SET role = hcp_administrator
              managed:
                roles:
                - {name: hcp_manager, login: true, inRoles: [hcp_administrator], passwordSecret: {name: database-password}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: outside}
            spec: {type: LoadBalancer, ports: [{port: 5432}], selector: {cnpg.io/cluster: existing, cnpg.io/instanceRole: primary}}
            """.formatted(image, logins);
    }

    private static void killPrimary(String namespace) {
        var primary = under().pods().inNamespace(namespace).withLabel("cnpg.io/instanceRole", "primary");
        Pod killed = primary.list().getItems().get(0);
        var _ = under().resource(killed).withGracePeriod(0).delete();
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> primary.list().getItems().stream()
                        .anyMatch(pod -> !pod.getMetadata()
                                .getName()
                                .equals(killed.getMetadata().getName())));
    }

    private static String underLoad(
            String namespace, DataStore certificates, DataStore passwords, Action rotate, Action failOver)
            throws Exception {
        try (HostedControlPlanes hcp = HostedControlPlanes.on(
                KubernetesBackend.using(under()).inNamespace(namespace).postgresql(new JdbcPostgresqlConnector()))) {
            hcp.install();
            hcp.apply(certificates);
            ControlPlane tenant = hcp.apply(PostgresServer.tenant("acme")).awaitReady(LIMIT);
            LoadResult rotations;
            LoadResult failover;
            try (Load load = Load.start(
                    TenantAccess.of(tenant),
                    options -> options.newConnections(50).writeEvery(10).watches(0))) {
                load.awaitWrites(SOME_WRITES);
                hcp.apply(passwords);
                roll(hcp);
                rotate.run();
                roll(hcp);
                rotations = load.take();
                failOver.run();
                load.awaitWrites(4 * SOME_WRITES);
                failover = load.stop();
                load.assertNothingLost();
            }
            assertThat(rotations.failures()).isEmpty();
            assertThat(failover.longestWait()).isLessThan(Bounds.seconds("postgresql-credentials.max-wait-seconds"));
            hcp.delete("acme").await(LIMIT);
            return "during the credential changes, %s; during the failover, %s, and clients waited at most %d s"
                    .formatted(rotations, failover, failover.longestWait().toSeconds());
        }
    }

    /** Retries the plan, because the administrator's new password can be in the Secret before the server accepts it. */
    private static void roll(HostedControlPlanes hcp) {
        Plan plan = await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsMatching(e -> e instanceof HcpException known && known.retryable())
                .until(() -> hcp.plan("acme"), any -> true);
        assertThat(plan.toString()).contains("admit to datastore", "roll control plane", "revoke former logins");
        hcp.reconcile("acme").await(LIMIT);
        assertThat(hcp.plan("acme").isEmpty()).isTrue();
    }
}
