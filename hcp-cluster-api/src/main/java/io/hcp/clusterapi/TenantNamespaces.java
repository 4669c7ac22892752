package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the namespace of tenants for a namespace of Clusters, and watches its tenants. The administrator's ConfigMap has an
 * entry for each namespace of Clusters. Its value is {@code NAMESPACE}, or {@code SECRET/NAMESPACE} with the name of a Secret
 * that has the kubeconfig of another under cluster. Thread-safe.
 */
final class TenantNamespaces implements AutoCloseable {
    private static final Pattern TARGET =
            Pattern.compile("(?:(?<secret>[a-z0-9][-a-z0-9.]*)/)?(?<namespace>[a-z0-9][-a-z0-9]*)");
    private static final String KUBECONFIG = "kubeconfig";

    private final KubernetesClient client;
    private final String home;
    private final Consumer<String> changed;
    private final Map<String, Connection> connections = new HashMap<>();

    /**
     * The client and the watch for one namespace of Clusters.
     *
     * @param source the mapping and the version of the Secret from which it was made
     */
    private record Connection(
            String source, TenantNamespace namespace, SharedIndexInformer<GenericKubernetesResource> watch) {}

    /**
     * Creates an instance without connections.
     *
     * @param home the provider's namespace
     * @param changed receives {@code NAMESPACE/NAME} of a control plane whose tenant has changed
     */
    TenantNamespaces(KubernetesClient client, String home, Consumer<String> changed) {
        this.client = client;
        this.home = home;
        this.changed = changed;
    }

    TenantNamespace of(String clusters) {
        Matcher target = target(clusters);
        String name = target.group("namespace");
        Optional<Secret> remote = Optional.ofNullable(target.group("secret")).map(this::secret);
        String source = target.group()
                + remote.map(secret -> " " + secret.getMetadata().getResourceVersion())
                        .orElse("");
        return connect(
                clusters,
                source,
                () -> new TenantNamespace(remote.map(TenantNamespaces::clientOf).orElse(client), name));
    }

    private Matcher target(String clusters) {
        Map<String, String> mapping = Optional.ofNullable(client.configMaps()
                        .inNamespace(home)
                        .withName(Kinds.PROVIDER)
                        .get())
                .map(ConfigMap::getData)
                .orElse(Map.of());
        String target = mapping.getOrDefault(clusters, "");
        Matcher parts = TARGET.matcher(target);
        if (!parts.matches()) {
            throw new BlockedException(
                    "NamespaceNotMapped",
                    "namespace " + clusters + " is not mapped to a namespace of tenants",
                    remedy(clusters));
        }
        if (target.equals(home) || mapping.containsKey(target) || Collections.frequency(mapping.values(), target) > 1) {
            throw new BlockedException(
                    "NamespaceShared",
                    "namespace %s is mapped to %s, which has another use and would expose keys"
                            .formatted(clusters, target),
                    remedy(clusters));
        }
        return parts;
    }

    private String remedy(String clusters) {
        return "ask an administrator to set key %s of ConfigMap %s/%s to a namespace that is used for nothing else"
                .formatted(clusters, home, Kinds.PROVIDER);
    }

    private Secret secret(String name) {
        return Optional.ofNullable(
                        client.secrets().inNamespace(home).withName(name).get())
                .filter(secret -> secret.getData().containsKey(KUBECONFIG))
                .orElseThrow(() -> new BlockedException(
                        "UnderClusterUnknown",
                        "Secret %s/%s with key %s is missing".formatted(home, name, KUBECONFIG),
                        "ask an administrator to create it"));
    }

    private static KubernetesClient clientOf(Secret secret) {
        try {
            Config config = Config.fromKubeconfig(
                    new String(Base64.getDecoder().decode(secret.getData().get(KUBECONFIG)), StandardCharsets.UTF_8));
            config.setUserAgent(Kinds.PROVIDER);
            return new KubernetesClientBuilder().withConfig(config).build();
        } catch (RuntimeException e) {
            // The parser's message may quote a credential.
            throw new BlockedException(
                    "UnderClusterUnknown",
                    "Secret " + Cache.metaNamespaceKeyFunc(secret) + " has no valid kubeconfig",
                    "ask an administrator to correct it");
        }
    }

    /** Does not wait for the watch. If it fails to start, the next reconcile starts it again. */
    private synchronized TenantNamespace connect(String clusters, String source, Supplier<TenantNamespace> open) {
        Optional<Connection> known = Optional.ofNullable(connections.get(clusters));
        Optional<Connection> current =
                known.filter(connection -> connection.source().equals(source));
        if (current.filter(connection ->
                        !connection.watch().stopped().toCompletableFuture().isDone())
                .isPresent()) {
            return current.get().namespace();
        }
        TenantNamespace namespace = current.map(Connection::namespace).orElseGet(open);
        known.filter(any -> current.isEmpty()).ifPresent(this::close);
        SharedIndexInformer<GenericKubernetesResource> watch =
                namespace.tenants().withLabel(Kinds.CLUSTER_NAME).runnableInformer(0);
        watch.addEventHandler(new AnyChange<>(tenant ->
                new TenantView(tenant).annotation(TenantView.CONTROL_PLANE).ifPresent(changed)));
        var _ = watch.start();
        connections.put(clusters, new Connection(source, namespace, watch));
        return namespace;
    }

    @SuppressWarnings("ReferenceEquality") // The caller owns the client of the management cluster.
    private void close(Connection connection) {
        connection.watch().close();
        if (connection.namespace().client() != client) {
            connection.namespace().client().close();
        }
    }

    @Override
    public synchronized void close() {
        connections.values().forEach(this::close);
        connections.clear();
    }
}
