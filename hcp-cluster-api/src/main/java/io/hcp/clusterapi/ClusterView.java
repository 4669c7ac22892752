package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.Optional;

/** A typed view of a Cluster. */
record ClusterView(GenericKubernetesResource resource) {
    Fields fields() {
        return Fields.of(resource);
    }

    String name() {
        return resource.getMetadata().getName();
    }

    String namespace() {
        return resource.getMetadata().getNamespace();
    }

    boolean isPaused() {
        return fields().isTrue("spec.paused");
    }

    boolean isDeleting() {
        return resource.isMarkedForDeletion();
    }

    /** Returns the name of its HcpControlPlane, or empty if it has another kind of control plane. */
    Optional<String> controlPlane() {
        Fields reference = fields().object("spec.controlPlaneRef");
        return reference
                .text("name")
                .filter(any -> reference.text("kind").equals(Optional.of(Kinds.CONTROL_PLANE.getKind())));
    }
}
