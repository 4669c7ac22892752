package io.hcp.e2e.support.workers;

import static io.hcp.e2e.support.workers.TenantWithNodes.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.under.image.Image;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Pods on a tenant's nodes that serve their own names over HTTP, behind the Service {@code web}.
 *
 * @param kubectl a kubectl for an administrator of the tenant
 * @param client a client for the same administrator
 */
public record SamplePods(Kubectl kubectl, KubernetesClient client) {
    /** Two web servers, on different nodes if the tenant has two, and a pod that logs continuously. */
    private static final String WEB = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: 2
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  terminationGracePeriodSeconds: 0
                  topologySpreadConstraints:
                  - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule,
                     labelSelector: {matchLabels: {app: web}}}
                  containers:
                  - name: web
                    image: %1$s
                    command: [sh, -c, "echo begun; mkdir -p /tmp/w; hostname > /tmp/w/index.html; exec httpd -f -p 8080 -h /tmp/w"]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: ticker}
            spec:
              terminationGracePeriodSeconds: 0
              containers:
              - name: ticker
                image: %1$s
                command: [sh, -c, "while :; do date; sleep 0.5; done"]
            """.formatted(Image.BUSYBOX);

    public void create() {
        var _ = kubectl.apply(WEB).orThrow();
    }

    public List<String> names() {
        return kubectl.run("get", "pods", "--selector=app=web", "--output=name")
                .orThrow()
                .lines()
                .map(name -> name.substring("pod/".length()))
                .toList();
    }

    /** Runs {@code true} in a pod, and throws unless it exits with 0. */
    public int exec(String pod) throws Exception {
        try (ExecWatch watch = client.pods()
                .inNamespace("default")
                .withName(pod)
                .redirectingOutput()
                .exec("true")) {
            int code = watch.exitCode().get(20, TimeUnit.SECONDS);
            if (code != 0) {
                throw new IllegalStateException("exit code " + code);
            }
            return code;
        }
    }

    /** Asserts that {@code kubectl exec} works in both pods. */
    public void assertReached() {
        assertThat(names())
                .hasSize(2)
                .allSatisfy(pod -> assertThat(
                                kubectl.run("exec", pod, "--", "hostname").output())
                        .isEqualTo(pod + "\n"));
    }

    /** Waits until each pod reaches the Service {@code web} by its DNS name. */
    public void awaitDns() {
        for (String pod : names()) {
            String[] wget = {"exec", pod, "--", "timeout", "5", "wget", "-qO-", "http://web.default.svc.cluster.local"};
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(kubectl.run(wget).output()).startsWith("web-"));
        }
    }
}
