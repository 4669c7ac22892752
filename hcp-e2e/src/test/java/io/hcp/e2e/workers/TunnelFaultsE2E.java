package io.hcp.e2e.workers;

import static io.hcp.e2e.support.workers.TenantWithNodes.LIMIT;
import static io.hcp.e2e.support.workers.TenantWithNodes.tell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.api.Condition;
import io.hcp.api.JoinToken;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.workers.AgentProcesses;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.e2e.support.workers.TunnelServers;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.TenantWorker;
import io.hcp.testbed.under.image.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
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
        name = "tunnel-faults",
        method = "Kills Konnectivity agents and servers, cuts off a node, and connects without valid credentials")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TunnelFaultsE2E {
    private static final String VERSION = Programs.KUBERNETES_VERSION;
    private static final int MANY = 50;
    private static final String AGENTS = "--selector=k8s-app=konnectivity-agent";
    private static final String SYSTEM = "--namespace=kube-system";
    private static final String AUDIENCE = "--audience=system:konnectivity-server";

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(() -> Image.ofAddons(VERSION));

    @SuppressWarnings("NullAway.Init")
    private Path files;

    @SuppressWarnings("NullAway.Init")
    private TunnelServers servers;

    @SuppressWarnings("NullAway.Init")
    private TenantWithNodes tenant;

    @SuppressWarnings("NullAway.Init")
    private Kubectl kubectl;

    @BeforeAll
    void prepare(@TempDir Path directory) {
        files = directory;
        servers = new TunnelServers(UNDER.cluster());
        tenant = new TenantWithNodes(UNDER.cluster(), VERSION, 2);
        kubectl = tenant.kubectl();
        tenant.join(VERSION, List.of(VERSION, VERSION));
        tenant.shutAndFill();
        awaitReached();
    }

    @AfterAll
    void close() {
        tenant.close();
    }

    /**
     * Waits until {@code exec} succeeds in all pods five times in a row, and returns the seconds until the first of
     * these.
     */
    private double awaitReached() {
        long begun = System.nanoTime();
        double since = -1;
        int inRow = 0;
        while (inRow < 5) {
            try {
                for (String pod : tenant.pods().names()) {
                    tenant.pods().exec(pod);
                }
                since = inRow++ == 0 ? (System.nanoTime() - begun) / 1e9 : since;
            } catch (Exception e) {
                inRow = 0;
                assertThat(System.nanoTime() - begun).as("%s", e).isLessThan(LIMIT.toNanos());
            }
        }
        return since;
    }

    private void recovers(String from, TestReporter reporter) {
        String figure = String.format(Locale.ROOT, "after %s, `exec` worked again in %.1f s", from, awaitReached());
        tell("recovered: " + figure);
        Figure.publish(reporter, figure);
    }

    @Test
    @Order(1)
    void agents_killed_areBack(TestReporter reporter) {
        kubectl.run("delete", "pod", AGENTS, SYSTEM, "--force", "--grace-period=0")
                .orThrow();
        recovers("all agents were killed", reporter);
    }

    @Test
    @Order(2)
    void servers_killed_areBack(TestReporter reporter) {
        servers.kill();
        recovers("all servers were killed", reporter);
    }

    @Test
    @Order(3)
    void node_cutOffForAMinute_isReachedAgain(TestReporter reporter) {
        TenantWorker worker = tenant.workers().get(0);
        worker.plug(false);
        Duration minute = Duration.ofSeconds(60);
        await().pollDelay(minute).atMost(minute.multipliedBy(2)).until(() -> true);
        assertThat(servers.metric("pending_backend_dials")).allMatch(pending -> pending < MANY);
        worker.plug(true);
        recovers("a node was disconnected for 60 s", reporter);
    }

    @Test
    @Order(4)
    void manyAgents_reconnectingAtOnce_areServed(TestReporter reporter) {
        long before = servers.megabytes();
        AgentProcesses agents = AgentProcesses.start(kubectl, tenant.client(), files, MANY);
        try {
            measureReconnection(before, reporter);
        } finally {
            agents.close();
        }
    }

    private void measureReconnection(long before, TestReporter reporter) {
        awaitAgents(MANY + 2);
        long begun = System.nanoTime();
        servers.kill();
        awaitAgents(MANY + 2);
        double seconds = (System.nanoTime() - begun) / 1e9;
        awaitReached();
        long after = servers.megabytes();
        String figure = String.format(
                Locale.ROOT,
                "%d agents reconnected %.0f s after both servers were killed; each server used at most %d MiB (%d MiB with 2 agents); pending dials per server: %s",
                MANY + 2,
                seconds,
                after,
                before,
                servers.metric("pending_backend_dials"));
        tell(figure);
        Figure.publish(reporter, figure);
        // Dials come in bursts, so one sample can be high. Leaked dials would stay.
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(servers.metric("pending_backend_dials")).allMatch(pending -> pending < 5));
        assertThat(after).isLessThan(before + Bounds.count("tunnel-faults.max-added-mib"));
    }

    private void awaitAgents(long count) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(servers.metric("ready_backend_connections"))
                        .hasSize(2)
                        .allMatch(agents -> agents == count));
    }

    private String token(String account, String... options) {
        return kubectl.run(concat(List.of("create", "token", account, SYSTEM), options))
                .orThrow()
                .strip();
    }

    private static String[] concat(List<String> words, String... more) {
        return Stream.concat(words.stream(), Arrays.stream(more)).toArray(String[]::new);
    }

    @Test
    @Order(5)
    void clientThatIsNotAnAgentOfTheTenant_isRejected(TestReporter reporter) throws IOException {
        awaitAgents(2);
        String neighbours;
        try (Kubectl under = new Kubectl(tenant.cluster().kubeconfig())) {
            under.run("create", "serviceaccount", "konnectivity-agent", SYSTEM).orThrow();
            neighbours = under.run("create", "token", "konnectivity-agent", SYSTEM, AUDIENCE)
                    .orThrow()
                    .strip();
        }
        refused("a neighbour's agent", neighbours);
        refused("another account of the tenant", token("kube-proxy", AUDIENCE));
        refused("a token for the API server", token("konnectivity-agent"));
        // Equivalent to a foreign server, whose certificate comes from another CA.
        String output = refused(
                "an agent that trusts another authority",
                token("konnectivity-agent", AUDIENCE),
                "--ca-cert=/etc/ssl/certs/ca-certificates.crt");
        assertThat(output).contains("certificate signed by unknown authority");
        Figure.publish(reporter, "4 of 4 agents with a wrong token or CA could not connect");
    }

    /** Starts an agent with the given Konnectivity token, asserts that it cannot connect, and returns its error. */
    private String refused(String who, String token, String... flags) throws IOException {
        Path file = Files.writeString(files.resolve("other-token"), token);
        String[] own = concat(List.of("--service-account-token-path=" + file), flags);
        try (AgentProcesses agents = AgentProcesses.start(kubectl, tenant.client(), files, 1, own)) {
            await().atMost(LIMIT).until(() -> agents.log().contains("cannot connect"));
            String output = agents.log()
                    .lines()
                    .filter(line -> line.contains("cannot connect"))
                    .map(line -> line.substring(line.indexOf("cannot connect")))
                    .reduce("", (first, last) -> last);
            tell("refused " + who + ": " + output);
            String status = tenant.tenant()
                    .status()
                    .condition(Condition.NODES_REACHABLE)
                    .map(Condition::message)
                    .orElse("");
            tell("  status of the tenant: " + status);
            assertThat(status).contains("failed to authenticate as an agent of the tenant was rejected: ");
            assertThat(servers.metric("ready_backend_connections")).allMatch(count -> count == 2);
            return output;
        }
    }

    @Test
    @Order(6)
    void join_withARevokedToken_reportsTheInvalidToken(TestReporter reporter) {
        TenantWorker late = tenant.cluster().addWorker(VERSION, VERSION);
        JoinToken token = tenant.tenant().joinToken(Duration.ofMinutes(5));
        tenant.tenant().revokeJoinToken(token.id());
        String output = late.exec(
                        "bash",
                        "-c",
                        "PATH=/etc/under:$PATH timeout 20 " + token.command() + " --ignore-preflight-errors=all -v1")
                .output();
        String reason = output.lines()
                .filter(line -> line.contains(token.id()) || line.contains("JWS"))
                .reduce("", (first, last) -> last);
        tell("revoked token: " + reason.replace(token.token(), token.id() + ".…"));
        assertThat(reason).contains("could not find a JWS signature");
        assertThat(kubectl.run("get", "nodes", "--output=name").orThrow().lines())
                .hasSize(2);
        Figure.publish(reporter, "`kubeadm join` with a revoked token added no node, and reported the invalid token");
    }
}
