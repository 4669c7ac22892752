package io.hcp.e2e.embedding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.FreePorts;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.stored.EarlierPrograms;
import io.hcp.testbed.under.UnderCluster;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each program in a separate JVM with a temporary home directory. Skips the documentation snippets that refer to a
 * fictional server or directory.
 */
@EndToEnd(
        name = "earlier-programs",
        method = "Runs the example programs of commit `0d455aae` unchanged against this version")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EarlierProgramsE2E {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String EXAMPLES = "io.hcp.examples.";
    private static final String TENANT = """
            apiVersion: hcp.io/v1alpha1
            kind: TenantControlPlane
            metadata: {name: beta, namespace: tenants}
            spec: {kubernetes: {version: %s}}
            """.formatted(Programs.KUBERNETES_VERSION);

    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private EarlierProgram programs;

    @BeforeAll
    void compile(@TempDir Path directory) throws IOException {
        this.directory = directory;
        Path classes = Files.createDirectory(directory.resolve("classes"));
        assertThat(EarlierPrograms.compile(classes)).isEmpty();
        programs = new EarlierProgram(classes, Files.createDirectory(directory.resolve("home")));
    }

    @AfterAll
    void tell(TestReporter reporter) {
        Figure.publish(reporter, programs.count() + " example programs and documentation snippets ran unchanged");
    }

    @Test
    void readme_andLocalExamples_run() {
        assertThat(programs.run("Acme")).contains("ready at https://").contains("lines of kubeconfig");
        assertThat(programs.run(EXAMPLES + "Quickstart", "--keep")).contains("The tenant runs on.");
        assertThat(programs.run(EXAMPLES + "FleetReport")).containsPattern("acme +\\w+ +[0-9.]+ cores");
        assertThat(programs.run(EXAMPLES + "Quickstart")).contains("Removed: its processes");
        assertThat(programs.run(EXAMPLES + "TwoTenants")).contains("door: 401").contains("Both are gone.");
    }

    @Test
    void benchmarks_run() {
        assertThat(programs.run(EXAMPLES + "BenchPki", "1")).isNotEmpty();
        assertThat(programs.run(EXAMPLES + "BenchEngine", "50")).isNotEmpty();
        assertThat(programs.run(EXAMPLES + "BenchLocal", "1")).contains("MiB resident");
    }

    @Test
    void document_inMemory_runs() {
        programs.snippet("inMemory", Map.of("acme", described()));
    }

    @Test
    void tenantAsPods_runs() {
        assertThat(programs.run(EXAMPLES + "TenantAsPods")).contains("Removed. Left behind: []");
    }

    @Test
    void operator_andDocumentsOfPods_run() throws Exception {
        try (UnderCluster cluster = UnderCluster.start(options -> options.nodes(1));
                Kubectl kubectl = new Kubectl(cluster.kubeconfig())) {
            var _ = kubectl.run("create", "namespace", "tenants").orThrow();
            int port = FreePorts.next();
            Process operator = programs.start(
                    Map.of("KUBECONFIG", cluster.kubeconfigFile().toString()),
                    EXAMPLES + "Operator",
                    "tenants",
                    Integer.toString(port));
            try {
                await().atMost(LIMIT)
                        .until(() -> kubectl.apply(TENANT).exitCode() == 0); // the operator installs the CRDs
                String reported = kubectl.run(
                                LIMIT,
                                "wait",
                                "tcp/beta",
                                "--namespace=tenants",
                                "--for=condition=Ready",
                                "--timeout=280s")
                        .orThrow();
                assertThat(reported).contains("condition met");
                await().atMost(LIMIT).until(() -> metrics(port).contains("tenant=\"beta\""));
            } finally {
                operator.destroy();
                assertThat(operator.waitFor()).isEqualTo(143);
            }
            runDocuments(cluster.client());
        }
    }

    private void runDocuments(KubernetesClient client) {
        try (HostedControlPlanes hcp =
                HostedControlPlanes.on(KubernetesBackend.using(client).inNamespace("tenants"))) {
            programs.snippet(
                    "kubernetesBackend",
                    Map.of(
                            "client",
                            client,
                            "acme",
                            described(),
                            "hcp",
                            hcp,
                            "path",
                            directory.resolve("fleet.html"),
                            "registry",
                            new SimpleMeterRegistry()));
        }
        assertThat(directory.resolve("fleet.html")).content().contains("beta");
    }

    private static TenantControlPlane described() {
        return TenantControlPlane.builder()
                .name("acme")
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .build();
    }

    private static String metrics(int port) throws InterruptedException {
        try {
            return HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException e) {
            return ""; // not serving yet
        }
    }
}
