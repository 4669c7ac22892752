package io.hcp.e2e.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.ControlPlane;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "kms",
        method = "Moves all objects to a KMS v2 plugin and back, and reads the key prefix of each value in etcd")
class KmsE2E {
    private static final String NAMESPACE = "tenants";

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Rotation KEYS =
            Rotation.builder().addKey(RotatedKey.ENCRYPTION_KEYS).build();
    private static final TenantControlPlane LOCAL = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion(Programs.KUBERNETES_VERSION)
            .controlPlane(c -> c.replicas(1))
            .kubernetes(k -> k.encryptionAtRest(e -> e.addResource("*.*")))
            .build();
    private static final TenantControlPlane BESIDE =
            LOCAL.withControlPlane(c -> c.kmsPlugin(p -> p.image(KmsPlugin.IMAGE)
                    .addArg(KmsPlugin.SOCKET)
                    .socket(KmsPlugin.SOCKET)
                    .secretName("kms")));
    private static final TenantControlPlane KMS =
            BESIDE.withKubernetes(k -> k.encryptionAtRest(e -> e.kms(true).addResource("*.*")));
    private static final String DEFINITION = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: widgets.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {plural: widgets, kind: Widget}
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
            """;

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.create();

    @Test
    void allObjects_movedToKmsAndBack_areRead(@TempDir Path directory, TestReporter reporter) throws IOException {
        Tenants.createNamespace(UNDER.cluster().client(), NAMESPACE);
        KmsPlugin.provide(UNDER.cluster(), NAMESPACE, directory);
        try (Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, "kms")) {
            HostedControlPlanes hcp = tenants.hcp();
            hcp.install();
            ControlPlane tenant = hcp.apply(LOCAL).awaitReady(LIMIT);
            try (Kubectl kubectl = new Kubectl(tenant.kubeconfig(k -> {}))) {
                var _ = kubectl.apply(DEFINITION).orThrow()
                        + kubectl.run("wait", "crd/widgets.example.com", "--for=condition=Established")
                                .orThrow()
                        + kubectl.apply("{apiVersion: example.com/v1, kind: Widget, metadata: {name: one}}")
                                .orThrow();

                hcp.apply(KMS).awaitReady(LIMIT);
                hcp.rotations().start("acme", KEYS).await(LIMIT);
                Map<String, Long> inKms = encrypted(tenant);
                hcp.apply(BESIDE).awaitReady(LIMIT);
                hcp.rotations().start("acme", KEYS).await(LIMIT);
                hcp.apply(LOCAL).awaitReady(LIMIT);
                Map<String, Long> back = encrypted(tenant);

                assertThat(inKms).containsOnlyKeys("kms-1");
                assertThat(back).containsOnlyKeys("secretbox-3");
                assertThat(kubectl.run("get", "widgets", "--output=name").orThrow())
                        .contains("one");
                Figure.publish(
                        reporter,
                        "the numbers of objects in etcd per encryption key were " + inKms + " after moving to KMS and "
                                + back + " after moving back; objects were then readable without the plugin");
            }
        }
    }

    private static Map<String, Long> encrypted(ControlPlane tenant) throws IOException {
        Map<String, Long> counts = KmsPlugin.countByKey(tenant, "");
        counts.remove(KmsPlugin.UNENCRYPTED);
        return counts;
    }
}
