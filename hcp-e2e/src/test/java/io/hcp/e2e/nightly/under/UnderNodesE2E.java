package io.hcp.e2e.nightly.under;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.Outside;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.UnderClusterExtension;
import io.hcp.testbed.under.UnderNode;
import io.hcp.testbed.under.host.Names;
import io.hcp.testbed.under.image.Image;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(name = "under-nodes", method = "Adds, drains, freezes, kills and cuts off nodes of the test cluster")
@TestMethodOrder(MethodOrderer.MethodName.class)
class UnderNodesE2E {
    private static final int REPLICAS = 8;
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofSeconds(2);

    @RegisterExtension
    static final UnderClusterExtension UNDER = UnderClusterExtension.shared();

    private final UnderCluster cluster = UNDER.cluster();
    private final KubernetesClient client = cluster.client();

    @BeforeAll
    static void startWeb() {
        Web.apply(UNDER.cluster().client(), Web.deployment("web", REPLICAS, ""));
        Web.apply(UNDER.cluster().client(), Web.loadBalancer());
    }

    @BeforeEach
    void awaitWeb() {
        await().atMost(SOON)
                .until(() -> Web.ready(client).size() == REPLICAS
                        && !Web.address(client).isEmpty());
    }

    @Test
    void addresses_fromEverywhere_answer(TestReporter reporter) {
        String clusterIp = client.services()
                .inNamespace("default")
                .withName("web")
                .get()
                .getSpec()
                .getClusterIP();
        int nodePort = client.services()
                .inNamespace("default")
                .withName("web")
                .get()
                .getSpec()
                .getPorts()
                .get(0)
                .getNodePort();
        Pod pod = Web.ready(client).get(0);
        UnderNode node = cluster.node(pod.getSpec().getNodeName());
        assertThat(get(List.of(), clusterIp))
                .as("this machine reaches the ClusterIP")
                .isTrue();
        assertThat(get(List.of(), pod.getStatus().getPodIP() + ":8080"))
                .as("this machine reaches the pod")
                .isTrue();
        try (Outside outside = cluster.outside()) {
            assertThat(get(outside.command(), Web.address(client)))
                    .as("an external client reaches the load balancer")
                    .isTrue();
            for (UnderNode each : cluster.nodes()) {
                assertThat(get(outside.command(), each.address() + ":" + nodePort))
                        .as("an external client reaches the NodePort")
                        .isTrue();
            }
            assertThat(get(outside.command(), clusterIp))
                    .as("an external client reaches the ClusterIP")
                    .isFalse();
        }
        String output = Web.run(client, pod, "wget", "-qO-", "http://web.default.svc.cluster.local");
        assertThat(output).startsWith("web-");
        assertThat(Web.run(client, pod, "wget", "-qO-", "http://" + Web.address(client)))
                .startsWith("web-");
        assertThat(node.exec("hostname").orThrow()).contains(node.name());
        tell("names, ClusterIP, NodePort on each node and load balancer answer", System.nanoTime());
        Figure.publish(reporter, "a Service was reachable by DNS name, ClusterIP, NodePort and LoadBalancer");
    }

    @Test
    void added_runsWhatTheOthersRun(TestReporter reporter) {
        cluster.importImage(Image.of("example.test/own:1", Programs.provide("etcd"), "etcd"));
        long begun = System.nanoTime();
        UnderNode added = cluster.addNode();
        double seconds = tell("node " + added + " added and ready", begun);
        Web.apply(client, """
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: own, namespace: default}
                spec:
                  selector: {matchLabels: {name: own}}
                  template:
                    metadata: {labels: {name: own}}
                    spec:
                      containers:
                      - {name: own, image: "example.test/own:1", args: [--data-dir=/tmp/etcd]}
                """);
        await().atMost(SOON).until(() -> ownReady() == cluster.nodes().size());
        tell("an image made from a binary runs on all " + cluster.nodes().size() + " nodes", begun);
        Figure.publish(reporter, String.format(Locale.ROOT, "adding a node took %.1f s", seconds));
    }

