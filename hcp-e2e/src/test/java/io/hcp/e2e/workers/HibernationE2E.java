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
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "hibernation",
        method =
                "Lets a tenant with two nodes hibernate on each kind of datastore for at least 75 s, which is longer than the grace period of nodes. One sleep outlasts the tokens of the Konnectivity agents, which an admission policy shortens from an hour to ten minutes")
class HibernationE2E {
    private static final String VERSION = Programs.KUBERNETES_VERSION;
    private static final Duration SLEEP = Duration.ofSeconds(75);

    /** The shortest lifetime that Kubernetes allows. */
    private static final Duration TOKENS = Duration.ofMinutes(10);

    /** Longer than the grace period of nodes and the toleration of pods together. */
    private static final Duration WATCH = Duration.ofMinutes(6);

    private static final String SHORT_TOKENS = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: short-tokens}
            spec:
              failurePolicy: Fail
              reinvocationPolicy: Never
              matchConstraints:
                objectSelector: {matchLabels: {k8s-app: konnectivity-agent}}
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
              mutations:
              - patchType: JSONPatch
                jsonPatch:
                  expression: >
                    [JSONPatch{op: "replace", value: %d,
                    path: "/spec/volumes/0/projected/sources/0/serviceAccountToken/expirationSeconds"}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: short-tokens}
            spec: {policyName: short-tokens}
            """.formatted(TOKENS.toSeconds());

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
            var _ = tenant.kubectl().apply(SHORT_TOKENS).orThrow();
            tenant.join(VERSION, List.of(VERSION, VERSION));
            tenant.shutAndFill();
            assertThat(tokenLifetimes(tenant)).containsExactly(TOKENS, TOKENS);

            sleepAndWake(tenant, "its own etcd", TOKENS.plus(SLEEP), reporter);
            watch(tenant, reporter);
            move(hcp, RealStore.NAME);
            sleepAndWake(tenant, "a shared etcd", SLEEP, reporter);
            move(hcp, PostgresServer.NAME);
            sleepAndWake(tenant, "PostgreSQL", SLEEP, reporter);
        }
    }

    private static List<Duration> tokenLifetimes(TenantWithNodes tenant) {
        return tenant
                .client()
                .pods()
                .inNamespace("kube-system")
                .withLabel("k8s-app", "konnectivity-agent")
                .list()
                .getItems()
                .stream()
                .flatMap(pod -> pod.getSpec().getVolumes().stream())
                .filter(volume -> volume.getName().equals("token"))
                .map(volume -> volume.getProjected().getSources().get(0).getServiceAccountToken())
                .map(token -> Duration.ofSeconds(token.getExpirationSeconds()))
                .toList();
    }

    /** Fails at the first check that finds harm, even if it passes later. */
    private static void watch(TenantWithNodes tenant, TestReporter reporter) {
        String before = tenant.identities();
        Instant end = Instant.now().plus(WATCH);
        await().atMost(WATCH.plus(LIMIT)).pollInterval(Duration.ofSeconds(5)).until(() -> {
            assertUnharmed(tenant, before);
            tenant.pods().assertReached();
            return Instant.now().isAfter(end);
        });
        Figure.publish(
                reporter,
                "for six minutes after that wake, no pod was replaced, no node was tainted, and `exec` worked on both nodes");
    }

    private static void assertUnharmed(TenantWithNodes tenant, String identities) {
        assertThat(tenant.identities()).isEqualTo(identities);
        assertThat(tenant.kubectl()
                        .run("get", "nodes", "--output=jsonpath={.items[*].spec.taints}")
                        .orThrow())
                .isBlank();
    }

    private static void move(HostedControlPlanes hcp, String target) {
        hcp.update("acme", spec -> spec.withDataStore(spec.dataStore().movedTo(target)))
                .awaitReady(LIMIT);
        hcp.update("acme", spec -> spec.withDataStore(spec.dataStore().confirmed()))
                .awaitReady(LIMIT);
    }

    private void sleepAndWake(TenantWithNodes tenant, String store, Duration sleep, TestReporter reporter) {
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
            await().during(sleep)
                    .atMost(sleep.plus(LIMIT))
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
            assertUnharmed(tenant, before);
            Figure.publish(
                    reporter,
                    String.format(
                            Locale.ROOT,
                            "with %s and a sleep of %d s, the API answered after %.0f s, a new pod ran after %.0f s, and `exec` worked after %.0f s; no pod was replaced, no node is tainted, and none of %d writes was lost",
                            store,
                            sleep.toSeconds(),
                            seconds.get(0),
                            seconds.get(1),
                            seconds.get(2),
                            load.acknowledgedWrites()));
        }
    }

    /** Returns the seconds from the call until the API answers, a new pod runs, and {@code exec} works on both nodes. */
    private static List<Double> wake(TenantWithNodes tenant) {
        Kubectl kubectl = tenant.kubectl();
        long begun = System.nanoTime();
        ControlPlane waking = tenant.hcp().wake("acme");
        double api = secondsUntil(kubectl, begun, "get", "--raw=/readyz", "--request-timeout=1s");
        List<CompletableFuture<Double>> execs = tenant.pods().names().stream()
                .map(web -> CompletableFuture.supplyAsync(
                        () -> secondsUntil(kubectl, begun, "exec", web, "--", "true"), Thread.ofPlatform()::start))
                .toList();
        var _ = kubectl.run("run", "new", "--image=" + Image.BUSYBOX, "--", "sleep", "600")
                .orThrow();
        double pod = secondsUntil(kubectl, begun, "wait", "pod/new", "--for=condition=Ready", "--timeout=5s");
        double exec = execs.stream().mapToDouble(CompletableFuture::join).max().orElseThrow();
        waking.awaitReady(LIMIT);
        var _ = kubectl.run("delete", "pod/new", "--grace-period=1").orThrow();
        return List.of(api, pod, exec);
    }

    private static double secondsUntil(Kubectl kubectl, long begun, String... command) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> kubectl.run(command).exitCode() == 0);
        return (System.nanoTime() - begun) / 1e9;
    }
}
