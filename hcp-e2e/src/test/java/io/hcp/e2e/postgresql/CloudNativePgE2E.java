package io.hcp.e2e.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.postgresql.DatabaseOperator;
import io.hcp.e2e.support.postgresql.PostgresImage;
import io.hcp.e2e.support.postgresql.ReplicaRounds;
import io.hcp.testbed.Programs;
import io.hcp.testbed.bucket.ObjectStore;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.postgresql.PostgresServer;
import io.hcp.testbed.postgresql.TenantConfigMaps;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "cloudnative-pg",
        method =
                "Kills the primary of a CloudNativePG cluster under writes, and restores one tenant to a point in time")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CloudNativePgE2E {
    private static final String NAMESPACE = "tenants";
    private static final String STORE = "replicated";
    private static final int ROUNDS = 4_000;

    /** The property that enables progress logs while PostgreSQL clusters are created. */
    private static final String PROGRESS =
            "org.slf4j.simpleLogger.log.io.hcp.core.internal.cluster.datastore.cnpg.DatabaseClusters";

    private static final Duration LIMIT = Duration.ofMinutes(10);

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(
            () -> List.of(PostgresImage.kine(), DatabaseOperator.image(), PostgresImage.provide()));

    private static ObjectStore objects;
    private static HostedControlPlanes hcp;

    private static KubernetesClient under() {
        return UNDER.cluster().client();
    }

    private static void say(String what) {
        System.out.println("  " + what);
    }

    @BeforeAll
    static void start() {
        System.setProperty(PROGRESS, "info");
        objects = new ObjectStore(UNDER.cluster().hostAddress());
        DatabaseOperator.install(under());
        say("CloudNativePG runs");
        under().resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        under().resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("object-store")
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .withStringData(objects.credentials())
                        .build())
                .create();
        hcp = HostedControlPlanes.on(KubernetesBackend.using(under())
                .inNamespace(NAMESPACE)
                .etcd(new GrpcEtcdConnector())
                .postgresql(new JdbcPostgresqlConnector()));
        hcp.install();
        hcp.apply(DataStore.builder()
                .name(STORE)
                .cloudNativePg(c -> c.imageName(PostgresImage.NAME)
                        .storageSize("1Gi")
                        .backup(b -> b.destinationPath("s3://" + ObjectStore.BUCKET + "/tenants")
                                .endpointUrl(objects.url())
                                .secretName("object-store")))
                .build());
        say("the PostgreSQL cluster runs");
        List.of("acme", "globe").forEach(name -> hcp.apply(tenant(name)));
        List.of("acme", "globe").forEach(name -> hcp.get(name).orElseThrow().awaitReady(LIMIT));
        say("acme and globe are ready");
    }

    @AfterAll
    static void stop() {
        hcp.close();
        objects.close();
    }

    private static TenantControlPlane tenant(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .controlPlane(plane -> plane.replicas(name.equals("acme") ? 3 : 1))
                .dataStore(data -> data.name(STORE))
                .build();
    }

    private static TenantConfigMaps client(String tenant) {
        return TenantConfigMaps.of(hcp.get(tenant).orElseThrow());
    }

    private static String primary() {
        return under().pods()
                .inNamespace(NAMESPACE)
                .withLabel("cnpg.io/cluster", STORE)
                .withLabel("cnpg.io/instanceRole", "primary")
                .list()
                .getItems()
                .get(0)
                .getMetadata()
                .getName();
    }

    private static void killPrimary() {
        String primary = primary();
        say(primary + " is killed");
        var _ = under().pods()
                .inNamespace(NAMESPACE)
                .withName(primary)
                .withGracePeriod(0)
                .delete();
    }

    /** Returns the synchronous state of each standby, as the primary reports it. */
    private static List<String> standbys() {
        return ask("SELECT sync_state FROM pg_stat_replication");
    }

    /** Runs a query on the primary as the superuser. */
    private static List<String> ask(String sql) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ExecWatch query = under().pods()
                .inNamespace(NAMESPACE)
                .withName(primary())
                .inContainer("postgres")
                .writingOutput(out)
                .exec("psql", "-Atc", sql)) {
            var _ = query.exitCode().join();
        }
        return out.toString(StandardCharsets.UTF_8).lines().sorted().toList();
    }

    @Test
    @Order(1)
    void write_primaryKilled_losesNothingThatWasAcknowledged(TestReporter reporter) {
        assertThat(standbys()).containsExactly("quorum", "quorum");
        String before = primary();
        Set<String> acknowledged = new HashSet<>();
        long gap = 0;
        try (TenantConfigMaps tenant = client("acme")) {
            long last = System.nanoTime();
            long end = last + Duration.ofSeconds(60).toNanos();
            for (int i = 0; System.nanoTime() < end || acknowledged.size() < 100; i++) {
                if (i == 100) {
                    killPrimary();
                }
                try {
                    tenant.create("written-" + i);
                    acknowledged.add("written-" + i);
                    gap = Math.max(gap, System.nanoTime() - last);
                    last = System.nanoTime();
                } catch (KubernetesClientException e) {
                    assertThat(System.nanoTime() - last).isLessThan(LIMIT.toNanos());
                }
            }
            assertThat(tenant.names()).containsAll(acknowledged);
        }
        await().atMost(LIMIT).untilAsserted(() -> assertThat(standbys()).containsExactly("quorum", "quorum"));
        assertThat(primary()).isNotEqualTo(before);
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(objects.files("tenants")).anyMatch(file -> file.endsWith("backup.info")));
        List<String> log = objects.files("tenants").stream()
                .filter(file -> file.contains("/wals/"))
                .toList();
        assertThat(log).isNotEmpty();
        Figure.publish(
                reporter,
                "after the primary was killed, all %d acknowledged writes were present, and writes had paused for at most %.1f s; the object store held a base backup and %d WAL files"
                        .formatted(acknowledged.size(), gap / 1e9, log.size()));
    }

    @Test
    @Order(2)
    void list_throughAnotherReplicaAcrossAFailover_isNeverStale(TestReporter reporter) throws Exception {
        try (ReplicaRounds rounds =
                new ReplicaRounds(under(), NAMESPACE, hcp.get("acme").orElseThrow())) {
            rounds.run(ROUNDS, 1, CloudNativePgE2E::killPrimary);
            Figure.publish(reporter, rounds + "; a standby took over during the run");
        }
        await().atMost(LIMIT).untilAsserted(() -> assertThat(standbys()).containsExactly("quorum", "quorum"));
    }

    /** The specs differ only in the datastore name, which is unset for a dedicated etcd. */
    @Test
    @Order(4)
    void spec_changedByOneLine_isServedFromDatastoresOfAllKinds(TestReporter reporter) {
        try (PostgresServer server = new PostgresServer(UNDER.cluster().hostAddress());
                PostgresqlClient administrator = server.administrator()) {
            hcp.apply(server.describe(new NamespaceSecrets(under(), NAMESPACE)));
            TenantControlPlane here = tenant("globe");
            hcp.apply(here.withName("umbrella").withDataStore(d -> d.name(PostgresServer.NAME)));
            hcp.apply(here.withName("initech").withDataStore(d -> d.name(Optional.empty())));
            for (String name : List.of("globe", "umbrella", "initech")) {
                hcp.get(name).orElseThrow().awaitReady(LIMIT);
                try (TenantConfigMaps tenant = client(name)) {
                    tenant.create("served");
                    assertThat(tenant.names()).contains("served");
                }
            }
            int existing = administrator.server().version();
            int made = Integer.parseInt(ask("SHOW server_version_num").get(0)) / 10_000;
            assertThat(existing).isNotEqualTo(made);
            hcp.delete("umbrella").await(LIMIT);
            Figure.publish(
                    reporter,
                    "specs that differ only in the datastore name ran on PostgreSQL %d, PostgreSQL %d and a dedicated etcd"
                            .formatted(made, existing));
        }
    }

    @Test
    @Order(3)
    void restore_momentBetweenTwoWrites_hasOnlyTheFirst(TestReporter reporter) {
        try (TenantConfigMaps acme = client("acme");
                TenantConfigMaps globe = client("globe")) {
            acme.create("first");
            Instant moment = Instant.now().plusSeconds(1);
            await().until(() -> Instant.now().isAfter(moment.plusSeconds(1)));
            acme.create("second");
            globe.create("second");
            String seen = acme.client()
                    .configMaps()
                    .inNamespace("default")
                    .list()
                    .getMetadata()
                    .getResourceVersion();

            long begun = System.nanoTime();
            hcp.restore("acme", moment).awaitReady(LIMIT);
            double seconds = (System.nanoTime() - begun) / 1e9;

            assertThat(acme.names()).contains("first").doesNotContain("second");
            assertThat(globe.names()).contains("second");
            assertThat(Long.parseLong(acme.client()
                            .configMaps()
                            .inNamespace("default")
                            .list()
                            .getMetadata()
                            .getResourceVersion()))
                    .isGreaterThan(Long.parseLong(seen));
            acme.create("third");
            assertThat(under().genericKubernetesResources("postgresql.cnpg.io/v1", "Cluster")
                            .inNamespace(NAMESPACE)
                            .list()
                            .getItems())
                    .hasSize(1);
            Figure.publish(
                    reporter,
                    "restoring one tenant to a time between two writes took %.0f s and kept only the first write; the other tenant was unaffected"
                            .formatted(seconds));
        }
    }
}
