package io.hcp.core.internal.cluster.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.UnderApi;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A real API server lacks objects or rejects requests until the user follows the remedies. */
@Tag("remedy")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PodsPermissionsRemediesIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String NAMESPACE = "tenants";
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion(Programs.KUBERNETES_VERSION)
            .networkProfile(n -> n.exposure(ExposureType.CLUSTER_IP))
            .build();

    private final UnderApi under = new UnderApi();
    private final Kubectl kubectl = under.kubectl();

    @AfterAll
    void close() {
        kubectl.close();
        under.close();
    }

    private void as(String user, Consumer<HostedControlPlanes> work) {
        Config config = under.config(user);
        config.setImpersonateUsername(user);
        config.setImpersonateGroups("system:authenticated");
        try (KubernetesClient client =
                        new KubernetesClientBuilder().withConfig(config).build();
                HostedControlPlanes hcp =
                        HostedControlPlanes.on(KubernetesBackend.using(client).inNamespace(NAMESPACE))) {
            work.accept(hcp);
        }
    }

    private void asAdministrator(Consumer<HostedControlPlanes> work) {
        try (HostedControlPlanes hcp =
                HostedControlPlanes.on(KubernetesBackend.using(under.client()).inNamespace(NAMESPACE))) {
            work.accept(hcp);
        }
    }

    private static String refused(Runnable call) {
        HcpException refused = catchThrowableOfType(HcpException.class, call::run);
        assertThat(refused).isNotNull();
        assertThat(refused.kind()).as("%s", refused).isEqualTo(ErrorKind.BLOCKED);
        return refused.remedy();
    }

    private void run(String... command) {
        var _ = kubectl.run(command).orThrow();
    }

    /** Creates a tenant as far as possible without nodes. */
    private void begin(HostedControlPlanes hcp) {
        var _ = hcp.apply(ACME);
        await().atMost(LIMIT)
                .until(() -> kubectl.run("get", "deployment", "acme", "-n", NAMESPACE, "-o", "name")
                        .output()
                        .contains("deployment.apps/acme"));
    }

    @Test
    void emptyCluster_getsAllThatIsMissing_oneErrorAfterTheOther() {
        assertThat(refused(() -> as("alice", HostedControlPlanes::install)))
                .isEqualTo("install as a cluster administrator");
        assertThat(refused(() -> asAdministrator(hcp -> hcp.apply(ACME).awaitReady(LIMIT))))
                .isEqualTo("create namespace tenants if it is missing, and call install()");
        asAdministrator(HostedControlPlanes::install);
        assertThat(refused(() -> asAdministrator(hcp -> hcp.apply(ACME).awaitReady(LIMIT))))
                .isEqualTo("create namespace tenants if it is missing, and call install()");
        run("create", "namespace", NAMESPACE);

        assertThat(refused(() -> as("alice", hcp -> hcp.apply(ACME).awaitReady(LIMIT))))
                .startsWith("grant the user of the Kubernetes client ClusterRole hcp-tenants in namespace tenants and"
                        + " ClusterRole hcp cluster-wide");
        run("create", "rolebinding", "alice", "--clusterrole=hcp-tenants", "--user=alice", "-n", NAMESPACE);
        run("create", "clusterrolebinding", "alice", "--clusterrole=hcp", "--user=alice");
        run("create", "quota", "none", "--hard=count/tenantcontrolplanes.hcp.io=0", "-n", NAMESPACE);
        await().atMost(LIMIT)
                .until(() -> kubectl.run("get", "quota", "none", "-n", NAMESPACE, "-o", "jsonpath={.status.hard}")
                        .output()
                        .contains("hcp.io"));

        assertThat(refused(() -> as("alice", hcp -> hcp.apply(ACME).awaitReady(LIMIT))))
                .contains("raise the quota");
        run("delete", "quota", "none", "-n", NAMESPACE);
        as("alice", this::begin);
    }
}
