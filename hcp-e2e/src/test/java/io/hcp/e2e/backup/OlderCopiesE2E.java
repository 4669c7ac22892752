package io.hcp.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.image.Image;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "older-copies",
        method =
                "Restores a tenant's custom resource and CA Secret from before a revocation and an upgrade, then goes back to a snapshot")
class OlderCopiesE2E {
    private static final String NAMESPACE = "tenants";
    private static final String FIRST = "1.35.4";
    private static final String LAST = Programs.KUBERNETES_VERSION;
    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final SnapshotKey KEY = SnapshotKey.generate();
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion(FIRST)
            .controlPlane(plane -> plane.replicas(1))
            .kubernetes(kubernetes -> kubernetes.encryptionAtRest(encryption -> {}))
            .lifecycle(lifecycle -> lifecycle.deletionPolicy(DeletionPolicy.RETAIN))
            .build();

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(() -> Image.ofKubernetes(FIRST));

    private final KubernetesClient client = UNDER.cluster().client();

    @Test
    void olderCopies_afterARevocationAndAnUpgrade_loseNothingAndReviveNothing(
            @TempDir Path directory, TestReporter reporter) {
        Tenants.createNamespace(client, NAMESPACE);
        try (Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, "copies")) {
            HostedControlPlanes hcp = tenants.hcp();
            hcp.install();
            ControlPlane tenant = hcp.apply(ACME).awaitReady(LIMIT);
            String revoked = tenant.kubeconfig(k -> {});
            write(hcp, "before");
            Path snapshot = SnapshotDirectory.at(directory).take(tenant, KEY.recipient());
            GenericKubernetesResource resource = resource().get();
            Map<String, String> annotations = caSecret().get().getMetadata().getAnnotations();

            hcp.rotations().start("acme", Rotation.revoking()).await(LIMIT);
            hcp.upgrades().start("acme", Upgrade.to(LAST)).await(LIMIT);
            write(hcp, "after");
            hcp.delete("acme").await(LIMIT);

            restore(resource, annotations);
            assertThatThrownBy(() -> hcp.reconcile("acme").await(LIMIT)).hasMessageContaining(LAST);
            assertThat(client.apps().deployments().inNamespace(NAMESPACE).list().getItems())
                    .isEmpty();
            resource()
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"spec\": {\"kubernetes\": {\"version\": \"" + LAST + "\"}}}");
            hcp.reconcile("acme").await(LIMIT);
            assertServes(hcp, LAST, "after before", revoked);
            Figure.publish(
                    reporter,
                    "only the data knew of the revocation and the upgrade; no API server started until the spec had the newer version; then all Secrets were readable, and the revoked kubeconfig was rejected");

            hcp.upgrades()
                    .rollBack("acme", SnapshotFile.of(snapshot, KEY.identity()))
                    .awaitReady(LIMIT);
            assertServes(hcp, FIRST, "before", revoked);
            Figure.publish(
                    reporter,
                    "the tenant went back from " + LAST + " to its snapshot of " + FIRST
                            + ", and the revocation stayed in effect");
        }
    }

    private Resource<GenericKubernetesResource> resource() {
        return client.genericKubernetesResources("hcp.io/v1alpha1", "TenantControlPlane")
                .inNamespace(NAMESPACE)
                .withName("acme");
    }

    private Resource<Secret> caSecret() {
        return client.secrets().inNamespace(NAMESPACE).withName("acme-ca");
    }

    /** Restores both objects as a backup tool does, without the status. The data of the Secret never changes. */
    private void restore(GenericKubernetesResource resource, Map<String, String> annotations) {
        Secret secret = caSecret().get();
        secret.getMetadata().setAnnotations(annotations);
        client.resource(secret).update();
        resource.getAdditionalProperties().remove("status");
        resource.getMetadata().setUid(null);
        resource.getMetadata().setResourceVersion(null);
        resource.getMetadata().setManagedFields(null);
        client.resource(resource).create();
    }

    private static void write(HostedControlPlanes hcp, String name) {
        assertThat(run(kubeconfig(hcp), "create", "secret", "generic", name, "--from-literal=a=b"))
                .contains("created");
    }

    private static void assertServes(HostedControlPlanes hcp, String version, String secrets, String revoked) {
        assertThat(run(kubeconfig(hcp), "get", "--raw=/version")).contains("v" + version);
        assertThat(run(kubeconfig(hcp), "get", "secrets", "--output=jsonpath={.items[*].metadata.name}"))
                .isEqualTo(secrets);
        assertThat(run(revoked, "get", "--raw=/api/v1/secrets")).contains("must be logged in");
    }

    private static String kubeconfig(HostedControlPlanes hcp) {
        return hcp.get("acme").orElseThrow().kubeconfig(k -> {});
    }

    private static String run(String kubeconfig, String... arguments) {
        try (Kubectl kubectl = new Kubectl(kubeconfig)) {
            return kubectl.run(arguments).output();
        }
    }
}
