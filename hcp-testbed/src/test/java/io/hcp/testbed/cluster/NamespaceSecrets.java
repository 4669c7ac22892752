package io.hcp.testbed.cluster;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.testbed.local.RealStore;
import io.hcp.testbed.postgresql.PostgresServer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Writes the Secrets with a datastore's credentials, one entry at a time. */
public record NamespaceSecrets(KubernetesClient client, String namespace)
        implements RealStore.Secrets, PostgresServer.Secrets {
    @Override
    public void write(String secret, String entry, String text) {
        var _ = client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(secret)
                        .withNamespace(namespace)
                        .endMetadata()
                        .addToData(entry, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)))
                        .build())
                .fieldManager(entry) // so that the other entries stay
                .serverSideApply();
    }
}
