package io.hcp.e2e.moves;

import static io.hcp.api.model.DataStoreProfile.DEDICATED_ETCD;
import static io.hcp.e2e.support.workers.TenantWithNodes.LIMIT;
import static io.hcp.e2e.support.workers.TenantWithNodes.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.EncryptionProvider;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.progress.StepReport;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.Manifests;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.e2e.backup.EtcdMirror;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadOptions;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.LibraryProcess;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.e2e.support.postgresql.PostgresImage;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.local.KubernetesWatch;
import io.hcp.testbed.local.RealStore;
import io.hcp.testbed.postgresql.PostgresServer;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.image.Image;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "move",
        method =
                "Moves an encrypted tenant with a node in all six directions under load, then with 1,000 and 50,000 more ConfigMaps")
class MoveE2E {
    private static final String VERSION = Programs.KUBERNETES_VERSION;
    private static final String SHARED = RealStore.NAME;
    private static final String POSTGRESQL = PostgresServer.NAME;
    private static final int LARGE = 50_000;

    /** The heap is smaller than the data of the large tenant. */
    private static final Map<String, String> SMALL_HEAP = Map.of("JAVA_TOOL_OPTIONS", "-Xmx64m");

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(
            () -> Stream.concat(Image.ofAddons(VERSION).stream(), Stream.of(PostgresImage.kine()))
                    .toList());

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path files;

    private final UnderCluster cluster = UNDER.cluster();

    @Test
    void move_inEveryDirection_losesNothing(TestReporter reporter) throws Exception {
        Tenants.createNamespace(cluster.client(), NAMESPACE);
        NamespaceSecrets secrets = new NamespaceSecrets(cluster.client(), NAMESPACE);
        try (RealStore etcd = new RealStore(cluster.hostAddress(), secrets);
                PostgresServer postgresql = new PostgresServer(cluster.hostAddress());
                TenantWithNodes tenant = new TenantWithNodes(cluster, open(), spec(), UnaryOperator.identity())) {
            tenant.hcp().apply(etcd.describe());
            tenant.hcp().apply(postgresql.describe(secrets));
            tenant.join(VERSION, List.of(VERSION));
            tenant.shutAndFill();
            TenantAccess access = TenantAccess.of(tenant.tenant().kubeconfig(k -> k.user("load")));
            List<String> pauses = new ArrayList<>();
            try (Load load = Load.start(access, MoveE2E::writers)) {
                for (String target : List.of(POSTGRESQL, SHARED, DEDICATED_ETCD, SHARED, POSTGRESQL, DEDICATED_ETCD)) {
                    pauses.add(moveUnderLoad(tenant, load, target));
                }
                Figure.publish(
                        reporter,
                        "the API was down for %s; none of %d acknowledged Secrets was lost, revisions only rose, and each time a new pod ran without a restart of the kubelet"
                                .formatted(String.join(", ", pauses), load.acknowledgedWrites()));
            }
            tenant.hcp().apply(plan(tenant, SHARED)).awaitReady(LIMIT);
            measure(tenant, etcd, access, 1_000, reporter);
            tenant.hcp().apply(plan(tenant, SHARED)).awaitReady(LIMIT);
            measure(tenant, etcd, access, LARGE, reporter);
            compareWithMirror(tenant, etcd, reporter);
        }
    }

    private HostedControlPlanes open() {
        HostedControlPlanes hcp = HostedControlPlanes.on(KubernetesBackend.using(cluster.client())
                .inNamespace(NAMESPACE)
                .etcd(new GrpcEtcdConnector())
                .postgresql(new JdbcPostgresqlConnector()));
        hcp.install();
        return hcp;
    }

    private static TenantControlPlane spec() {
        return TenantWithNodes.described(VERSION, 1)
                .withAddons(addons -> addons.metricsServer(false))
                .withKubernetes(k -> k.encryptionAtRest(e -> e.provider(EncryptionProvider.AESGCM)));
    }

    private static void writers(LoadOptions options) {
        options.newConnections(3)
                .longLived(3)
                .writeEvery(1)
                .watches(2)
                .secrets()
                .timeout(Duration.ofSeconds(3));
    }

    private static TenantControlPlane current(TenantWithNodes tenant) {
        return tenant.hcp().get("acme").orElseThrow().spec();
    }

    private static Plan plan(TenantWithNodes tenant, String target) {
        return tenant.hcp()
                .planUpdate(
                        current(tenant),
                        spec -> spec.withDataStore(spec.dataStore().movedTo(target)));
    }

