package io.hcp.e2e.embedding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.hcp.api.client.SubmittedOperation;
import io.hcp.api.client.TenantHandle;
import io.hcp.core.OperatorClient;
import io.hcp.core.SnapshotKey;
import io.hcp.e2e.runner.Checkout;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.operator.InstalledOperator;
import io.hcp.e2e.support.operator.OperatorCluster;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Spring Boot example as its README says: as a pod beside the operator, without access to Secrets. */
@EndToEnd(
        name = "spring-on-cluster",
        method =
                "Builds the Spring Boot example against a release, runs it as a pod with its own RBAC, and uses its page in Chromium")
class SpringOnClusterE2E {
    private static final String IMAGE = "registry.example.com/tenants-page:1.0";
    private static final String AS_PAGE = " --as=system:serviceaccount:platform:tenants-page";
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Path SCREENSHOTS = Checkout.TOP.resolve("target/screenshots");

    @Test
    void page_withoutAccessToSecrets_managesATenant(@TempDir Path directory, TestReporter reporter) throws Exception {
        Files.createDirectories(SCREENSHOTS);
        Path project = build(directory);
        String testSeconds = testSeconds(project);
        try (InstalledOperator operator =
                new InstalledOperator(Files.createDirectory(directory.resolve("terminal")), 2, List.of())) {
            operator.cluster().importArchive(archive -> buildImage(project, archive));
            operator.step("start the application", () -> deploy(operator, project));
            try (LocalPortForward forward = forward(operator);
                    Browser browser = new Browser(directory.resolve("browser"))) {
                browser.open(URI.create("http://127.0.0.1:" + forward.getLocalPort() + "/"));
                long ready = order(browser);
                useKubeconfig(browser, operator);
                delete(browser, operator);
                Figure.publish(
                        reporter,
                        "the page showed its tenant ready after %d s; its kubeconfig worked until it was revoked; the application's tests took %s s"
                                .formatted(ready, testSeconds));
            }
        }
    }

    private static Path build(Path directory) {
        run(Checkout.TOP.resolve("examples/run"), "release", directory.resolve("release"));
        for (String project : List.of("page", "spring-boot")) {
            run("cp", "--recursive", Checkout.TOP.resolve("examples").resolve(project), directory);
            run("rm", "--recursive", "--force", directory.resolve(project).resolve("target"));
        }
        maven(directory.resolve("spring-boot"), "package");
        return directory.resolve("spring-boot");
    }

    private static String testSeconds(Path project) throws IOException {
        String report =
                Files.readString(project.resolve("target/surefire-reports/com.example.tenants.TenantsTest.txt"));
        Matcher elapsed = Pattern.compile("Failures: 0, Errors: 0, Skipped: 0, Time elapsed: (\\d+)")
                .matcher(report);
        assertThat(elapsed.find()).as(report).isTrue();
        return elapsed.group(1);
    }

    private static void buildImage(Path project, Path archive) {
        Path base = project.resolve("base.tar");
        OperatorCluster.javaImage().archive(base);
        maven(
                project,
                "jib:buildTar",
                "-Dimage=" + IMAGE,
                "-Djib.disableUpdateChecks=true",
                "-Djib.from.image=tar://" + base,
                "-Djib.outputPaths.tar=" + archive);
    }

    private static void deploy(InstalledOperator operator, Path project) {
        operator.run("sed 's|IMAGE|%s|' %s | kubectl apply -f -".formatted(IMAGE, project.resolve("manifests.yaml")));
        operator.run("kubectl -n platform rollout status deployment/tenants-page --timeout=5m"
                + " || { kubectl -n platform logs deployment/tenants-page; false; }");
        for (String forbidden : List.of("get secrets", "list secrets", "create pods", "get pods", "update leases")) {
            assertThat(operator.terminal()
                            .attempt("kubectl -n tenants auth can-i " + forbidden + AS_PAGE)
                            .output()
                            .strip())
                    .as(forbidden)
                    .isEqualTo("no");
        }
    }

    private static LocalPortForward forward(InstalledOperator operator) {
        var pods = operator.cluster().client().pods().inNamespace("platform");
        return pods.resource(pods.list().getItems().get(0)).portForward(8080, InetAddress.getLoopbackAddress(), 0);
    }

