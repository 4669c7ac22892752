package io.hcp.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.UnderApi;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The commands of {@code hcp} that need a real API server. The cluster has no nodes, so no tenant becomes ready. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CliIT {
    private final UnderApi under = new UnderApi();

    @SuppressWarnings("NullAway.Init")
    private Terminal terminal;

    @BeforeAll
    void install(@TempDir Path directory) throws IOException {
        terminal = new Terminal(directory, under.kubeconfig()).withCli();
        OperatorProcess.install(terminal);
    }

    @AfterAll
    void close() {
        under.close();
    }

    private void createNamespace(String name) {
        terminal.run(
                "kubectl create namespace %1$s; kubectl -n %1$s wait serviceaccount/default --for=create --timeout=3m"
                        .formatted(name));
    }

    private String doctor(String arguments) {
        CommandLine.Result result = terminal.attempt("hcp doctor " + arguments);
        assertThat(result.exitCode()).as(result.output()).isEqualTo(1);
        return result.output().replaceAll(" +", " ");
    }

    @Test
    void doctor_clusterThatCannotRunTenants_namesEachProblemWithARemedyThatWorks() {
        createNamespace("bare");
        terminal.run(
                "kubectl -n bare create quota none --hard=pods=0; kubectl -n bare wait quota/none --for=jsonpath='{.status.hard.pods}'=0 --timeout=3m");

        String before = doctor("-n bare");
        terminal.run(before.replaceFirst("(?s).*Operator permissions[^\n]*Remedy: run (kubectl[^\n]*).*", "$1"));
        terminal.run("kubectl -n bare delete quota none");

        assertThat(before)
                .contains(
                        "OK Version Kubernetes v" + Programs.KUBERNETES_VERSION,
                        "OK CRDs",
                        "PROBLEM Nodes 0 are ready",
                        "PROBLEM Storage")
                .contains(
                        "WARNING Load balancers",
                        "PROBLEM Operator no replica is ready",
                        "PROBLEM Operator permissions")
                .containsPattern("PROBLEM Admission .*exceeded quota");
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(doctor("-n bare")).contains("OK Operator permissions", "OK Admission"));
    }

    @Test
    void doctor_userWithFewPermissions_warnsAboutWhatItCannotCheck() {
        assertThat(doctor("--kubeconfig operator.kubeconfig -n default -o yaml"))
                .contains("check: \"Storage\"", "not checked: ", "result: \"WARNING\"")
                .doesNotContain("\tat ");
    }

    @Test
    void supportBundle_secretsInSpecsEventsAndSecrets_hasTheTenantButNoneOfThem() throws IOException {
        terminal.manage("shop");
        terminal.run("""
                kubectl -n shop create secret generic database --from-literal=login=correct-horse-battery
                echo 'apiVersion: hcp.io/v1alpha1
                kind: TenantControlPlane
                metadata: {name: acme}
                spec:
                  kubernetes: {version: 1.36.3, encryptionAtRest: {resources: [secrets]}}
                  networkProfile: {exposure: ClusterIP}
                  controlPlane: {apiServer: {env: {LICENCE: staple-swordfish}}}
                ---
                apiVersion: v1
                kind: Event
                metadata: {name: leak}
                involvedObject: {kind: Pod, name: acme, namespace: shop}
                message: cannot log in with correct-horse-battery or staple-swordfish' | kubectl -n shop apply -f -
                """);
        try (OperatorProcess operator = new OperatorProcess(terminal, "operator")) {
            terminal.run("kubectl -n shop wait deployment/acme --for=create --timeout=3m");
            operator.awaitLog("reconciling the tenants of namespace shop");
        }

        terminal.run("hcp -n shop support-bundle --file shop.zip");

        Map<String, String> bundle = Bundles.read(terminal.file("shop.zip"));
        assertThat(bundle).containsKeys("doctor.txt", "tenants/acme/plan.txt", "tenants/acme/doctor.txt");
        assertThat(bundle.get("events.yaml")).contains("cannot log in with (not shown) or (not shown)");
        assertThat(bundle.get("tenants/acme/deployments.yaml")).contains("LICENCE", "--etcd-servers");
        assertThat(bundle.get("secret-names.txt")).contains("acme-ca ");
        Set<String> secrets = Bundles.secretsOf(
                under.client().secrets().inNamespace("shop").list().getItems());
        secrets.add("staple-swordfish");
        Bundles.assertHasNone(bundle, secrets);
        assertThat(terminal.attempt("hcp -n shop support-bundle --file shop.zip")
                        .output())
                .contains("specify a new file");
    }
}
