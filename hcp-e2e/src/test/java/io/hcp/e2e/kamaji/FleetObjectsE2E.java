package io.hcp.e2e.kamaji;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.spec.form.TenantSchema;
import io.hcp.core.internal.yaml.JsonText;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.operator.InstalledOperator;
import io.hcp.e2e.support.operator.OperatorCluster;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "fleet-objects",
        method =
                "Uses only `kubectl` and `TenantOperation` objects to adopt a recorded Kamaji tenant, hand it back, adopt and confirm it, and to upgrade three tenants in waves. Needs `HCP_KAMAJI_FILES`")
class FleetObjectsE2E {
    private static final List<String> TENANTS = List.of("one", "three", "two");

    @Test
    void operations_forAdoptionAndWaves_areExecutedByTheOperator(@TempDir Path directory, TestReporter reporter)
            throws IOException {
        try (InstalledOperator operator = new InstalledOperator(directory, 3, CliGuideE2E.images())) {
            try (RecordedTenant tenant = RecordedTenant.withDataStore(
                    operator.cluster(), Files.createDirectory(directory.resolve("kamaji")))) {
                operator.run(
                        "kubectl -n kam create rolebinding hcp-operator --clusterrole=hcp-operator-tenants --serviceaccount=hcp-system:hcp-operator;"
                                + " kubectl label namespace kam hcp.io/tenants=true");
                Object spec = Objects.requireNonNull(
                        TenantSchema.TENANT.write(RecordedTenant.description()).get("spec"));
                Map<String, Object> start = Map.of("action", "Start", "spec", spec);
                operator.step(
                        "adopt without permissions",
                        () -> assertThat(adopt(operator, "early", start, "Failed"))
                                .contains("kamajiAdoption=true"));
                operator.step("adopt and hand back", () -> adoptAndHandBack(operator, tenant, start));
                operator.step("adopt and confirm", () -> {
                    adopt(operator, "again", start, "Done");
                    adopt(operator, "confirm", Map.of("action", "Confirm", "start", "again"), "Done");
                    assertThat(tenant.serving()).containsExactly("hcp", "hcp");
                    assertThat(operator.run("kubectl -n kam get tenantcontrolplanes.kamaji.clastix.io -o name"))
                            .isEmpty();
                });
                Figure.publish(
                        reporter,
                        "the operator adopted the tenant, handed it back unchanged, and adopted and confirmed it");
                operator.run("kubectl -n kam delete tenantcontrolplanes.hcp.io acme --timeout=5m");
            }
            operator.step("upgrade in waves", () -> Figure.publish(reporter, upgrade(operator)));
        }
    }

    private static void adoptAndHandBack(InstalledOperator operator, RecordedTenant tenant, Map<String, Object> start) {
        operator.run(
                "helm upgrade hcp-operator hcp-operator/chart --namespace hcp-system --reset-then-reuse-values --set kamajiAdoption=true --wait");
        adopt(operator, "start", start, "Done");
        assertThat(tenant.serving()).containsExactly("hcp", "hcp");
        adopt(operator, "back", Map.of("action", "HandBack", "start", "start"), "Done");
        assertThat(tenant.assertIsAsRecorded()).isPositive();
    }

    /** Returns the message of the operation once it has ended. */
    @CanIgnoreReturnValue
    private static String adopt(InstalledOperator operator, String name, Map<String, Object> adopt, String phase) {
        operator.write(
                "adopt.json",
                JsonText.write(ClusterObject.named(Kind.OPERATION, RecordedTenant.NAMESPACE, name)
                        .with(Map.of("tenant", "acme", "adopt", adopt), "spec")
                        .tree()));
        operator.run("kubectl create -f adopt.json");
        String status = await().atMost(RecordedTenant.LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .until(
                        () -> operator.run("kubectl -n kam get tenantoperation " + name
                                + " -o jsonpath='{.status.phase} {.status.message}'"),
                        text -> text.matches("(?s)(Done|Failed).*"));
        assertThat(status).startsWith(phase);
        return status;
    }

    private static String upgrade(InstalledOperator operator) {
        TENANTS.forEach(
                name -> operator.apply("TenantControlPlane", name, """
                kubernetes: {version: %s}
                controlPlane: {replicas: 1, performanceProfile: Compact}
                """.formatted(OperatorCluster.EARLIER_MINOR)));
        operator.run("kubectl -n tenants wait tenantcontrolplanes.hcp.io --all --for=condition=Ready --timeout=10m");
        operator.apply(
                "TenantOperation",
                "all",
                "tenantSelector: ''\nupgrade: {version: " + Programs.KUBERNETES_VERSION + "}");
        Set<String> messages = new LinkedHashSet<>();
        await().atMost(Duration.ofMinutes(15))
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> {
                    String status = operator.run(
                                    "kubectl -n tenants get tenantoperation all -o jsonpath='{.status.phase} {.status.message}'")
                            .strip();
                    messages.add(status);
                    return status.matches("(?s)(Done|Failed).*");
                });
        assertThat(messages)
                .containsSubsequence(
                        "Running 0 upgraded; upgrading one", "Running 1 upgraded; upgrading three, two", "Done");
        assertThat(operator.run(
                                "kubectl -n tenants get tenantcontrolplanes.hcp.io -o jsonpath='{.items[*].status.version}'")
                        .split(" ", -1))
                .hasSameSizeAs(TENANTS)
                .containsOnly(Programs.KUBERNETES_VERSION);
        return "one TenantOperation upgraded three tenants in waves of one and two";
    }
}
