package io.hcp.e2e.nodeloss;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.support.operator.InstalledOperator;
import io.hcp.testbed.Programs;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A tenant with {@code highAvailability} on three nodes, and the operator from the chart without a snapshot volume. */
record RedundantTenant(InstalledOperator operator) {

    static final String NAME = "ha";
    static final String REPLICA = "control-plane";
    static final String MEMBER = "etcd";
    static final Duration LIMIT = Duration.ofMinutes(10);

    void create(int operators) {
        operator.run("helm upgrade hcp-operator hcp-operator/chart --namespace hcp-system --reuse-values --wait"
                + " --set snapshots.enabled=false,replicas=" + operators);
        operator.apply(
                "TenantControlPlane",
                NAME,
                "kubernetes: {version: %s}\nhighAvailability: true".formatted(Programs.KUBERNETES_VERSION));
        operator.awaitReady(NAME);
        awaitFullStrength(operators);
    }

    /** Waits until the replicas, the members and the operator's pods are ready, each on a node of its own. */
    void awaitFullStrength(int operators) {
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
            assertThat(nodes(ready(REPLICA))).as("nodes of replicas").hasSize(3);
            assertThat(nodes(ready(MEMBER))).as("nodes of members").hasSize(3);
            assertThat(nodes(operators())).as("nodes of the operator").hasSize(operators);
        });
    }

    static Set<String> nodes(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getSpec().getNodeName()).collect(Collectors.toSet());
    }

    List<Pod> ready(String component) {
        return ready(InstalledOperator.NAMESPACE, "app.kubernetes.io/component", component);
    }

    List<Pod> operators() {
        return ready("hcp-system", "app.kubernetes.io/name", "hcp-operator");
    }

    private List<Pod> ready(String namespace, String label, String value) {
        return operator
                .cluster()
                .client()
                .pods()
                .inNamespace(namespace)
                .withLabel(label, value)
                .list()
                .getItems()
                .stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null && Readiness.isPodReady(pod))
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .toList();
    }

    TenantAccess access() {
        return TenantAccess.of(operator.kubeconfig(NAME));
    }

    /** Returns the reason of condition {@code HighlyAvailable}. */
    String redundancy() {
        return operator.run("kubectl -n tenants get tcp " + NAME
                        + " -o jsonpath='{.status.conditions[?(@.type==\"HighlyAvailable\")].reason}'")
                .strip();
    }
}
