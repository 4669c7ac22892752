package io.hcp.e2e.nodeloss;

import static io.hcp.e2e.support.pods.Screen.tell;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.operator.InstalledOperator;
import io.hcp.e2e.support.pods.PodFaults;
import io.hcp.e2e.support.pods.Screen;
import io.hcp.testbed.under.UnderNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each run hits another node, so the faults also hit the operator, the etcd leader and the node that announces the load
 * balancer's address. {@code -Dhcp.runs} sets the number of runs.
 */
@EndToEnd(
        name = "failover",
        method =
                "With `highAvailability` and two operator replicas, injects each fault three times under 8 requests a second on new connections"
                        + " and 8 on long-lived ones. Half are writes, and a request fails after 3 s. A run starts when the tenant is back at full strength and its etcd members have reconnected. The figures give the start of the last failed request")
class FailoverE2E {

    private static final int RUNS = Integer.getInteger("hcp.runs", 3);
    private static final int OPERATORS = 2;

    /** Longer than the 45 s after which client-go gives up a silent connection. */
    private static final Duration FAULT = Duration.ofSeconds(55);

    /** Injects a fault, and returns the action that ends it. */
    private interface Fault {
        Runnable inject(int run);
    }

    @Test
    void faults_underLoad_loseNothing(@TempDir Path directory, TestReporter reporter) throws IOException {
        try (InstalledOperator operator = new InstalledOperator(directory, 3, List.of())) {
            RedundantTenant tenant = new RedundantTenant(operator);
            operator.step("create the tenant", () -> tenant.create(OPERATORS));
            List<UnderNode> nodes = operator.cluster().nodes();
            Map<String, Fault> faults = new LinkedHashMap<>();
            faults.put("etcd leader lost", run -> cutOffLeader(tenant));
            faults.put("node cut off", onNode(nodes, UnderNode::cutOff, UnderNode::reconnect));
            faults.put("node frozen", onNode(nodes, UnderNode::freeze, UnderNode::thaw));
            faults.put("node killed", onNode(nodes, UnderNode::kill, UnderNode::start));
            faults.put(
                    "API server hangs",
                    run -> hang(tenant.ready(RedundantTenant.REPLICA).get(run)));
            SoftAssertions losses = new SoftAssertions();
            faults.forEach((name, fault) -> operator.step(name, () -> measure(tenant, name, fault, reporter, losses)));
            losses.assertAll();
            Figure.publish(reporter, "no acknowledged write and no watch event was lost");
        }
    }

    private static Fault onNode(List<UnderNode> nodes, Consumer<UnderNode> fault, Consumer<UnderNode> repair) {
        return run -> {
            fault.accept(nodes.get(run));
            return () -> {
                repair.accept(nodes.get(run));
                nodes.get(run).awaitReady(true, RedundantTenant.LIMIT);
            };
        };
    }

    private static Runnable hang(Pod replica) {
        PodFaults server = PodFaults.of(replica.getStatus().getPodIP(), "kube-apiserver");
        server.signal("STOP");
        return () -> server.signal("CONT");
    }

    private static Runnable cutOffLeader(RedundantTenant tenant) {
        PodFaults leader = tenant.ready(RedundantTenant.MEMBER).stream()
                .map(pod -> pod.getStatus().getPodIP())
                .filter(FailoverE2E::leads)
                .map(address -> PodFaults.of(address, "etcd"))
                .findFirst()
                .orElseThrow();
        leader.cutOff();
        return leader::reconnect;
    }

    private static boolean leads(String member) {
        try (InputStream metrics =
                URI.create("http://" + member + ":2381/metrics").toURL().openStream()) {
            return new String(metrics.readAllBytes(), StandardCharsets.UTF_8).contains("\netcd_server_is_leader 1");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void measure(
            RedundantTenant tenant, String name, Fault fault, TestReporter reporter, SoftAssertions losses) {
        List<LoadResult> results = IntStream.range(0, RUNS)
                .mapToObj(run -> run(tenant, fault, run, losses))
                .toList();
        Figure.publish(
                reporter,
                "%s: %s; %s"
                        .formatted(
                                name,
                                describe("new", results, LoadResult.Connection.NEW),
                                describe("long-lived", results, LoadResult.Connection.LONG_LIVED)));
        Figure.goalAtMost(
                reporter,
                "failover.goal-seconds",
                results.stream()
                        .mapToDouble(result -> result.on(LoadResult.Connection.NEW)
                                        .lastFailure()
                                        .toMillis()
                                / 1e3)
                        .max()
                        .orElseThrow());
    }

    private static String describe(String kind, List<LoadResult> results, LoadResult.Connection connection) {
        List<LoadResult> runs =
                results.stream().map(result -> result.on(connection)).toList();
        return "on %s connections %s of %d failed, the last in second %s"
                .formatted(
                        kind,
                        runs.stream().map(run -> "" + run.failures().size()).collect(Collectors.joining(" / ")),
                        runs.get(0).requests(),
                        runs.stream()
                                .map(run -> "" + run.lastFailure().toSeconds())
                                .collect(Collectors.joining(" / ")));
    }

    /**
     * A member that was cut off is ready as soon as it hears the leader. Its connection to the other follower resumes
     * only with the next TCP retransmission, and until then the leader's loss would be a second fault.
     */
    private static void awaitPeerConnections(RedundantTenant tenant) {
        List<String> addresses = tenant.ready(RedundantTenant.MEMBER).stream()
                .map(pod -> pod.getStatus().getPodIP())
                .toList();
        for (String address : addresses) {
            PodFaults member = PodFaults.of(address, "etcd");
            await().atMost(RedundantTenant.LIMIT)
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> addresses.stream().noneMatch(member::retransmitsTo));
        }
    }

    private static LoadResult run(RedundantTenant tenant, Fault fault, int run, SoftAssertions losses) {
        try (Load load = Load.start(
                tenant.access(),
                options -> options.newConnections(8)
                        .longLived(8)
                        .writeEvery(2)
                        .watches(3)
                        .timeout(Duration.ofSeconds(3)))) {
            await().atMost(RedundantTenant.LIMIT)
                    .pollInterval(Duration.ofSeconds(5))
                    .until(() -> load.take().failures().isEmpty());
            Runnable repair = fault.inject(run);
            long begun = System.nanoTime();
            load.take();
            await().atMost(RedundantTenant.LIMIT)
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> tenant.ready(RedundantTenant.REPLICA).size() < 3
                            || System.nanoTime() - begun > FAULT.toNanos());
            Duration unready = Duration.ofNanos(System.nanoTime() - begun);
            await().atMost(RedundantTenant.LIMIT).until(() -> System.nanoTime() - begun > FAULT.toNanos());
            LoadResult result = load.stop();
            tell("a replica was unready after " + unready.toSeconds() + " s; " + result);
            result.on(LoadResult.Connection.NEW)
                    .failuresAfter(Bounds.seconds("failover.goal-seconds"))
                    .forEach(Screen::tell);
            repair.run();
            tenant.awaitFullStrength(OPERATORS);
            awaitPeerConnections(tenant);
            await().atMost(RedundantTenant.LIMIT)
                    .ignoreException(UncheckedIOException.class)
                    .until(() -> {
                        try {
                            load.assertNothingLost();
                        } catch (AssertionError | ConditionTimeoutException e) {
                            tell(e.getMessage() + "; watches listed again " + load.relists() + " times");
                            losses.fail(e);
                        }
                        return true;
                    });
            return result;
        }
    }
}
