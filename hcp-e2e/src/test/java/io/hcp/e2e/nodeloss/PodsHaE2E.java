package io.hcp.e2e.nodeloss;

import static io.hcp.e2e.support.pods.Screen.tell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.FormatMethod;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.Manifests;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadOptions;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.runner.JitPriority;
import io.hcp.e2e.support.pods.LibraryProcess;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.TenantPods;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.UnderNode;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "pods-ha",
        jit = JitPriority.NORMAL,
        method =
                "Without an operator and under 70 requests a second, kills, cuts off and drains a node and stops an API server, with three replicas and three etcd members. In the first two faults, 200 more clients read once a second")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("try") // clients work by being there
class PodsHaE2E {
    private static final String NAMESPACE = "tenants";
    private static final String CONTROL_PLANE = "control-plane";
    private static final String ETCD = "etcd";
    private static final int COPIES = 3;
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final Duration REPLACED = Bounds.seconds("pods-ha.max-replacement-seconds");

    private static final Duration SHARED = Duration.ofMinutes(5);
    private static final TenantControlPlane TENANT = TenantControlPlane.builder()
            .name("ha")
            .kubernetesVersion(Programs.KUBERNETES_VERSION)
            .controlPlane(c -> c.replicas(COPIES))
            .dataStore(d -> d.etcd(e -> e.members(COPIES)))
            .build();

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.create();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path files;

    @SuppressWarnings("NullAway.Init")
    private UnderCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private KubernetesClient client;

    @SuppressWarnings("NullAway.Init")
    private HostedControlPlanes hcp;

    @SuppressWarnings("NullAway.Init")
    private TenantAccess access;

    @SuppressWarnings("NullAway.Init")
    private Load writes;

    /** A missed bound fails its test only at the end, so that the test still repairs the node for the next one. */
    private SoftAssertions softly = new SoftAssertions();

    @BeforeAll
    void create() {
        cluster = UNDER.cluster();
        client = cluster.client();
        Tenants.createNamespace(client, NAMESPACE);
        hcp = HostedControlPlanes.on(KubernetesBackend.using(client).inNamespace(NAMESPACE));
        hcp.install();
        ControlPlane tenant = hcp.apply(TENANT).awaitReady(LIMIT);
        access = TenantAccess.of(tenant);
        tell("the tenant is ready at " + access.endpoint());
        writes = Load.start(access, LoadOptions::onlyWrite);
    }

    @AfterEach
    void assertBounds() {
        SoftAssertions collected = softly;
        softly = new SoftAssertions();
        collected.assertAll();
    }

    /** A test that fails early leaves its node down, and all later tests would then wait for that node. */
    @AfterEach
    void startStoppedNodes() {
        cluster.nodes().stream().filter(node -> !node.isRunning()).forEach(UnderNode::start);
    }

    @AfterAll
    void end() {
        writes.close();
        hcp.close();
    }