    /** Orders a tenant, and returns the seconds until the page shows that it is ready. */
    private static long order(Browser browser) throws Exception {
        awaitText(browser, "There are none yet");
        awaitText(browser, Programs.KUBERNETES_VERSION);
        browser.run("document.querySelector('select').value = '" + Programs.KUBERNETES_VERSION + "'");
        browser.click("button.primary");
        awaitText(browser, "Name: use at most 40");

        browser.click("input[name=name]");
        browser.type("acme");
        browser.screenshot(SCREENSHOTS.resolve("1-order.png"));
        long begun = System.nanoTime();
        browser.click("button.primary");
        awaitText(browser, "Now: ");
        browser.screenshot(SCREENSHOTS.resolve("2-watch.png"));
        awaitText(browser, "2 of 2 replicas are ready at https://");
        return Duration.ofNanos(System.nanoTime() - begun).toSeconds();
    }

    private static void useKubeconfig(Browser browser, InstalledOperator operator) throws Exception {
        browser.downloadTo(operator.terminal().file("."));
        browser.click("button.kubeconfig");
        awaitText(browser, "The kubeconfig is valid until");
        browser.screenshot(SCREENSHOTS.resolve("3-kubeconfig.png"));
        await().atMost(LIMIT).until(() -> Files.exists(operator.terminal().file("acme.kubeconfig")));

        String inTenant = "kubectl --kubeconfig acme.kubeconfig ";
        assertThat(operator.run(inTenant + "get namespaces")).contains("kube-system");
        String token = operator.run(inTenant + "config view --raw -o jsonpath='{.users[0].user.token}'");
        assertThat(operator.run("kubectl -n tenants get tenantkubeconfigs -o yaml" + AS_PAGE))
                .contains("encrypted:")
                .doesNotContain(token);

        Config restricted = Config.fromKubeconfig(operator.cluster().kubeconfig());
        restricted.setImpersonateUsername(AS_PAGE.substring(AS_PAGE.indexOf('=') + 1));
        try (KubernetesClient client =
                        new KubernetesClientBuilder().withConfig(restricted).build();
                OperatorClient page = OperatorClient.using(client, InstalledOperator.NAMESPACE)) {
            TenantHandle acme = page.get("acme").orElseThrow();
            assertThat(acme.joinToken(Duration.ofMinutes(5)).value().command()).startsWith("kubeadm join ");
            assertThat(acme.snapshot(SnapshotKey.generate().recipient())
                            .await(LIMIT)
                            .type())
                    .isEqualTo(SubmittedOperation.Type.SNAPSHOT);
            assertThat(acme.update(spec -> spec.withControlPlane(c -> c.replicas(1)))
                            .awaitReady(LIMIT)
                            .replicas())
                    .isEqualTo(1);
            acme.credentials().keySet().forEach(acme::revoke);
        }
        awaitText(browser, "1 of 1 replicas are ready");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(operator.terminal()
                                .attempt(inTenant + "get --raw /api")
                                .output())
                        .contains("Unauthorized"));
    }

    private static void delete(Browser browser, InstalledOperator operator) throws Exception {
        browser.click("button.delete");
        awaitText(browser, "Delete acme?");
        browser.screenshot(SCREENSHOTS.resolve("4-delete.png"));
        browser.click("button.danger");
        awaitText(browser, "There are none yet");
        assertThat(operator.run("kubectl -n tenants get tenantcontrolplanes -o name"))
                .isBlank();
    }

    private static void awaitText(Browser browser, String expected) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(browser.text()).contains(expected));
    }

    private static void maven(Path project, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("-Dhcp.repository=" + project.resolveSibling("release").toUri());
        var _ = Maven.run(project.resolve("pom.xml"), all.toArray(String[]::new));
    }

    private static void run(Object... command) {
        List<String> words = Stream.of(command).map(Object::toString).toList();
        var _ = CommandLine.run(Duration.ofMinutes(20), Map.of("JAVA_HOME", System.getProperty("java.home")), words)
                .orThrow();
    }
}
