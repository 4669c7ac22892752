package io.hcp.e2e.workers;

import static io.hcp.e2e.support.workers.TenantWithNodes.LIMIT;
import static io.hcp.e2e.support.workers.TenantWithNodes.tell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.hcp.api.Condition;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.TenantWorker;
import io.hcp.testbed.under.image.Image;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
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
        name = "tunnel",
        method =
                "Joins two nodes that accept no inbound connection, and calls them through Konnectivity during a rollout")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TunnelE2E {
    private static final String VERSION = Programs.KUBERNETES_VERSION;

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(() -> Image.ofAddons(VERSION));

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path files;

    @SuppressWarnings("NullAway.Init")
    private TenantWithNodes tenant;

    @SuppressWarnings("NullAway.Init")
    private Kubectl kubectl;

    @BeforeAll
    void prepare() {
        tenant = new TenantWithNodes(UNDER.cluster(), VERSION, 3);
        kubectl = tenant.kubectl();
    }

    @AfterAll
    void close() {
        tenant.close();
    }

    @Test
    @Order(1)
    void machines_join_andAreReady(TestReporter reporter) {
        long begun = System.nanoTime();
        tenant.join(VERSION, List.of(VERSION, VERSION));
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "%d nodes started, joined and became ready in %.1f s",
                        tenant.workers().size(),
                        (System.nanoTime() - begun) / 1e9));
    }

    @Test
    @Order(2)
    void nodesWithoutInboundConnections_areReached() {
        tenant.shutAndFill();
        for (String pod : tenant.pods().names()) {
            assertThat(kubectl.run("logs", pod).orThrow()).contains("begun");
        }
        tenant.pods().awaitDns();
        tell("exec, logs, DNS and Services work");
        Condition reachable = tenant.hcp()
                .get("acme")
                .orElseThrow()
                .status()
                .condition(Condition.NODES_REACHABLE)
                .orElseThrow();
        tell(reachable.toString());
        assertThat(reachable.message()).isEqualTo("connected agents per Konnectivity server: 2, servers: 3");
    }

    @Test
    @Order(3)
    void otherConnectionsFromApiServers_work() throws IOException {
        String pod = tenant.pods().names().get(0);
        assertThat(kubectl.run(Duration.ofSeconds(4), "logs", "--follow", "ticker")
                        .output()
                        .lines()
                        .count())
                .as("lines followed in 4 s")
                .isGreaterThan(2);
        Path file = Files.writeString(files.resolve("copied"), "by kubectl cp");
        String copied = kubectl.run("cp", file.toString(), pod + ":/tmp/copied").orThrow();
        assertThat(kubectl.run("exec", pod, "--", "cat", "/tmp/copied").orThrow())
                .as(copied)
                .isEqualTo("by kubectl cp");
        try (LocalPortForward forward =
                tenant.client().pods().inNamespace("default").withName(pod).portForward(8080)) {
            URL url = URI.create("http://127.0.0.1:" + forward.getLocalPort() + "/")
                    .toURL();
            assertThat(new String(url.openStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("web-");
        }
        tell("logs --follow, cp and port-forward work");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(
                                kubectl.run("top", "pod", pod, "--no-headers").output())
                        .startsWith(pod));
        tell(kubectl.run("top", "nodes").orThrow());
        tell(kubectl.run("get", "apiservice", "v1beta1.metrics.k8s.io").orThrow());
    }

    @Test
    @Order(4)
    void webhookInAPod_isCalled() {
        Webhook.deploy(kubectl);
        tell(tenant.rollout(Webhook.NAMESPACE, "deployment/controller"));
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(
                                kubectl.apply(Webhook.pool("198.51.100.0/24")).output())
                        .contains("created"));
        String refused = kubectl.apply(Webhook.pool("no address")).output();
        assertThat(refused).contains(Webhook.REFUSAL);
        tell(refused.substring(refused.indexOf(Webhook.REFUSAL)));
    }

    /** During a rollout, every replica that receives requests must be able to reach the nodes. */
    @Test
    @Order(5)
    void controlPlaneRolled_callsToNodes_succeed(TestReporter reporter) throws Exception {
        String pod = tenant.pods().names().get(0);
        try (RepeatedCall exec = new RepeatedCall("exec", () -> tenant.pods().exec(pod));
                RepeatedCall create = new RepeatedCall("create behind a webhook", this::create)) {
            TenantControlPlane changed = tenant.hcp()
                    .get("acme")
                    .orElseThrow()
                    .spec()
                    .withControlPlane(
                            plane -> plane.apiServer(server -> server.putExtraArg("max-requests-inflight", "401")));
            tenant.hcp().apply(changed).awaitReady(LIMIT);
            List<String> failures = new ArrayList<>(exec.end());
            failures.addAll(create.end());
            Figure.publish(
                    reporter, "during a rollout of 3 replicas, " + failures.size() + " calls to the nodes failed");
            assertThat(failures).hasSize(0);
        }
    }

    private GenericKubernetesResource create() {
        GenericKubernetesResource pool = Serialization.unmarshal(
                Webhook.pool("203.0.113.0/24").replace("name: pool", "generateName: pool-"),
                GenericKubernetesResource.class);
        return tenant.client()
                .genericKubernetesResources("metallb.io/v1beta1", "IPAddressPool")
                .resource(pool)
                .dryRun()
                .create();
    }

    @Test
    @Order(6)
    void packetsToNodes_neverBypassKonnectivity(TestReporter reporter) {
        long dropped =
                tenant.workers().stream().mapToLong(TenantWorker::dropped).sum();
        Figure.publish(reporter, dropped + " packets to the nodes bypassed Konnectivity");
        assertThat(dropped).isZero();
    }
}
