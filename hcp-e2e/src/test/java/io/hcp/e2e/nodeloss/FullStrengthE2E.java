package io.hcp.e2e.nodeloss;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadOptions;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.operator.InstalledOperator;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.UnderNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "full-strength",
        method =
                "Under writes, kills the node of the only operator pod, then adds a node and deletes the dead Node; the tenant has `highAvailability`")
class FullStrengthE2E {

    @Test
    void nodeReplaced_tenant_returnsToFullStrength(@TempDir Path directory, TestReporter reporter) throws IOException {
        try (InstalledOperator operator = new InstalledOperator(directory, 3, List.of())) {
            RedundantTenant tenant = new RedundantTenant(operator);
            operator.step("create the tenant", () -> tenant.create(1));
            assertThat(tenant.redundancy()).isEqualTo("Redundant");
            assertThat(operator.terminal()
                            .attempt("kubectl -n tenants scale tcp ha --replicas=2")
                            .output())
                    .contains("highAvailability needs 3 replicas");
            try (Load load = Load.start(tenant.access(), LoadOptions::onlyWrite)) {
                load.awaitWrites(10);
                UnderNode victim = operator.cluster()
                        .node(tenant.operators().get(0).getSpec().getNodeName());
                operator.step("kill the operator's node", () -> kill(tenant, victim, reporter));
                operator.step("replace the node", () -> replace(tenant, victim, reporter));
                load.awaitWrites(10);
                load.stop();
                load.assertNothingLost();
                Figure.publish(reporter, "all " + load.acknowledgedWrites() + " acknowledged writes were stored");
            }
        }
    }

    private static void kill(RedundantTenant tenant, UnderNode victim, TestReporter reporter) {
        long begun = System.nanoTime();
        victim.kill();
        awaitThat(
                () -> RedundantTenant.nodes(tenant.operators()).stream().anyMatch(node -> !node.equals(victim.name())));
        long rescheduled = secondsSince(begun);
        awaitThat(() -> tenant.redundancy().equals("EtcdMemberDown"));
        Figure.publish(
                reporter,
                "the operator ran on another node after %d s, and reported the lost member after %d s"
                        .formatted(rescheduled, secondsSince(begun)));
        assertThat(rescheduled).isLessThanOrEqualTo(Bounds.count("full-strength.max-operator-seconds"));
        awaitThat(() -> tenant.ready(RedundantTenant.REPLICA).size() == 3);
    }

    private static void replace(RedundantTenant tenant, UnderNode victim, TestReporter reporter) {
        UnderCluster cluster = tenant.operator().cluster();
        var _ = cluster.addNode();
        long begun = System.nanoTime();
        cluster.client().nodes().withName(victim.name()).delete();
        awaitThat(() -> tenant.ready(RedundantTenant.MEMBER).size() == 3);
        long replaced = secondsSince(begun);
        tenant.awaitFullStrength(1);
        awaitThat(() -> tenant.redundancy().equals("Redundant"));
        Figure.publish(
                reporter,
                "the member was replaced %d s after the Node's deletion, and the replicas were on three nodes after %d s"
                        .formatted(replaced, secondsSince(begun)));
    }

    private static void awaitThat(Callable<Boolean> condition) {
        await().atMost(RedundantTenant.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(condition);
    }

    private static long secondsSince(long begun) {
        return Duration.ofNanos(System.nanoTime() - begun).toSeconds();
    }
}
