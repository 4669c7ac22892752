package io.hcp.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.testbed.cluster.UnderApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator's process and manifests against a real API server, which has no nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperatorIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String TEMPLATE =
            "helm template hcp-operator hcp-operator/chart --namespace hcp-system --set image=hcp-operator:0.1.0-SNAPSHOT";

    private final UnderApi under = new UnderApi();

    @SuppressWarnings("NullAway.Init")
    private Terminal terminal;

    @BeforeAll
    void install(@TempDir Path directory) throws IOException {
        terminal = new Terminal(directory, under.kubeconfig());
        OperatorProcess.install(terminal);
    }

    @AfterAll
    void close() {
        under.close();
    }

    @Test
    void manifests_plain_areTheChartWithItsDefaults() throws IOException {
        Path plain = Terminal.TOP.resolve("hcp-operator/manifests/operator.yaml");
        String rendered = terminal.withHelm().run(TEMPLATE);
        if (System.getProperty("hcp.goldens", "").equals("write")) {
            Files.writeString(plain, rendered);
        }
        assertThat(Files.readString(plain)).isEqualToIgnoringNewLines(rendered);
    }

    @Test
    void chart_bucket_replacesTheVolume() {
        String rendered = terminal.withHelm()
                .run(
                        TEMPLATE
                                + " --set snapshots.enabled=false,replicas=2,bucket.url=s3://backups/tenants,bucket.region=eu-west-1,bucket.secretName=keys,bucket.caSecretName=ca,bucket.lockDays=30,bucket.virtualHostedStyle=true,spool.sizeLimit=8Gi");

        assertThat(rendered)
                .contains(
                        "--bucket=s3://backups/tenants",
                        "--bucket-lock-days=30",
                        "--bucket-ca=/bucket-ca/ca.crt",
                        "AWS_REGION",
                        "--bucket-virtual-hosted",
                        "ephemeral-storage: 1Gi",
                        "sizeLimit: \"8Gi\"",
                        "safe-to-evict-local-volumes",
                        "secretRef: {name: \"keys\"}")
                .doesNotContain("PersistentVolumeClaim", "--snapshots");
    }

    @Test
    void chart_otherValues_meetPodSecurityRestricted() {
        terminal.withHelm()
                .run(
                        "kubectl label namespace hcp-system pod-security.kubernetes.io/warn=restricted\n" + TEMPLATE
                                + " --set replicas=2,snapshots.enabled=false,usage=true,protectNamespaces=true,defaultDataStore.namespace=default,userId=null,nodeSelector.pool=system,priorityClassName=high | kubectl apply --dry-run=server --warnings-as-errors -f -");
        assertThat(terminal.attempt(TEMPLATE + " --set replicas=2").output())
                .contains("snapshots.accessMode=ReadWriteMany");
    }

    @Test
    void operator_namespacesComeAndGo_followsThem() throws IOException {
        terminal.run("kubectl create namespace early; kubectl label namespace early hcp.io/tenants=true");
        try (OperatorProcess operator = new OperatorProcess(terminal, "operator")) {
            operator.awaitLog("no permissions in namespace early");
            assertThat(operator.metrics()).contains("hcp_operator_namespace_maintained{tenant_namespace=\"early\"} 0");
            terminal.run(operator.log().replaceFirst("(?s).*Remedy: run (kubectl[^\n]*\\w).*", "$1"));
            terminal.manage("later");
            terminal.manage("withdrawn");
            terminal.run("""
                    echo 'apiVersion: hcp.io/v1alpha1
                    kind: TenantControlPlane
                    metadata: {name: acme}
                    spec: {kubernetes: {version: 1.36.3}, networkProfile: {exposure: ClusterIP}}' | kubectl -n later apply -f -
                    kubectl -n later wait deployment/acme --for=create --timeout=3m
                    """);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(operator.metrics())
                            .contains(
                                    "hcp_tenant_ready{tenant=\"acme\",tenant_namespace=\"later\"} 0",
                                    "hcp_reconciles_total{tenant_namespace=\"later\"}"));
            operator.awaitLog("reconciling the tenants of namespace early");
            operator.awaitLog("reconciling the tenants of namespace withdrawn");

            terminal.run("""
                    kubectl label namespace early hcp.io/tenants-
                    kubectl -n withdrawn delete rolebinding hcp-operator --wait=false
                    kubectl delete namespace later early --timeout=3m
                    kubectl -n withdrawn wait rolebinding/hcp-operator --for=delete --timeout=3m
                    """);

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(operator.metrics())
                            .doesNotContain("\"early\"", "\"later\"")
                            .contains("maintained{tenant_namespace=\"withdrawn\"} 0"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tenantSelector: "", upgrade: {version: 1.36.3}                 | created
            tenant: a, adopt: {action: Start, spec: {kubernetes: {}}}      | created
            tenant: a, adopt: {action: Confirm, start: b}                  | created
            tenant: a, adopt: {action: Confirm}                            | set start for actions
            upgrade: {version: 1.36.3}                                     | either tenant or tenantSelector
            tenant: a, tenantSelector: "", upgrade: {version: 1.36.3}      | either tenant or tenantSelector
            tenantSelector: "", rotate: {}                                 | either tenant or tenantSelector
            tenant: a, adopt: {action: Start}                              | set spec for action Start
            """)
    void crd_operationForSeveralTenantsOrAnAdoption_isValidated(String spec, String expected) {
        assertThat(terminal.attempt(
                                "echo 'kind: TenantOperation\napiVersion: hcp.io/v1alpha1\nmetadata: {name: one}\nspec: {%s}' | kubectl create --dry-run=server -f -"
                                        .formatted(spec))
                        .output())
                .contains(expected);
    }

    @Test
    void operator_olderCrd_exitsWithARemedyThatWorks() throws IOException {
        terminal.run("kubectl annotate --overwrite crd datastores.hcp.io hcp.io/crd-revision=1");
        try (OperatorProcess refused = new OperatorProcess(terminal, "refused")) {
            assertThat(refused.awaitExit()).isEqualTo(1);
            terminal.run(refused.log().replaceFirst("(?s).*is older.*Remedy: run (kubectl[^\n]*\\w).*", "$1"));
        }
        try (OperatorProcess operator = new OperatorProcess(terminal, "accepted")) {
            operator.awaitLog("watching namespaces");
        }
    }
}
