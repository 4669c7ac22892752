package io.hcp.e2e.cost;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.hcp.testbed.Programs;
import java.time.Duration;
import java.util.List;

/** Changes the pods of tenants that have one replica and one etcd member, without the library. */
record Workloads(KubernetesClient client, String namespace) {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** Edits the workloads directly. No process may reconcile the tenant, since it would revert the change. */
    void giveKubeadmsFlags(String tenant) {
        KubeadmFlags kubeadm = KubeadmFlags.of(minor());
        client.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withName(tenant + "-etcd")
                .accept(etcd ->
                        etcd.getSpec().getTemplate().getSpec().getContainers().forEach(kubeadm::apply));
        client.apps()
                .deployments()
                .inNamespace(namespace)
                .withName(tenant)
                .accept(plane ->
                        plane.getSpec().getTemplate().getSpec().getContainers().forEach(kubeadm::apply));
        await().atMost(LIMIT)
                .until(() -> pods(tenant).stream()
                        .anyMatch(pod ->
                                pod.getSpec().getContainers().get(0).getEnv().isEmpty() && Readiness.isPodReady(pod)));
    }

    void restart(List<String> tenants) {
        List<Pod> before =
                tenants.stream().flatMap(tenant -> pods(tenant).stream()).toList();
        List<String> uids =
                before.stream().map(pod -> pod.getMetadata().getUid()).toList();
        before.forEach(pod -> client.resource(pod).withGracePeriod(1).delete());
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> tenants.stream()
                        .map(this::pods)
                        .allMatch(pods -> pods.size() == 2
                                && pods.stream()
                                        .allMatch(pod -> Readiness.isPodReady(pod)
                                                && !uids.contains(
                                                        pod.getMetadata().getUid()))));
    }

    List<Pod> pods(String tenant) {
        return client.pods()
                .inNamespace(namespace)
                .withLabel("hcp.io/tenant", tenant)
                .list()
                .getItems();
    }

    private static String minor() {
        String version = Programs.KUBERNETES_VERSION;
        return version.substring(0, version.lastIndexOf('.'));
    }
}
