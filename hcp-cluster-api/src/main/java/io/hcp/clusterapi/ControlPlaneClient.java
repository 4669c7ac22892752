package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Map;
import java.util.function.Consumer;

/** Writes one HcpControlPlane. Each write fails if another process has changed it since it was read. Not thread-safe. */
final class ControlPlaneClient {
    private final KubernetesClient client;
    private GenericKubernetesResource stored;

    ControlPlaneClient(KubernetesClient client, GenericKubernetesResource stored) {
        this.client = client;
        this.stored = stored;
    }

    ControlPlaneView current() {
        return new ControlPlaneView(stored);
    }

    void addFinalizer() {
        edit(copy -> copy.addFinalizer(ControlPlaneView.FINALIZER));
    }

    void removeFinalizer() {
        edit(copy -> copy.removeFinalizer(ControlPlaneView.FINALIZER));
    }

    void recordClaim() {
        edit(copy -> copy.getMetadata()
                .getAnnotations()
                .put(ControlPlaneView.CLAIM, current().claim()));
    }

    void recordEndpoint(Endpoint endpoint) {
        if (current().endpoint().isEmpty()) {
            edit(copy -> copy.setAdditionalProperty(
                    "spec",
                    Fields.of(copy)
                            .with(Endpoint.FIELD, endpoint.fields())
                            .object("spec")
                            .values()));
        }
    }

    private void edit(Consumer<GenericKubernetesResource> change) {
        GenericKubernetesResource copy = client.getKubernetesSerialization().clone(stored);
        change.accept(copy);
        if (!copy.equals(stored)) {
            stored = resource(copy).update();
        }
    }

    void writeStatus(StatusBuilder status) {
        Map<String, Object> fields = status.fields();
        if (!fields.equals(current().fields().object("status").values())) {
            GenericKubernetesResource copy = client.getKubernetesSerialization().clone(stored);
            copy.setAdditionalProperty("status", fields);
            stored = resource(copy).updateStatus();
        }
    }

    private Resource<GenericKubernetesResource> resource(GenericKubernetesResource object) {
        return client.genericKubernetesResources(Kinds.CONTROL_PLANE)
                .inNamespace(object.getMetadata().getNamespace())
                .resource(object);
    }
}
