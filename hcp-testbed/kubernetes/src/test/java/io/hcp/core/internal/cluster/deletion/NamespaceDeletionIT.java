package io.hcp.core.internal.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.UnderApi;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tenants are deleted with their namespace on a real API server, although no Lease can be created in it. */
class NamespaceDeletionIT {
    private static final String NAMESPACE = "deleted";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final String GUARDED = "guarded";
    private static final String ELSEWHERE = "elsewhere";

    private static UnderApi under;
    private static KubernetesClient client;

    @BeforeAll
    static void start() {
        under = UnderApi.shared();
        client = under.client();
        try (HostedControlPlanes hcp = open(NAMESPACE)) {
            hcp.install();
        }
    }

    private static HostedControlPlanes open(String namespace) {
        return HostedControlPlanes.on(KubernetesBackend.using(client).inNamespace(namespace));
    }

    private static void create(String namespace) {
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .create();
    }

    private static TenantControlPlane tenant(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .networkProfile(n -> n.exposure(ExposureType.CLUSTER_IP))
                .build();
    }

    /** Creates a tenant as far as possible without nodes. */
    private static void begin(HostedControlPlanes hcp, String namespace, String name) {
        var _ = hcp.apply(tenant(name));
        await().atMost(LIMIT)
                .until(() -> client.apps()
                                .deployments()
                                .inNamespace(namespace)
                                .withName(name)
                                .get()
                        != null);
    }

    @Test
    @Tag("remedy")
    void delete_namespaceIsBeingDeleted_letsTenantsAndNamespaceGo() {
        create(NAMESPACE);
        try (HostedControlPlanes hcp = open(NAMESPACE)) {
            begin(hcp, NAMESPACE, "one");
            begin(hcp, NAMESPACE, "two");
        }
        client.namespaces().withName(NAMESPACE).delete();

        try (HostedControlPlanes hcp = open(NAMESPACE)) {
            assertThatThrownBy(() -> hcp.apply(tenant("three")).awaitReady(LIMIT))
                    .isInstanceOf(HcpException.class)
                    .hasMessageContaining("is being deleted")
                    .hasMessageContaining("in another namespace, or apply it there if it has no data")
                    .extracting(thrown -> ((HcpException) thrown).kind())
                    .isEqualTo(ErrorKind.BLOCKED);
            create(ELSEWHERE);
            try (HostedControlPlanes elsewhere = open(ELSEWHERE)) {
                begin(elsewhere, ELSEWHERE, "three");
            }
            hcp.delete("one").await(LIMIT);
            assertThat(hcp.get("one")).isEmpty();
            await().atMost(LIMIT)
                    .until(() -> under.kubectl()
                            .run("get", "tcp", "two", "-n", NAMESPACE, "-o", "jsonpath={.metadata.deletionTimestamp}")
                            .output()
                            .contains("T"));
            hcp.reconcile("two").await(LIMIT);
        }
        await().atMost(LIMIT)
                .until(() -> client.namespaces().withName(NAMESPACE).get() == null);
    }

    private static void describe(String deletionPolicy) {
        assertThat(under.kubectl()
                        .apply("""
                            apiVersion: hcp.io/v1alpha1
                            kind: TenantControlPlane
                            metadata: {name: kept, namespace: %s}
                            spec:
                              kubernetes: {version: %s}
                              lifecycle: {deletionPolicy: %s}
                            """.formatted(GUARDED, Programs.KUBERNETES_VERSION, deletionPolicy))
                        .output())
                .contains("tenantcontrolplane.hcp.io/kept");
    }

    @Test
    @Tag("remedy")
    void delete_namespaceWithDataToKeep_isRefusedUntilTheRemedyIsFollowed() {
        KubernetesBackend backend =
                KubernetesBackend.using(client).inNamespace(GUARDED).protectNamespaces();
        create(GUARDED);
        try (HostedControlPlanes hcp = HostedControlPlanes.on(backend)) {
            hcp.install();
            assertThat(hcp.planInstall().isEmpty()).isTrue();
        }
        describe("Retain");

        // The API server takes a moment until a new policy is in force.
        await().atMost(LIMIT)
                .until(() -> under.kubectl()
                        .run("delete", "namespace", GUARDED, "--dry-run=server")
                        .output()
                        .contains("tenant kept has deletionPolicy Retain"));
        describe("Delete");
        await().atMost(LIMIT)
                .until(() -> !under.kubectl()
                        .run("delete", "namespace", GUARDED, "--dry-run=server")
                        .output()
                        .contains("deletionPolicy"));
        client.namespaces().withName(GUARDED).delete();
        await().atMost(LIMIT).until(() -> client.namespaces().withName(GUARDED).get() == null);
    }
}
