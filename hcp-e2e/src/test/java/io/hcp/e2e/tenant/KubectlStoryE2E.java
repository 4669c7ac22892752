package io.hcp.e2e.tenant;

import static io.hcp.e2e.support.pods.Screen.tell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.core.fixture.Goldens;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "kubectl-story",
        method = "Manages two tenants only with kubectl, and compares status and events with a golden file")
class KubectlStoryE2E {
    private static final String NAMESPACE = "tenants";
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.create();

    private final Kubectl kubectl = new Kubectl(UNDER.cluster().kubeconfig());
    private final Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, "story");
    private final StringBuilder story = new StringBuilder();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @BeforeEach
    void maintain() {
        Tenants.createNamespace(UNDER.cluster().client(), NAMESPACE);
        tenants.hcp().install();
        tenants.hcp().maintain();
        git("init", "--quiet");
    }

    @AfterEach
    void close() {
        tenants.close();
        kubectl.close();
    }

    @Test
    void manifestChanges_appliedWithKubectl_areReportedInStatusAndEvents(TestReporter reporter) throws IOException {
        commit("acme.yaml", described("acme"), "acme wants a control plane");
        until("acme", "Ready", "Serving");
        commit("acme.yaml", withFlag("no-such-flag"), "a flag that there is not");
        until("acme", "Reconciled", "InvalidSpec");
        commit("acme.yaml", withFlag("max-requests-inflight"), "a flag that there is");
        until("acme", "Reconciled", "AsDescribed");
        String typo = described("beta") + "    registrySettings:\n      registry: registry.invalid\n";
        commit("beta.yaml", typo, "beta wants one, too; its registry is mistyped");
        until("beta", "Ready", "ImageUnavailable");
        commit("beta.yaml", described("beta"), "the registry is the usual one");
        until("beta", "Ready", "Serving");
        remove("beta.yaml", "beta is not needed any more");
        remove("acme.yaml", "nor is acme");
        Goldens.assertMatches(
                KubectlStoryE2E.class, "kubectl-story", story.toString().strip());
        Figure.publish(
                reporter,
                "7 manifest changes were reconciled automatically; status and events matched the golden file, and no event was duplicated");
    }

    private static String described(String name) {
        return """
            apiVersion: hcp.io/v1alpha1
            kind: TenantControlPlane
            metadata:
              name: %s
            spec:
              kubernetes:
                version: %s
              controlPlane:
                replicas: 1
            """.formatted(name, Programs.KUBERNETES_VERSION);
    }

    private static String withFlag(String flag) {
        return described("acme") + "    apiServer:\n      extraArgs:\n        " + flag + ": \"401\"\n";
    }

    private void commit(String file, String text, String why) throws IOException {
        Files.writeString(directory.resolve(file), text);
        record(file, why);
        tell(kubectl("apply", "--filename=" + directory.resolve(file)).strip());
    }

    private void record(String file, String why) {
        git("add", "--all", file);
        git("-c", "user.name=story", "-c", "user.email=story@example", "commit", "--quiet", "--message=" + why);
        tell("git: " + why);
        story.append("## ").append(why).append("\n\n");
    }

    private void remove(String file, String why) throws IOException {
        Path path = directory.resolve(file);
        String name = file.replace(".yaml", "");
        String manifest = Files.readString(path);
        Files.delete(path);
        record(file, why);
        kubectl.run("delete", "tcp", name, "--namespace=" + NAMESPACE, "--timeout=" + LIMIT.toSeconds() + "s")
                .orThrow();
        assertThat(manifest).contains(name);
        String left = kubectl(
                "get",
                "all,secrets,serviceaccounts,poddisruptionbudgets,persistentvolumeclaims,leases",
                "--selector=hcp.io/tenant=" + name,
                "--output=name");
        assertThat(left).isEmpty();
        story.append("nothing is left of ").append(name).append("\n\n");
    }

    private void until(String tenant, String condition, String reason) {
        Map<String, String> desired = Map.of(condition, reason);
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> desired.equals(Map.of(condition, reason(tenant, condition))));
        String conditions = kubectl(
                "get",
                "tcp",
                tenant,
                "--output=jsonpath={range .status.conditions[*]}{.type}={.status} {.reason}: {.message}{\"\\n\"}{end}");
        assertThat(conditions.lines().filter(line -> line.contains("=False ") && !line.contains(" Progressing: ")))
                .allSatisfy(line -> assertThat(line).contains("Remedy: "));
        String reported = masked("status:\n" + conditions + "events:\n" + events(tenant) + "\n");
        System.out.print(reported.indent(4));
        story.append(reported);
    }

    /** Masks the random part of pod names, and the image pull error, which depends on the machine. */
    private static String masked(String reported) {
        return reported.replaceAll("pod ([a-z]+)-[0-9a-f]+-[a-z0-9]{5}", "pod $1-...")
                .replaceAll("cannot be pulled: .*?\\. Remedy", "cannot be pulled: .... Remedy");
    }

    private String reason(String tenant, String condition) {
        return kubectl(
                "get", "tcp", tenant, "--output=jsonpath={.status.conditions[?(@.type=='" + condition + "')].reason}");
    }

    private String events(String tenant) {
        List<String> rows = kubectl(
                        "get",
                        "events",
                        "--field-selector=involvedObject.kind=TenantControlPlane,involvedObject.name=" + tenant,
                        "--sort-by=.metadata.creationTimestamp",
                        "--output=jsonpath={range .items[*]}{.type} {.reason}: {.message}{\"\\n\"}{end}")
                .lines()
                .toList();
        assertThat(rows)
                .as("events (a repeat must raise the count of the existing event)")
                .doesNotHaveDuplicates();
        return String.join("\n", rows) + "\n";
    }

    private String kubectl(String... arguments) {
        List<String> words = new ArrayList<>(List.of(arguments));
        words.add("--namespace=" + NAMESPACE);
        return kubectl.run(words.toArray(String[]::new)).orThrow();
    }

    private void git(String... arguments) {
        List<String> words = new ArrayList<>(List.of("git", "-C", directory.toString()));
        words.addAll(List.of(arguments));
        CommandLine.run(LIMIT, Map.of(), words).orThrow();
    }
}