    private int ownReady() {
        return client.apps()
                .daemonSets()
                .inNamespace("default")
                .withName("own")
                .get()
                .getStatus()
                .getNumberReady();
    }

    @Test
    void cutOff_reconnected_comesBack(TestReporter reporter) {
        UnderNode node = cluster.nodes().get(1);
        Pod pod = Web.readyOn(client, node).get(0);
        List<String> restarts = Web.restarts(client);
        assertThat(resolvesHost(node)).isTrue();
        long begun = System.nanoTime();
        node.cutOff();
        assertThat(pings(node)).isFalse();
        assertThat(resolvesHost(node)).as("the host answers the node's ARP").isFalse();
        assertThat(node.exec("pgrep", "httpd").output())
                .as("the node's pods keep running")
                .isNotBlank();
        node.awaitReady(false, SOON);
        double noticed = tell("cut off: not ready", begun);
        begun = System.nanoTime();
        node.reconnect();
        node.awaitReady(true, SOON);
        double back = tell("reconnected: ready", begun);
        await().atMost(SOON).until(() -> get(List.of(), pod.getStatus().getPodIP() + ":8080"));
        assertThat(Web.restarts(client)).isEqualTo(restarts);
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "a disconnected node became NotReady after %.0f s, and Ready %.0f s after reconnecting",
                        noticed,
                        back));
    }

    @Test
    void drained_respectsBudgets() {
        UnderNode node = cluster.nodes().get(2);
        Web.apply(client, """
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: web, namespace: default}
                spec: {minAvailable: %d, selector: {matchLabels: {app: web}}}
                """.formatted(REPLICAS));
        CommandLine.Result refused = node.drain(Duration.ofSeconds(8));
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("violate the pod's disruption budget");
        client.policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace("default")
                .withName("web")
                .delete();
        long begun = System.nanoTime();
        assertThat(node.drain(SOON).exitCode()).isZero();
        assertThat(Web.readyOn(client, node)).isEmpty();
        tell("drained once its budget allowed it", begun);
        awaitWeb();
        node.uncordon();
    }

    @Test
    void frozen_thawed_resumes(TestReporter reporter) {
        UnderNode node = cluster.nodes().get(3);
        Pod pod = Web.readyOn(client, node).get(0);
        List<String> restarts = Web.restarts(client);
        long begun = System.nanoTime();
        node.freeze();
        assertThat(pings(node)).as("the frozen node responds to ping").isTrue();
        assertThat(get(List.of(), pod.getStatus().getPodIP() + ":8080")).isFalse();
        node.awaitReady(false, SOON);
        double noticed = tell("frozen: not ready", begun);
        begun = System.nanoTime();
        node.thaw();
        node.awaitReady(true, SOON);
        double back = tell("thawed: ready", begun);
        await().atMost(SOON).until(() -> get(List.of(), pod.getStatus().getPodIP() + ":8080"));
        assertThat(Web.restarts(client)).isEqualTo(restarts);
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "a frozen node became NotReady after %.0f s, and Ready %.0f s after thawing",
                        noticed,
                        back));
    }

    @Test
    void killed_started_comesBack(TestReporter reporter) {
        UnderNode node = announcing();
        String address = Web.address(client);
        List<String> cgroups = containerCgroups(node);
        assertThat(cgroups).isNotEmpty();
        String mac = macAddress(node);
        assertThatThrownBy(node::start).hasMessageContaining("already powered on");
        try (Outside outside = cluster.outside()) {
            assertThat(get(outside.command(), address)).isTrue();
            long begun = System.nanoTime();
            node.kill();
            assertThat(pings(node)).isFalse();
            await().atMost(SOON).until(() -> get(outside.command(), address));
            double moved = tell("killed: another node announces the load balancer's address", begun);
            node.awaitReady(false, SOON);
            double noticed = tell("killed: not ready", begun);
            begun = System.nanoTime();
            node.start();
            assertThat(containerCgroups(node))
                    .as("cgroups from before the power-off")
                    .doesNotContainAnyElementsOf(cgroups);
            // Right after the start, the reported status can still be stale.
            await().atMost(SOON)
                    .until(() -> node.isReady() && !Web.readyOn(client, node).isEmpty());
            assertThat(macAddress(node)).isEqualTo(mac);
            double back = tell("started: it is ready and so are its pods", begun);
            Figure.publish(
                    reporter,
                    String.format(
                            Locale.ROOT,
                            "a killed node's load balancer address moved after %.0f s; the node became NotReady after %.0f s, and ran a ready pod %.0f s after its restart",
                            moved,
                            noticed,
                            back));
        }
    }

    private static String macAddress(UnderNode node) {
        return node.exec("ip", "-brief", "link", "show", "eth0").orThrow().replaceFirst("(?s).* (\\S{17}) .*", "$1");
    }

    /** Returns the cgroups of the node's containers, which are named after the 64 hex digits of a container ID. */
    private List<String> containerCgroups(UnderNode node) {
        String pattern = ".*/" + Names.namespace(cluster.nodes().indexOf(node) + 1) + "/.*/[0-9a-f]{64}";
        List<String> find = List.of("find", "/sys/fs/cgroup", "-regextype", "egrep", "-regex", pattern);
        return CommandLine.run(SOON, Map.of(), find)
                .output()
                .lines()
                .filter(line -> line.matches(pattern))
                .toList();
    }

    /** The node that MetalLB chose for the Service. */
    private UnderNode announcing() {
        String message =
                client
                        .v1()
                        .events()
                        .inNamespace("default")
                        .withField("reason", "nodeAssigned")
                        .list()
                        .getItems()
                        .stream()
                        .reduce((first, last) -> last)
                        .orElseThrow()
                        .getMessage();
        return cluster.nodes().stream()
                .filter(node -> message.contains("\"" + node.name() + "\""))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void volumes_keepDataUntilTheClaimIsDeleted() {
        Web.apply(client, Web.claim() + Web.volumePod("one", "echo kept >/data/file; exec sleep 1000"));
        await().atMost(SOON)
                .until(() ->
                        client.pods().inNamespace("default").withName("one").isReady());
        client.pods().inNamespace("default").withName("one").withGracePeriod(0).delete();
        Web.apply(client, Web.volumePod("two", "exec sleep 1000"));
        await().atMost(SOON)
                .until(() ->
                        client.pods().inNamespace("default").withName("two").isReady());
        Pod two = client.pods().inNamespace("default").withName("two").get();
        assertThat(Web.run(client, two, "cat", "/data/file")).contains("kept");
        String volume = client.persistentVolumeClaims()
                .inNamespace("default")
                .withName("data")
                .get()
                .getSpec()
                .getVolumeName();
        client.resource(two).withGracePeriod(0).delete();
        client.persistentVolumeClaims().inNamespace("default").withName("data").delete();
        await().atMost(SOON)
                .until(() -> client.persistentVolumes()
                        .withName(volume)
                        .get()
                        .getStatus()
                        .getPhase()
                        .equals("Available"));
        String node = two.getSpec().getNodeName();
        assertThat(cluster.node(node).exec("ls", "/var/lib/volumes/" + volume).orThrow())
                .isEmpty();
        tell("a volume kept its file for the next pod, and none for the next claim", System.nanoTime());
    }

    private static boolean get(List<String> prefix, String address) {
        return run(prefix, "busybox", "wget", "-qO-", "http://" + address);
    }

    private static boolean pings(UnderNode node) {
        return run(List.of(), "busybox", "ping", "-c", "1", "-W", "1", node.address());
    }

    private boolean resolvesHost(UnderNode node) {
        CommandLine.Result result =
                node.exec("busybox", "arping", "-c", "1", "-w", "1", "-I", "eth0", cluster.hostAddress());
        return result.exitCode() == 0;
    }

    private static boolean run(List<String> prefix, String... command) {
        List<String> words = new ArrayList<>(prefix);
        words.addAll(List.of(command));
        return CommandLine.run(SHORT.plusSeconds(1), Map.of(), words).exitCode() == 0;
    }

    private static double tell(String what, long since) {
        double seconds = (System.nanoTime() - since) / 1e9;
        System.out.printf(Locale.ROOT, "  %s after %.1f s%n", what, seconds);
        return seconds;
    }
}
