package io.hcp.e2e.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.core.internal.cluster.crd.OperatorRoles;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.operator.OperatorCluster;
import io.hcp.e2e.support.pods.AuditedRequests;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.Rights;
import io.hcp.testbed.operator.Guide;
import io.hcp.testbed.operator.Terminal;
import io.hcp.testbed.under.TenantWorker;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.host.Names;
import io.hcp.testbed.under.image.Image;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "operator-guide",
        method =
                "Runs the commands of `docs/getting-started/operator.md`, and checks the operator's requests against its RBAC")
class OperatorGuideE2E {
    private static final String IN_TENANT = "kubectl --kubeconfig acme.kubeconfig ";

    /** Installs the configuration of the bridge plugin, without which nodes are not ready. */
    private static final String CNI = """
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: cni, namespace: kube-system}
            spec:
              selector: {matchLabels: &labels {app: cni}}
              template:
                metadata: {labels: *labels}
                spec:
                  hostNetwork: true
                  tolerations: [{operator: Exists}]
                  volumes: [{name: cni, hostPath: {path: /etc/cni}}]
                  containers:
                  - name: install
                    image: busybox:1
                    command: [sh, -c, cp /cni/*.conflist /cni/net.d/ && sleep 86400]
                    volumeMounts: [{name: cni, mountPath: /cni}]
            """;

    @Test
    void guide_onAnEmptyCluster_works(@TempDir Path directory, TestReporter reporter) throws IOException {
        List<Image> images = Stream.of(
                        Image.ofKubernetes(OperatorCluster.EARLIER_MINOR),
                        Image.ofNetworkAddons(OperatorCluster.EARLIER_MINOR),
                        Image.ofNetworkAddons(Programs.KUBERNETES_VERSION))
                .flatMap(List::stream)
                .distinct()
                .toList();
        try (UnderCluster cluster = OperatorCluster.start(2, images)) {
            Terminal terminal = new Terminal(directory, cluster.kubeconfig()).withHelm();
            terminal.run("command -v age-keygen || { apt-get update -qq && apt-get install -y -qq age; }");
            terminal.export("POD_CIDR", Names.POD_NETWORK);
            Files.writeString(terminal.file("cni.yaml"), CNI);
            Guide guide = new Guide("getting-started/operator.md", terminal);

            Stream.of("Install the operator", "Give it a namespace", "Create a tenant", "Get a kubeconfig")
                    .forEach(guide::run);
            assertTokenOfAnHour(terminal);
            join(cluster, terminal, guide);
            assertThat(guide.run("Run a pod")).contains("Name:\tkubernetes.default.svc.cluster.local");
            assertThat(guide.run("Upgrade")).contains("Server Version: v1.36.3");
            assertThat(terminal.run(IN_TENANT + "-n kube-system get configmap kubeadm-config -o yaml"))
                    .contains("v1.36.3");
            snapshotAndRestore(terminal, guide);
            guide.run("Revoke the kubeconfig");
            double refused = awaitRefused(terminal, "acme.kubeconfig");
            Stream.of("Delete the tenant", "Uninstall").forEach(guide::run);
            guide.assertFinished();
            terminal.run("kubectl -n hcp-system get pvc/hcp-snapshots crd/tenantcontrolplanes.hcp.io");

            Figure.publish(
                    reporter,
                    String.format(
                            Locale.ROOT,
                            "all commands worked; a kubeconfig was rejected %.0f s after it was revoked; %s",
                            refused,
                            rights(cluster)));
        }
    }

    private static void assertTokenOfAnHour(Terminal terminal) {
        String token = terminal.run(IN_TENANT + "config view --raw -o jsonpath='{.users[0].user.token}'");
        Map<String, Object> claims = Models.read(
                new String(Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]), StandardCharsets.UTF_8));
        assertThat(Long.parseLong(String.valueOf(claims.get("exp")))
                        - Long.parseLong(String.valueOf(claims.get("iat"))))
                .isBetween(3599L, 3600L);
        assertThat(Models.text(claims, "kubernetes.io", "secret", "name")).startsWith("jane-");
    }

    /** The nodes run no sshd, so a fake {@code ssh} saves its input to a file, which the test then runs on the node. */
    private static void join(UnderCluster cluster, Terminal terminal, Guide guide) throws IOException {
        try (KubernetesClient tenant = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(Files.readString(terminal.file("acme.kubeconfig"))))
                .build()) {
            TenantWithNodes.leaveConntrackAlone(tenant);
        }
        terminal.run("printf '#!/bin/sh\\ncat > \"$1\"\\n' > bin/ssh; chmod +x bin/ssh");
        terminal.export("NODES", "worker-1 worker-2");
        guide.run("Join nodes");
        for (int i = 0; i < 2; i++) {
            TenantWorker worker = cluster.addWorker(OperatorCluster.EARLIER_MINOR, OperatorCluster.EARLIER_MINOR);
            var _ = worker.exec("sh", "-c", "mv /etc/cni/net.d/* /etc/cni/").orThrow()
                    + worker.runJoinCommand(Files.readString(terminal.file("root@" + worker.name())))
                            .orThrow();
            worker.shut();
        }
    }

    /** Also asserts that the restore does not revive a kubeconfig that was revoked after the snapshot. */
    private static void snapshotAndRestore(Terminal terminal, Guide guide) {
        terminal.run(Guide.commands("getting-started/operator.md", "Get a kubeconfig")
                .replace("jane", "former")
                .replace("acme.kubeconfig", "former.kubeconfig"));
        guide.run("Take a snapshot");
        terminal.run("kubectl -n tenants delete tenantkubeconfig former");
        assertThat(guide.run("Restore it").strip()).endsWith("42");
        var _ = awaitRefused(terminal, "former.kubeconfig");
        await().atMost(Duration.ofMinutes(3))
                .until(() -> terminal.attempt(IN_TENANT + "exec shell -- true").exitCode() == 0);
    }

    private static double awaitRefused(Terminal terminal, String kubeconfig) {
        long begun = System.nanoTime();
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(terminal.attempt("kubectl --kubeconfig " + kubeconfig + " get --raw /api")
                                        .output())
                                .contains("Unauthorized"));
        return (System.nanoTime() - begun) / 1e9;
    }

    private static String rights(UnderCluster cluster) throws IOException {
        AuditedRequests requests = AuditedRequests.of(cluster.auditLog(), OperatorRoles.NAME);
        Set<String> used = new TreeSet<>(requests.kinds().keySet());
        used.remove("get null"); // API discovery, which needs no permission
        used.remove("create selfsubjectaccessreviews"); // every authenticated user may ask for their own permissions
        if (used.contains("get pods/portforward")) {
            used.add("create pods/portforward"); // the API server checks both verbs for a WebSocket, and logs one
        }
        assertThat(used).isSubsetOf(Rights.ofOperator()).containsAll(Rights.NOT_SIMULATED);
        return "the operator's %d requests used %d of its %d RBAC permissions, and needed no others"
                .formatted(
                        requests.counted() + requests.beside(),
                        used.size(),
                        Rights.ofOperator().size());
    }
}
