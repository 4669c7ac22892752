package io.hcp.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.image.Image;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "combined",
        method =
                "Under load: a rotation, an upgrade and a bad release by kubectl, then the tenant's resource and Secrets from before")
class CombinedE2E {
    private static final String NAMESPACE = "tenants";
    private static final String FIRST = "1.35.4";
    private static final String NEXT = Programs.KUBERNETES_VERSION;
    /** A version whose images contain the binaries of another release. */
    private static final String BAD = "1.36.9";

    private static final Duration LIMIT = Duration.ofMinutes(12);

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(() -> Stream.concat(
                    Image.ofKubernetes(FIRST).stream(),
                    Image.ofKubernetes(NEXT).stream()
                            .map(image -> new Image(
                                    image.name().replace(NEXT, BAD),
                                    image.files(),
                                    image.links(),
                                    image.entrypoint(),
                                    image.command())))
            .toList());

    private final KubernetesClient client = UNDER.cluster().client();
    private final Kubectl kubectl = new Kubectl(UNDER.cluster().kubeconfig());
    private HostedControlPlanes operator = open();

    private HostedControlPlanes open() {
        return HostedControlPlanes.on(
                KubernetesBackend.using(client).inNamespace(NAMESPACE).etcd(new GrpcEtcdConnector()));
    }

    @AfterEach
    void close() {
        operator.close();
        kubectl.close();
    }

    @Test
    void features_inCombination_loseNothingAndReviveNothing(TestReporter reporter) {
        Tenants.createNamespace(client, NAMESPACE);
        operator.install();
        operator.maintain();
        applyVersion(FIRST);
        awaitReconciled(FIRST);
        String revoked = kubeconfig();
        GenericKubernetesResource resource = resource().get();
        List<Secret> secrets = client.secrets()
                .inNamespace(NAMESPACE)
                .withLabel("hcp.io/tenant", "acme")
                .list()
                .getItems();

        try (Load load = Load.start(
                TenantAccess.of(revoked),
                options -> options.newConnections(5).longLived(10).secrets().watches(0))) {
            rotate(load);
            applyVersion(NEXT);
            awaitReconciled(NEXT);
            applyVersion(BAD);
            await().atMost(LIMIT).untilAsserted(() -> assertThat(problem()).contains("release " + BAD + " has failed"));
            LoadResult changes = load.take();
            Figure.publish(reporter, "during a rotation, an upgrade and the rollback of a bad release, " + changes);
            assertThat(changes.failures()).isEmpty();

            restore(resource, secrets);
            await().atMost(LIMIT).untilAsserted(() -> assertThat(problem()).contains(NEXT));
            System.out.println("  " + problem());
            applyVersion(NEXT);
            awaitReconciled(NEXT);
            load.awaitWrites(20);
            Figure.publish(
                    reporter,
                    "the older copies blocked the tenant until its spec had the version of its data; meanwhile "
                            + load.stop());
            load.assertNothingLost();
            try (Kubectl old = new Kubectl(revoked)) {
                assertThat(old.run("get", "--raw=/api/v1/secrets").output()).contains("must be logged in");
            }
            Figure.publish(
                    reporter,
                    "all %d acknowledged Secrets were readable, and the first kubeconfig was rejected"
                            .formatted(load.acknowledgedWrites()));
        }
    }

    /** Leaves out etcd's CA, because the restart of its only member would interrupt the load. */
    private void rotate(Load load) {
        operator.rotations()
                .start(
                        "acme",
                        Rotation.builder()
                                .addKeys(
                                        RotatedKey.CLUSTER_AUTHORITY,
                                        RotatedKey.SERVICE_ACCOUNT_KEY,
                                        RotatedKey.ENCRYPTION_KEYS)
                                .build())
                .await(LIMIT);
        load.switchTo(TenantAccess.of(kubeconfig()));
        operator.rotations().withdrawNow("acme").await(LIMIT);
    }

    /** Replaces the objects as a backup tool does, without their status, while no operator runs. */
    private void restore(GenericKubernetesResource resource, List<Secret> secrets) {
        operator.close();
        resource().patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
        var _ = kubectl.run("--namespace=" + NAMESPACE, "delete", "tcp/acme", "--cascade=orphan")
                .orThrow();
        resource.getAdditionalProperties().remove("status");
        for (HasMetadata copy :
                Stream.concat(secrets.stream(), Stream.of(resource)).toList()) {
            copy.getMetadata().setUid(null);
            copy.getMetadata().setResourceVersion(null);
            copy.getMetadata().setManagedFields(null);
            copy.getMetadata().setOwnerReferences(null);
            client.resource(copy).delete();
            client.resource(copy).create();
        }
        operator = open();
        operator.maintain();
    }

    private void applyVersion(String version) {
        var _ = kubectl.apply("""
                apiVersion: hcp.io/v1alpha1
                kind: TenantControlPlane
                metadata: {name: acme, namespace: %s}
                spec:
                  kubernetes: {version: %s, encryptionAtRest: {}}
                  controlPlane: {replicas: 2}
                """.formatted(NAMESPACE, version)).orThrow();
    }

    private void awaitReconciled(String version) {
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
            GenericKubernetesResource tenant = resource().get();
            assertThat(problem()).isEmpty();
            assertThat(tenant.<String>get("status", "phase")).isEqualTo("Ready");
            assertThat(tenant.<String>get("status", "version")).isEqualTo(version);
        });
    }

    /** Returns the message of condition Stalled. */
    private String problem() {
        List<Map<String, String>> conditions = resource().get().get("status", "conditions");
        return Stream.ofNullable(conditions)
                .flatMap(List::stream)
                .filter(condition -> "Stalled".equals(condition.get("type")))
                .map(condition -> condition.get("message"))
                .collect(Collectors.joining());
    }

    private String kubeconfig() {
        return operator.get("acme").orElseThrow().kubeconfig(request -> {});
    }

    private Resource<GenericKubernetesResource> resource() {
        return client.genericKubernetesResources("hcp.io/v1alpha1", "TenantControlPlane")
                .inNamespace(NAMESPACE)
                .withName("acme");
    }
}
