package io.hcp.testbed.postgresql;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.ControlPlane;
import java.util.Set;
import java.util.stream.Collectors;

/** The ConfigMaps of a tenant, over a client that does not retry. */
public record TenantConfigMaps(KubernetesClient client) implements AutoCloseable {
    public static TenantConfigMaps of(ControlPlane tenant) {
        return new TenantConfigMaps(new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.fromKubeconfig(tenant.kubeconfig(k -> k.user("jane"))))
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build());
    }

    public void create(String name) {
        client.configMaps()
                .inNamespace("default")
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
    }

    public Set<String> names() {
        return client.configMaps().inNamespace("default").list().getItems().stream()
                .map(map -> map.getMetadata().getName())
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        client.close();
    }
}
