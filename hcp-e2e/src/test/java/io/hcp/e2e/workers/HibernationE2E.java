package io.hcp.e2e.workers;

import static io.hcp.e2e.support.workers.TenantWithNodes.LIMIT;
import static io.hcp.e2e.support.workers.TenantWithNodes.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.api.ControlPlane;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.e2e.support.postgresql.PostgresImage;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.local.RealStore;
import io.hcp.testbed.postgresql.PostgresServer;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.image.Image;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "hibernation",
        method =
                "Lets a tenant with two nodes sleep for 75 s on each kind of datastore, which is longer than the grace period of nodes")
class HibernationE2E {
    private static final String VERSION = Programs.KUBERNETES_VERSION;
    private static final Duration SLEEP = Duration.ofSeconds(75);

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(
            () -> Stream.concat(Image.ofAddons(VERSION).stream(), Stream.of(PostgresImage.kine()))
                    .toList());

    private final UnderCluster cluster = UNDER.cluster();

    @Test
    void tenant_afterASleep_hasAllItsPodsAndData(TestReporter reporter) throws Exception {
        Tenants.createNamespace(cluster.client(), NAMESPACE);
        NamespaceSecrets secrets = new NamespaceSecrets(cluster.client(), NAMESPACE);
        HostedControlPlanes hcp = HostedControlPlanes.on(KubernetesBackend.using(cluster.client())
                .inNamespace(NAMESPACE)
                .etcd(new GrpcEtcdConnector())
                .postgresql(new JdbcPostgresqlConnector()));
        hcp.install();
        TenantControlPlane spec =
                TenantWithNodes.described(VERSION, 1).withAddons(addons -> addons.metricsServer(false));
        try (RealStore etcd = new RealStore(cluster.hostAddress(), secrets);
                PostgresServer postgresql = new PostgresServer(cluster.hostAddress());
                TenantWithNodes tenant = new TenantWithNodes(cluster, hcp, spec, UnaryOperator.identity())) {
            hcp.apply(etcd.describe());
            hcp.apply(postgresql.describe(secrets));
            tenant.join(VERSION, List.of(VERSION, VERSION));
            tenant.shutAndFill();

            sleepAndWake(tenant, "its own etcd", reporter);
            move(hcp, RealStore.NAME);
            sleepAndWake(tenant, "a shared etcd", reporter);
            move(hcp, PostgresServer.NAME);
            sleepAndWake(tenant, "PostgreSQL", reporter);
        }
    }

    private static void move(HostedControlPlanes hcp, String target) {
        hcp.update("acme", spec -> spec.withDataStore(spec.dataStore().movedTo(target)))
                .awaitReady(LIMIT);
        hcp.update("acme", spec -> spec.withDataStore(spec.dataStore().confirmed()))
                .awaitReady(LIMIT);
    }

    private void sleepAndWake(TenantWithNodes tenant, String store, TestReporter reporter) {
        String before = tenant.identities();
        TenantAccess access = TenantAccess.of(tenant.tenant().kubeconfig(k -> k.user("load")));
        try (Load load = Load.start(
                access,
                options -> options.newConnections(2)
                        .longLived(2)
                        .writeEvery(1)
                        .watches(1)
                        .timeout(Duration.ofSeconds(3)))) {
            load.awaitWrites(10);
            tenant.hcp().hibernate("acme").operation().orElseThrow().await(LIMIT);
            await().during(SLEEP)
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(5))
                    .until(() -> cluster.client()
                            .pods()
                            .inNamespace(NAMESPACE)
                            .list()
                            .getItems()
                            .isEmpty());

            List<Double> seconds = wake(tenant);

            load.awaitWrites(10);
            load.stop();
            load.assertNothingLostAfterRelists();
            assertThat(tenant.identities()).isEqualTo(before);
            assertThat(tenant.kubectl()
                            .run("get", "nodes", "--output=jsonpath={.items[*].spec.taints}")
                            .orThrow())
                    .isBlank();
            Figure.publish(
                    reporter,
                    String.format(
                            Locale.ROOT,
                            "with %s, the API answered after %.0f s, a new pod ran after %.0f s, and `exec` worked after %.0f s; no pod was replaced, no node is tainted, and none of %d writes was lost",
                            store,
                            seconds.get(0),
                            seconds.get(1),
                            seconds.get(2),
                            load.acknowledgedWrites()));
        }
    }

    /** Returns the seconds from the call until the API answers, a new pod runs, and {@code exec} works. */
    private static List<Double> wake(TenantWithNodes tenant) {
        Kubectl kubectl = tenant.kubectl();
        long begun = System.nanoTime();
        ControlPlane waking = tenant.hcp().wake("acme");
        double api = secondsUntil(kubectl, begun, "get", "--raw=/readyz", "--request-timeout=1s");
        String unused = kubectl.run("run", "new", "--image=" + Image.BUSYBOX, "--", "sleep", "600")
                .orThrow();
        double pod = secondsUntil(kubectl, begun, "wait", "pod/new", "--for=condition=Ready", "--timeout=5s");
        double exec = secondsUntil(kubectl, begun, "exec", "new", "--", "true");
        waking.awaitReady(LIMIT);
        unused = kubectl.run("delete", "pod/new", "--grace-period=1").orThrow();
        return List.of(api, pod, exec);
    }

    private static double secondsUntil(Kubectl kubectl, long begun, String... command) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> kubectl.run(command).exitCode() == 0);
        return (System.nanoTime() - begun) / 1e9;
    }
}