    @Test
    @Order(1)
    void replicasAndMembers_areOnThreeNodes() {
        for (String component : List.of(CONTROL_PLANE, ETCD)) {
            tell(component + ": "
                    + ready(component).stream().map(PodsHaE2E::place).toList());
            assertThat(ready(component))
                    .hasSize(COPIES)
                    .extracting(pod -> pod.getSpec().getNodeName())
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    @Order(2)
    void nodeKilled_isSurvived(TestReporter reporter) throws Exception {
        UnderNode node = cluster.nodes().get(0);
        try (Load clients = ReplicaShares.startClients(access)) {
            disturb("a node is killed", node::kill, () -> isAwayFrom(node), reporter);
            DoubleSummaryStatistics shares = new ReplicaShares(access, () -> ready(CONTROL_PLANE)).after(SHARED);
            Figure.publish(
                    reporter,
                    text(
                            "%d minutes later, the replicas have %.0f to %.0f %% of the long-lived clients",
                            SHARED.toMinutes(), 100 * shares.getMin(), 100 * shares.getMax()));
            softly.assertThat(shares.getMax())
                    .as("largest share")
                    .isLessThanOrEqualTo(Bounds.of("pods-ha.max-replica-share"));
            softly.assertThat(shares.getCount()).as("replicas").isEqualTo(COPIES);
            softly.assertThat(shares.getMin())
                    .as("smallest share")
                    .isGreaterThanOrEqualTo(Bounds.of("pods-ha.min-replica-share"));
        }
        long begun = System.nanoTime();
        hcp.apply(TENANT.withControlPlane(c -> c.apiServer(a -> a.putExtraArg("max-requests-inflight", "401"))))
                .awaitReady(LIMIT);
        tell(text("rolled on the two nodes that are left, in %.1f s", since(begun)));
        node.start();
        awaitWhole();
        assertNothingLost();
    }

    @Test
    @Order(3)
    void nodeCutOff_isSurvived(TestReporter reporter) throws Exception {
        // The rollout also spreads the replicas over all three nodes again.
        hcp.apply(TENANT.withControlPlane(c -> c.apiServer(a -> a.putExtraArg("goaway-chance", "0.01"))))
                .awaitReady(LIMIT);
        awaitWhole();
        UnderNode node = cluster.nodes().get(1);
        try (Load clients = ReplicaShares.startClients(access)) {
            disturb("a node is cut off, with `goaway-chance` 0.01", node::cutOff, () -> isAwayFrom(node), reporter);
            double shared = new ReplicaShares(access, () -> ready(CONTROL_PLANE)).awaitEven(COPIES, SHARED);
            Figure.publish(reporter, text("long-lived clients are balanced %.0f s later", shared));
        } finally {
            node.reconnect();
        }
        awaitWhole();
        assertNothingLost();
    }

    @Test
    @Order(4)
    void apiServerStopped_isReplaced(TestReporter reporter) throws Exception {
        ProcessHandle victim = ProcessHandle.allProcesses()
                .filter(process -> isApiServer(TenantPods.commandLine(process)))
                .findFirst()
                .orElseThrow();
        disturb(
                "an API server hangs",
                () -> CommandLine.run(LIMIT, Map.of(), List.of("kill", "-STOP", Long.toString(victim.pid())))
                        .orThrow(),
                () -> !victim.isAlive(),
                reporter);
        assertNothingLost();
    }

    private boolean isApiServer(List<String> words) {
        return words.contains("kube-apiserver")
                && words.contains("--advertise-address=" + access.endpoint().getHost());
    }

    @Test
    @Order(5)
    void drain_respectsBudgets(TestReporter reporter) throws Exception {
        UnderNode first = cluster.nodes().get(0);
        UnderNode second = cluster.nodes().get(1);
        try (Load load = startLoad()) {
            CommandLine.Result drained = first.drain(Duration.ofMinutes(3));
            assertThat(drained.exitCode()).as(drained.output()).isZero();
            await().atMost(LIMIT).until(() -> ready(CONTROL_PLANE).size() == COPIES);
            CommandLine.Result refused = second.drain(Duration.ofSeconds(20));
            assertThat(refused.exitCode()).isNotZero();
            assertThat(refused.output()).contains("violate the pod's disruption budget");
            tell("drained " + first + "; " + second + ": "
                    + refused.output()
                            .lines()
                            .filter(line -> line.contains("budget"))
                            .findFirst()
                            .orElse(""));
            second.uncordon();
            first.uncordon();
            awaitWhole();
            LoadResult result = load.stop();
            Figure.publish(reporter, "a node is drained: " + result);
            // A write on its way to an etcd leader that leaves is lost, and gets status 500.
            assertThat(result.failedShare())
                    .as("%s", result.failures())
                    .isLessThanOrEqualTo(Bounds.of("pods-ha.max-failed-share-in-drain"));
            load.assertNothingLost();
        }
        assertNothingLost();
    }

    @Test
    @Order(6)
    void libraryGone_tenantRecoversAlone(TestReporter reporter) throws Exception {
        hcp.delete(TENANT.name()).await(LIMIT);
        Path kubeconfig = Files.writeString(files.resolve("kubeconfig"), cluster.kubeconfig());
        Path manifest = Files.writeString(files.resolve("ha.yaml"), Manifests.toYaml(TENANT));
        Process library = Jvm.start(
                LibraryProcess.class,
                Map.of(),
                kubeconfig.toString(),
                NAMESPACE,
                LibraryProcess.NEVER,
                "apply",
                manifest.toString());
        try (BufferedReader output =
                new BufferedReader(new InputStreamReader(library.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(output.readLine()).isEqualTo("done");
        }
        String kubeconfigOfTenant = hcp.get(TENANT.name()).orElseThrow().kubeconfig(k -> k.user("tester"));
        hcp.close(); // not even the one that does nothing
        library.destroyForcibly().waitFor();
        access = TenantAccess.of(kubeconfigOfTenant);
        writes.close();
        writes = Load.start(access, LoadOptions::onlyWrite);
        await().atMost(LIMIT).until(() -> writes.acknowledgedWrites() > 10);
        UnderNode node = cluster.nodes().get(2);
        long begun = System.nanoTime();
        node.kill();
        client.pods()
                .inNamespace(NAMESPACE)
                .withLabel("hcp.io/tenant", TENANT.name())
                .withGracePeriod(0)
                .delete();
        int before = writes.acknowledgedWrites();
        awaitWrites(before + 10);
        double serving = since(begun);
        await().atMost(LIMIT).until(() -> ready(CONTROL_PLANE).size() == COPIES && isAwayFrom(node));
        String figure = text("library gone: serves again after %.0f s, whole after %.0f s", serving, since(begun));
        tell(figure);
        Figure.publish(reporter, figure);
        assertNothingLost();
        node.start();
    }

    private void awaitWrites(int count) {
        try {
            await().atMost(LIMIT).until(() -> writes.acknowledgedWrites() > count);
        } catch (ConditionTimeoutException e) {
            for (Pod pod : client.pods().inNamespace(NAMESPACE).list().getItems()) {
                tell(place(pod) + ": " + pod.getStatus().getContainerStatuses());
            }
            throw e;
        }
    }

    private Load startLoad() {
        return Load.start(access, options -> options.newConnections(60).longLivedConnections(10));
    }

    /** Injects a fault under load, and waits until the affected replica has been replaced. */
    private void disturb(String fault, Runnable action, BooleanSupplier repaired, TestReporter reporter) {
        try (Load load = startLoad()) {
            awaitCalm(load);
            tell(fault + ", with " + writes.acknowledgedWrites() + " writes acknowledged until now");
            long begun = System.nanoTime();
            action.run();
            await().atMost(LIMIT)
                    .until(() -> repaired.getAsBoolean() && ready(CONTROL_PLANE).size() == COPIES);
            double replaced = since(begun);
            load.awaitWrites(30);
            LoadResult result = load.stop();
            long lastFailure = result.lastFailure().toSeconds();
            Figure.publish(
                    reporter,
                    text("%s: %s, the last in second %d; replaced after %.0f s", fault, result, lastFailure, replaced));
            Figure.goalAtMost(reporter, "pods-ha.goal-failover-seconds", (double)
                    result.on(LoadResult.Connection.NEW).lastFailure().toSeconds());
            softly.assertThat(ready(ETCD)).as("%s: quorum", fault).hasSizeGreaterThanOrEqualTo(2);
            softly.assertThat(replaced)
                    .as("%s: seconds until the replica was replaced", fault)
                    .isLessThanOrEqualTo((double) REPLACED.toSeconds());
            softly.assertThat(result.failedShare())
                    .as("%s: share of failed requests", fault)
                    .isLessThanOrEqualTo(Bounds.of("pods-ha.max-failed-share"));
            softly.assertThat(result.on(LoadResult.Connection.NEW).longestWait())
                    .as("%s: longest wait of a client that retries", fault)
                    .isLessThanOrEqualTo(Bounds.seconds("pods-ha.max-wait-seconds"));
            softly.assertThat(result.failuresAfter(Bounds.seconds("pods-ha.max-last-failure-seconds")))
                    .as("%s: late failures", fault)
                    .isEmpty();
            load.assertNothingLost();
        }
    }

    /** A node that is back announces addresses a moment before its kube-proxy knows where they lead to. */
    private static void awaitCalm(Load load) {
        Duration second = Duration.ofSeconds(1);
        await().pollInterval(second.multipliedBy(3))
                .atMost(second.multipliedBy(60))
                .until(() -> load.take().failures().isEmpty());
    }

    /** MetalLB can move the address to a returning node whose kube-proxy is behind, so the read may fail for a moment. */
    private void assertNothingLost() {
        await().atMost(Bounds.seconds("pods-ha.max-reconnect-seconds"))
                .ignoreException(UncheckedIOException.class)
                .until(() -> {
                    writes.assertNothingLost();
                    return true;
                });
    }

    /** Everything is ready and each node has its share again. */
    private void awaitWhole() {
        cluster.nodes().forEach(node -> node.awaitReady(true, LIMIT));
        await().atMost(LIMIT)
                .until(() ->
                        ready(CONTROL_PLANE).size() == COPIES && ready(ETCD).size() == COPIES);
    }

    private boolean isAwayFrom(UnderNode node) {
        return ready(CONTROL_PLANE).stream()
                .noneMatch(pod -> node.name().equals(pod.getSpec().getNodeName()));
    }

    private List<Pod> ready(String component) {
        return client
                .pods()
                .inNamespace(NAMESPACE)
                .withLabels(Map.of("hcp.io/tenant", TENANT.name(), "app.kubernetes.io/component", component))
                .list()
                .getItems()
                .stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null && Readiness.isPodReady(pod))
                .toList();
    }

    private static String place(Pod pod) {
        return pod.getMetadata().getName() + " on " + pod.getSpec().getNodeName();
    }

    private static double since(long begun) {
        return (System.nanoTime() - begun) / 1e9;
    }

    @FormatMethod
    private static String text(String format, Object... arguments) {
        return String.format(Locale.ROOT, format, arguments);
    }
}
