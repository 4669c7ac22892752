package io.hcp.testbed;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hcp.api.ControlPlane;
import java.net.HttpURLConnection;

/** Objects of half a mebibyte each, with which a tenant's datastore is filled. */
public final class BulkyObjects implements AutoCloseable {
    private static final String NAMESPACE = "default";
    private static final String LABEL = "bulky";
    private static final String TEXT = "x".repeat(1 << 19);

    /** Far more objects than fit into any test's datastore. */
    private static final int MOST = 10_000;

    private final KubernetesClient client;
    private int created;

    /** Connects to a tenant. */
    public BulkyObjects(ControlPlane tenant) {
        client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(tenant.kubeconfig(k -> k.user("jane"))))
                .build();
    }

    public void create(String name) {
        ConfigMap object = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(NAMESPACE)
                .addToLabels(LABEL, "yes")
                .endMetadata()
                .addToData("text", TEXT)
                .build();
        var _ = client.resource(object).create();
        created++;
    }

    /** Creates objects until the API server rejects one, and returns the error message. */
    public String fill() {
        while (created < MOST) {
            try {
                create("bulky-" + created);
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    return String.valueOf(e.getMessage());
                }
                created++; // etcd stores the write that exceeds its quota, but reports an error
            }
        }
        throw new IllegalStateException(MOST + " objects were created, and none was refused");
    }

    /** Returns how many were created. */
    public int created() {
        return created;
    }

    public void delete() {
        client.configMaps()
                .inNamespace(NAMESPACE)
                .withLabel(LABEL, "yes")
                .resources()
                .forEach(object -> object.delete());
    }

    @Override
    public void close() {
        client.close();
    }
}
