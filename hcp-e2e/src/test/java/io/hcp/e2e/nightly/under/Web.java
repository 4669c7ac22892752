package io.hcp.e2e.nightly.under;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.hcp.testbed.under.UnderNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Manifests and helpers for web servers that respond with their pod's name, and for volumes. */
final class Web {
    private Web() {}

    /** Returns a Deployment of web servers. With an empty node selector, its pods run on any node. */
    static String deployment(String name, int replicas, String nodeSelector) {
        return """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %1$s, namespace: default}
                spec:
                  replicas: %2$d
                  selector: {matchLabels: {app: web, name: %1$s}}
                  template:
                    metadata: {labels: {app: web, name: %1$s}}
                    spec:
                      nodeSelector: {%3$s}
                      terminationGracePeriodSeconds: 1
                      topologySpreadConstraints:
                      - maxSkew: 1
                        topologyKey: kubernetes.io/hostname
                        whenUnsatisfiable: ScheduleAnyway
                        labelSelector: {matchLabels: {name: %1$s}}
                      containers:
                      - name: web
                        image: busybox:1
                        command: [sh, -c, "hostname >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"]
                        readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 2}
                """.formatted(name, replicas, nodeSelector);
    }

    /** Returns a LoadBalancer Service that selects all web servers. */
    static String loadBalancer() {
        return """
                apiVersion: v1
                kind: Service
                metadata: {name: web, namespace: default}
                spec:
                  type: LoadBalancer
                  selector: {app: web}
                  ports: [{port: 80, targetPort: 8080}]
                """;
    }

    static void apply(KubernetesClient client, String yaml) {
        for (HasMetadata object : client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .items()) {
            client.resource(object).serverSideApply();
        }
    }

    /** Returns the web server pods that are ready. */
    static List<Pod> ready(KubernetesClient client) {
        return client.pods().inNamespace("default").withLabel("app", "web").list().getItems().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .filter(Readiness::isPodReady)
                .toList();
    }

    static List<Pod> readyOn(KubernetesClient client, UnderNode node) {
        return ready(client).stream()
                .filter(pod -> node.name().equals(pod.getSpec().getNodeName()))
                .toList();
    }

    /** Describes each container in the cluster that has restarted, with its pod, node and restart count. */
    static List<String> restarts(KubernetesClient client) {
        return client.pods().inAnyNamespace().list().getItems().stream()
                .flatMap(pod -> pod.getStatus().getContainerStatuses().stream()
                        .filter(container -> container.getRestartCount() > 0)
                        .map(container -> describe(pod, container)))
                .toList();
    }

    private static String describe(Pod pod, ContainerStatus container) {
        return "%s of %s/%s on %s: %d restarts"
                .formatted(
                        container.getName(),
                        pod.getMetadata().getNamespace(),
                        pod.getMetadata().getName(),
                        pod.getSpec().getNodeName(),
                        container.getRestartCount());
    }

    /** Returns the load balancer address of the Service, or an empty string if it has none yet. */
    static String address(KubernetesClient client) {
        return client
                .services()
                .inNamespace("default")
                .withName("web")
                .get()
                .getStatus()
                .getLoadBalancer()
                .getIngress()
                .stream()
                .map(ingress -> ingress.getIp())
                .findFirst()
                .orElse("");
    }

    static String claim() {
        return """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data, namespace: default}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                ---
                """;
    }

    static String volumePod(String name, String script) {
        return """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: default}
                spec:
                  containers:
                  - {name: c, image: "busybox:1", command: [sh, -c, "%s"], volumeMounts: [{name: d, mountPath: /data}]}
                  volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]
                """.formatted(name, script);
    }

    /** Runs a command in a pod, and returns its output. */
    static String run(KubernetesClient client, Pod pod, String... command) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try (ExecWatch exec = client.pods().resource(pod).writingOutput(output).exec(command)) {
            var _ = exec.exitCode().orTimeout(20, TimeUnit.SECONDS).join();
        }
        return output.toString(StandardCharsets.UTF_8);
    }
}
