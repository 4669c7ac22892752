package io.hcp.e2e.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.core.internal.blueprint.PodTopology;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The objects of a tenant as plain manifests.
 *
 * @param objects the objects without the fields that the API server and controllers added
 */
record StoredManifests(List<HasMetadata> objects) {
    private static final String TENANT = "hcp.io/tenant";
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String FOUNDERS = "-founders";

    /** Reads the objects that the library created for a tenant, except the TenantControlPlane. */
    static StoredManifests of(KubernetesClient client, String namespace, String tenant) {
        List<HasMetadata> found = new ArrayList<>();
        found.addAll(client.secrets()
                .inNamespace(namespace)
                .withLabel(TENANT, tenant)
                .list()
                .getItems());
        found.addAll(client.serviceAccounts()
                .inNamespace(namespace)
                .withLabel(TENANT, tenant)
                .list()
                .getItems());
        found.addAll(client.services()
                .inNamespace(namespace)
                .withLabel(TENANT, tenant)
                .list()
                .getItems());
        found.addAll(client.policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(namespace)
                .withLabel(TENANT, tenant)
                .list()
                .getItems());
        found.addAll(client.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withLabel(TENANT, tenant)
                .list()
                .getItems());
        found.addAll(client.apps()
                .deployments()
                .inNamespace(namespace)
                .withLabel(TENANT, tenant)
                .list()
                .getItems());
        return new StoredManifests(found.stream().map(StoredManifests::bare).toList());
    }

    private static HasMetadata bare(HasMetadata object) {
        Map<String, String> annotations = new TreeMap<>(object.getMetadata().getAnnotations());
        annotations.keySet().removeIf(key -> key.startsWith("deployment.kubernetes.io/") || key.startsWith("metallb."));
        object.setMetadata(new ObjectMetaBuilder()
                .withName(object.getMetadata().getName())
                .withNamespace(object.getMetadata().getNamespace())
                .withLabels(object.getMetadata().getLabels())
                .withAnnotations(annotations)
                .build());
        if (object instanceof Secret secret && secret.getMetadata().getName().endsWith(FOUNDERS)) {
            secret.setData(Map.of("initial-cluster", founder(secret)));
        } else if (object instanceof Service service) {
            service.setStatus(null);
            withoutAddresses(service.getSpec());
        } else if (object instanceof Deployment deployment) {
            deployment.setStatus(null);
        } else if (object instanceof StatefulSet set) {
            set.setStatus(null);
        }
        return object;
    }

    /**
     * Returns etcd's {@code initial-cluster} value. A running tenant's Secret lists no members, but a new etcd needs
     * one.
     */
    private static String founder(Secret secret) {
        String name = secret.getMetadata().getName();
        String etcd = name.substring(0, name.length() - FOUNDERS.length());
        return Base64.getEncoder()
                .encodeToString(PodTopology.cluster(etcd, List.of(etcd + "-0")).getBytes(StandardCharsets.UTF_8));
    }

    private static void withoutAddresses(ServiceSpec service) {
        if (!"None".equals(service.getClusterIP())) {
            service.setClusterIP(null);
            service.setClusterIPs(null);
        }
        service.getPorts().forEach(port -> port.setNodePort(null));
    }

    /** Returns the tenant's CA certificate. */
    String authority(String tenant) {
        return objects.stream()
                .filter(object -> object instanceof Secret
                        && object.getMetadata().getName().equals(tenant + "-ca"))
                .map(secret -> certificate((Secret) secret))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the certificate in a CA Secret. */
    private static String certificate(Secret secret) {
        return secret.getData().values().stream()
                .map(data -> new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8))
                .filter(text -> text.startsWith("-----BEGIN CERTIFICATE-----"))
                .findFirst()
                .orElseThrow();
    }

    /** Creates all objects in parallel. */
    void create(KubernetesClient client) {
        ExecutorService threads = Executors.newFixedThreadPool(objects.size());
        try {
            CompletableFuture.allOf(objects.stream()
                            .map(object -> CompletableFuture.runAsync(
                                    () -> client.resource(object).create(), threads))
                            .toArray(CompletableFuture[]::new))
                    .join();
        } finally {
            threads.shutdown();
        }
    }

    /** Deletes all objects, clients before servers, and then the PersistentVolumeClaims. */
    void delete(KubernetesClient client, String namespace, String tenant) {
        for (int i = objects.size() - 1; i >= 0; i--) {
            var _ = client.resource(objects.get(i)).delete();
        }
        var _ = client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withLabel(TENANT, tenant)
                .delete();
    }

    /** Waits for the CA Secret of a new tenant, and returns its certificate. */
    static String awaitAuthority(KubernetesClient client, String namespace, String tenant) {
        return certificate(client.secrets()
                .inNamespace(namespace)
                .withName(tenant + "-ca")
                .waitUntilCondition(Objects::nonNull, LIMIT.toSeconds(), TimeUnit.SECONDS));
    }

    /** Waits until nothing of the tenant is left. */
    static void awaitNothing(KubernetesClient client, String namespace, String tenant) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(left(client, namespace, tenant)).isEmpty());
    }

    private static List<String> left(KubernetesClient client, String namespace, String tenant) {
        List<HasMetadata> left = new ArrayList<>();
        left.addAll(client.pods()
                .inNamespace(namespace)
                .withLabel(TENANT, tenant)
                .list()
                .getItems());
        left.addAll(client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withLabel(TENANT, tenant)
                .list()
                .getItems());
        left.addAll(client.apps()
                .controllerRevisions()
                .inNamespace(namespace)
                .withLabel(TENANT, tenant)
                .list()
                .getItems());
        left.addAll(of(client, namespace, tenant).objects());
        return left.stream()
                .map(object -> object.getKind() + " " + object.getMetadata().getName())
                .toList();
    }
}
