package io.hcp.e2e.nightly.workers;

import static io.hcp.e2e.support.workers.TenantWithNodes.LIMIT;
import static io.hcp.e2e.support.workers.TenantWithNodes.tell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.TenantWorker;
import io.hcp.testbed.under.image.Image;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(name = "older-kubelets", method = "Joins kubelets that are one and three minors older, and one that is newer")
class OlderKubeletsE2E {
    private static final String VERSION = Programs.KUBERNETES_VERSION;
    private static final String EARLIER = "1.35.4";
    private static final String REFUSAL =
            "kubelet v" + VERSION + " is newer than the control plane: install one of 1.35 or older";
    private static final List<String> KUBELETS = List.of(EARLIER, "1.33.13");

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(() -> images());

    private static List<Image> images() {
        List<Image> images = new ArrayList<>(Image.ofAddons(VERSION));
        images.addAll(Image.ofKubernetes(EARLIER));
        Image.ofAddons(EARLIER).stream()
                .filter(image -> images.stream().noneMatch(other -> other.name().equals(image.name())))
                .forEach(images::add);
        return images;
    }

    @Test
    void olderKubelets_join_andRunPods(TestReporter reporter) {
        try (TenantWithNodes tenant = new TenantWithNodes(UNDER.cluster(), VERSION, 1)) {
            tenant.join(VERSION, KUBELETS);
            tenant.shutAndFill();
            assertThat(tenant.pods().names()).hasSize(KUBELETS.size());
            assertPodsWork(tenant);
            Figure.publish(
                    reporter,
                    "with control plane " + VERSION + ", pods ran on kubelets " + String.join(" and ", KUBELETS));
        }
    }

    @Test
    void earlierMinor_takesItsOwnKubelets_andNoNewerOnes(TestReporter reporter) {
        TenantControlPlane older = TenantWithNodes.described(EARLIER, 1).withName("older");
        try (TenantWithNodes tenant = new TenantWithNodes(UNDER.cluster(), older, UnaryOperator.identity())) {
            tenant.join(EARLIER, List.of(EARLIER, EARLIER));
            tenant.shutAndFill();
            assertPodsWork(tenant);

            TenantWorker newer = UNDER.cluster().addWorker(VERSION, EARLIER);
            var _ = newer.join(tenant.tenant().joinToken(Duration.ofMinutes(5)))
                    .orThrow(); // kubeadm does not check the kubelet's version

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(newer.log("kubelet")).contains(REFUSAL));
            tell(REFUSAL);
            assertThat(tenant.kubectl().run("get", "nodes", "--output=name").orThrow())
                    .doesNotContain(newer.name());

            // A Node that already exists is accepted with any kubelet version.
            tenant.kubectl()
                    .apply("{apiVersion: v1, kind: Node, metadata: {name: %s}}".formatted(newer.name()))
                    .orThrow();
            tell(tenant.kubectl()
                    .run(LIMIT, "wait", "node", newer.name(), "--for=condition=Ready", "--timeout=240s")
                    .orThrow());
            Figure.publish(
                    reporter,
                    "with control plane " + EARLIER + ", pods ran on kubelets of the same version, and a " + VERSION
                            + " kubelet was rejected");
        }
    }

    private static void assertPodsWork(TenantWithNodes tenant) {
        tenant.pods().awaitDns();
        tell(tenant.kubectl()
                .run("get", "pods", "--output=wide", "--all-namespaces")
                .orThrow());
    }
}
