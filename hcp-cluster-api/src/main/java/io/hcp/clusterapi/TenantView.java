package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.Optional;

/** A typed view of a TenantControlPlane. */
record TenantView(GenericKubernetesResource resource) {
    /** The annotation that names the HcpControlPlane of a tenant, as {@code NAMESPACE/NAME}. */
    static final String CONTROL_PLANE = "controlplane.cluster.x-k8s.io/hcp-control-plane";

    Fields fields() {
        return Fields.of(resource);
    }

    String name() {
        return resource.getMetadata().getName();
    }

    Optional<String> annotation(String key) {
        return Optional.ofNullable(resource.getMetadata().getAnnotations().get(key));
    }

    boolean belongsTo(ControlPlaneView controlPlane) {
        return annotation(ControlPlaneView.CLAIM).equals(Optional.of(controlPlane.claim()));
    }

    boolean isDeleting() {
        return resource.isMarkedForDeletion();
    }

    /** Returns whether the status describes the current spec. */
    boolean isObserved() {
        return fields().number("status.observedGeneration").orElse(0)
                >= resource.getMetadata().getGeneration();
    }

    Optional<StatusCondition> condition(String type) {
        return fields().objects("status.conditions").stream()
                .map(StatusCondition::read)
                .filter(condition -> condition.type().equals(type))
                .findFirst();
    }

    /** Returns the endpoint while the API is served at it. */
    Optional<Endpoint> servedEndpoint() {
        return condition("Ready")
                .filter(StatusCondition::isTrue)
                .flatMap(any -> fields().text("status.endpoint"))
                .map(Endpoint::parse);
    }

    int replicas(String counter) {
        return fields().number("status." + counter).orElse(0);
    }

    @Override
    public String toString() {
        return "TenantControlPlane " + resource.getMetadata().getNamespace() + "/" + name();
    }
}
