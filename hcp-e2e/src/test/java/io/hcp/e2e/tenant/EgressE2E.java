package io.hcp.e2e.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.UnderClusterExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs two web servers as pods beside a tenant. The spec has an egress exception for the first, which proves that each
 * route works when it is allowed.
 */
@EndToEnd(
        name = "egress",
        method = "Makes a tenant's API servers call pods of the under cluster, with NetworkPolicies enforced")
class EgressE2E {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int PORT = 8000;

    /** The error of an API server that connected to a plain HTTP server. */
    private static final String REACHED = "server gave HTTP response to HTTPS client";

    /** An unscheduled pod. An administrator can set its IP address by patching its status. */
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: way}
            spec: {containers: [{name: a, image: "busybox:1"}]}
            """;

    @RegisterExtension
    static final UnderClusterExtension UNDER =
            UnderClusterExtension.shared(options -> options.nodes(2).networkPolicies());

    private final KubernetesClient under = UNDER.cluster().client();

    private String start(String name) {
        try (Kubectl kubectl = new Kubectl(UNDER.cluster().kubeconfig())) {
            await().atMost(LIMIT)
                    .until(() -> kubectl.apply(serverManifest(name)).exitCode()
                            == 0); // the default ServiceAccount may not exist yet
            var _ = kubectl.run(LIMIT, "wait", "pod/" + name, "--for=condition=Ready", "--timeout=120s")
                    .orThrow();
        }
        Pod pod = under.pods().inNamespace("default").withName(name).get();
        return pod.getStatus().getPodIP();
    }

    private static String serverManifest(String name) {
        return """
            apiVersion: v1
            kind: Pod
            metadata: {name: %s}
            spec:
              terminationGracePeriodSeconds: 1
              containers:
              - {name: web, image: "busybox:1", command: [sh, -c, "echo reached >/tmp/index.html; exec httpd -f -p 8000 -h /tmp"]}
            """.formatted(name);
    }

    @Test
    void requestsOfATenantAdmin_toPodsOfTheUnderCluster_areBlocked(TestReporter reporter) {
        String needed = start("needed");
        String other = start("other");
        Tenants.createNamespace(under, "tenants");
        try (Tenants tenants = new Tenants(UNDER.cluster(), "tenants", "egress")) {
            tenants.hcp().install();
            TenantControlPlane acme = TenantControlPlane.builder()
                    .name("acme")
                    .kubernetesVersion(Programs.KUBERNETES_VERSION)
                    .controlPlane(plane -> plane.replicas(1))
                    .networkProfile(network -> network.egressExceptions(needed + "/32"))
                    .build();
            ControlPlane restricted = tenants.hcp().apply(acme).awaitReady(LIMIT);
            List<String> lines = new ArrayList<>();
            try (Kubectl administrator = new Kubectl(restricted.kubeconfig(k -> k.user("administrator")))) {
                assertThat(ways(administrator, needed, lines))
                        .containsOnly(true)
                        .hasSize(3);
                assertThat(ways(administrator, other, lines))
                        .containsOnly(false)
                        .hasSize(3);
            }
            lines.forEach(System.out::println);
            Figure.publish(
                    reporter,
                    "a pod proxy, an aggregated API and a webhook each reached a server listed in `egressExceptions`, and none of the 3 reached an unlisted server");
        }
    }

    /** Returns whether the API server reached the server through a pod proxy, an aggregated API and a webhook. */
    private static List<Boolean> ways(Kubectl administrator, String server, List<String> lines) {
        List<Boolean> reached = List.of(
                byPodProxy(administrator, server),
                byAggregatedApi(administrator, server),
                byWebhook(administrator, server));
        lines.add("  %s: pod proxy %s, aggregated API %s, webhook %s"
                .formatted(server, reached.get(0), reached.get(1), reached.get(2)));
        return reached;
    }

    private static boolean byPodProxy(Kubectl administrator, String server) {
        await().atMost(LIMIT).until(() -> administrator.apply(POD).exitCode() == 0);
        String status = "{\"status\": {\"podIP\": \"%1$s\", \"podIPs\": [{\"ip\": \"%1$s\"}]}}".formatted(server);
        var _ = administrator
                .run("patch", "pod", "way", "--subresource=status", "--patch=" + status)
                .orThrow();
        String answer = administrator
                .run("get", "--raw", "/api/v1/namespaces/default/pods/way:" + PORT + "/proxy/")
                .output();
        var _ = administrator
                .run("delete", "pod", "way", "--force", "--grace-period=0")
                .output();
        return answer.equals("reached\n");
    }

    private static boolean byAggregatedApi(Kubectl administrator, String server) {
        var _ = administrator.apply(aggregatedApiManifest(server)).orThrow();
        String[] condition = {
            "get",
            "apiservice",
            "v1.way.example.com",
            "--output=jsonpath={.status.conditions[?(@.type=='Available')].message}"
        };
        await().atMost(LIMIT).until(() -> administrator.run(condition).output().contains(server));
        String message = administrator.run(condition).output();
        var _ = administrator.run("delete", "apiservice", "v1.way.example.com").orThrow();
        return message.contains(REACHED);
    }

    private static String aggregatedApiManifest(String server) {
        return """
            apiVersion: v1
            kind: Service
            metadata: {name: way, namespace: default}
            spec: {type: ExternalName, externalName: "%s"}
            ---
            apiVersion: apiregistration.k8s.io/v1
            kind: APIService
            metadata: {name: v1.way.example.com}
            spec:
              {group: way.example.com, version: v1, groupPriorityMinimum: 1000, versionPriority: 1, insecureSkipTLSVerify: true,
               service: {name: way, namespace: default, port: 8000}}
            """.formatted(server);
    }

    private static boolean byWebhook(Kubectl administrator, String server) {
        var _ = administrator.apply(webhookManifest(server)).orThrow();
        String[] create = {"create", "configmap", "any", "--dry-run=server"};
        await().atMost(LIMIT).until(() -> administrator.run(create).exitCode() != 0);
        String message = administrator.run(create).output();
        var _ = administrator
                .run("delete", "validatingwebhookconfiguration", "way")
                .orThrow();
        assertThat(message).contains(server);
        return message.contains(REACHED);
    }

    private static String webhookManifest(String server) {
        return """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: way}
            webhooks:
            - name: way.example.com
              clientConfig: {url: "https://%s:8000/"}
              timeoutSeconds: 5
              sideEffects: None
              admissionReviewVersions: [v1]
              rules: [{apiGroups: [""], apiVersions: [v1], resources: [configmaps], operations: [CREATE]}]
            """.formatted(server);
    }
}