    private static String moveUnderLoad(TenantWithNodes tenant, Load load, String target) {
        String direction = Stores.of(current(tenant)) + " to " + target;
        load.awaitWrites(10);
        long before = KubernetesWatch.revision(tenant.kubectl());
        load.take();

        tenant.hcp().apply(plan(tenant, target)).awaitReady(LIMIT);

        load.awaitWrites(10);
        Duration pause = load.take().longestWait();
        load.assertNothingLostAfterRelists();
        assertThat(tenant.client().secrets().inAnyNamespace().list().getItems())
                .allSatisfy(
                        secret -> assertThat(Long.parseLong(secret.getMetadata().getResourceVersion()))
                                .isGreaterThan(before));
        long begun = System.nanoTime();
        var _ = tenant.kubectl().run("rollout", "restart", "deployment/web").orThrow();
        var _ = tenant.rollout("default", "deployment/web");
        System.out.printf(
                "  %s: down for %d s; new pods ran after %d s; %s%n",
                direction,
                pause.toSeconds(),
                Duration.ofNanos(System.nanoTime() - begun).toSeconds(),
                steps(tenant));
        return pause.toSeconds() + " s from " + direction;
    }

    private static List<String> steps(TenantWithNodes tenant) {
        return lastSteps(tenant).stream()
                .map(step -> step.id() + " " + step.took().toMillis() + " ms")
                .toList();
    }

    private static List<StepReport> lastSteps(TenantWithNodes tenant) {
        return tenant.hcp()
                .get("acme")
                .orElseThrow()
                .lastOperation()
                .orElseThrow()
                .steps();
    }

    /** Moves the tenant from the shared etcd to its own, in a JVM with a small heap. */
    private void measure(
            TenantWithNodes tenant, RealStore etcd, TenantAccess access, int objects, TestReporter reporter)
            throws Exception {
        fill(etcd, prefix(tenant), objects);
        Plan plan = plan(tenant, DEDICATED_ETCD);
        Path kubeconfig = Files.writeString(files.resolve("kubeconfig"), cluster.kubeconfig());
        Path manifest = Files.writeString(files.resolve("acme.yaml"), Manifests.toYaml(plan.wanted()));
        try (Load load = Load.start(access, MoveE2E::writers)) {
            load.awaitWrites(10);
            load.take();
            Process jvm = Jvm.start(
                    LibraryProcess.class,
                    SMALL_HEAP,
                    kubeconfig.toString(),
                    NAMESPACE,
                    LibraryProcess.NEVER,
                    "apply",
                    manifest.toString());
            jvm.getOutputStream().close();
            assertThat(jvm.waitFor()).isZero();
            load.awaitWrites(10);
            double measured = load.stop().longestWait().toMillis() / 1e3;
            double predicted = plan.apiGap().toMillis() / 1e3;
            System.out.println("  " + steps(tenant));
            Figure.publish(
                    reporter,
                    String.format(
                            Locale.ROOT,
                            "with %,d more objects and a 64 MB heap, the API was down for %.0f s, and the plan predicted %.0f s",
                            objects,
                            measured,
                            predicted));
            Figure.goalAtMost(reporter, "move.prediction-factor", Math.max(measured / predicted, predicted / measured));
            load.assertNothingLostAfterRelists();
        }
        assertThat(tenant.client()
                        .configMaps()
                        .inNamespace("bulk")
                        .withName("map-" + (objects - 1))
                        .get())
                .isNotNull();
    }

    private static String prefix(TenantWithNodes tenant) {
        return "/" + current(tenant).tenantId().orElseThrow() + "/configmaps/bulk/";
    }

    /** Writes to etcd, because the API would take minutes. kube-apiserver also reads objects that are stored as JSON. */
    private static void fill(RealStore etcd, String prefix, int objects) {
        try (EtcdClient root = etcd.asRoot()) {
            for (int first = 0; first < objects; first += 100) {
                var _ = root.keys()
                        .put(IntStream.range(first, first + 100)
                                .mapToObj(i -> new KeyValue(
                                        Octets.utf8(prefix + "map-" + i), Octets.utf8(configMapJson(i)), 0))
                                .toList());
            }
        }
    }

    private static String configMapJson(int index) {
        return "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"map-%d\",\"namespace\":\"bulk\",\"uid\":\"%s\"},\"data\":{\"text\":\"%s\"}}"
                .formatted(index, new UUID(0, index), "x".repeat(1_300));
    }

    /** The shared etcd still has its copy, which is the baseline's source. */
    private static void compareWithMirror(TenantWithNodes tenant, RealStore etcd, TestReporter reporter)
            throws Exception {
        double seconds = lastSteps(tenant).stream()
                        .filter(step -> List.of("copy data", "verify copy").contains(step.id()))
                        .mapToLong(step -> step.took().toMillis())
                        .sum()
                / 1e3;
        double mirror = EtcdMirror.keysPerSecond(etcd.rootAddress(), prefix(tenant), LARGE, Duration.ofSeconds(30));
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "the verified copy ran at %.0f keys/s, %.1f times the speed of `etcdctl make-mirror`",
                        LARGE / seconds,
                        LARGE / seconds / mirror));
        Figure.goalAtMost(reporter, "move.time-ratio", mirror * seconds / LARGE);
    }
}
