package io.hcp.clusterapi;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the Secrets that Cluster API reads beside a Cluster: {@code CLUSTER-kubeconfig} and {@code CLUSTER-ca}. */
record ClusterSecrets(KubernetesClient client, ControlPlaneView controlPlane, String cluster) {
    static final String ROLE = "hcp-cluster-api-clusters";

    private static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    /** The bootstrap provider requires a key, but does not use it for workers. */
    private static final String NO_KEY = "The key of this CA stays in the under cluster.\n";

    /** Throws if a Secret has one of the names and was not written by the provider. It may hold the user's own CA key. */
    void requireNoForeign() {
        Stream.of("kubeconfig", "ca").forEach(this::find);
    }

    /** Copies the kubeconfig, and all CAs that it trusts. New Machines pin each of them, so they can join during a rotation. */
    void publish(String kubeconfig) {
        write("ca", Map.of("tls.crt", Config.fromKubeconfig(kubeconfig).getCaCertData(), "tls.key", encode(NO_KEY)));
        write("kubeconfig", Map.of("value", encode(kubeconfig)));
    }

    @CanIgnoreReturnValue
    private Optional<Secret> find(String purpose) {
        String name = cluster + "-" + purpose;
        Optional<Secret> secret = Requests.permitted(
                controlPlane.namespace(),
                ROLE,
                () -> Optional.ofNullable(client.secrets()
                        .inNamespace(controlPlane.namespace())
                        .withName(name)
                        .get()));
        if (secret.filter(found ->
                        !Kinds.PROVIDER.equals(found.getMetadata().getLabels().get(MANAGED_BY)))
                .isPresent()) {
            throw new BlockedException(
                    "SecretExists",
                    "Secret " + name + " exists, and was not created by this provider",
                    "delete it; to provide a CA, put it into the namespace of tenants and name it in spec.tenant.pki");
        }
        return secret;
    }

    private void write(String purpose, Map<String, String> data) {
        List<OwnerReference> owners = List.of(controlPlane.asOwner());
        if (find(purpose)
                .filter(found -> found.getData().equals(data)
                        && found.getMetadata().getOwnerReferences().equals(owners))
                .isPresent()) {
            return;
        }
        Requests.apply(client.resource(new SecretBuilder()
                .withNewMetadata()
                .withName(cluster + "-" + purpose)
                .withNamespace(controlPlane.namespace())
                .addToLabels(Kinds.CLUSTER_NAME, cluster)
                .addToLabels(MANAGED_BY, Kinds.PROVIDER)
                .withOwnerReferences(owners)
                .endMetadata()
                .withType("cluster.x-k8s.io/secret")
                .withData(data)
                .build()));
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
