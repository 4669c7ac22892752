package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.Optional;

/** A typed view of an HcpControlPlane. */
record ControlPlaneView(GenericKubernetesResource resource) {
    static final String FINALIZER = "controlplane.cluster.x-k8s.io/hcp";

    /**
     * The annotation that ties a control plane to its tenant. Both have it with the same value. Unlike a uid or a status, it
     * survives {@code clusterctl move} and backups.
     */
    static final String CLAIM = "controlplane.cluster.x-k8s.io/hcp-claim";

    private static final String PAUSED = "cluster.x-k8s.io/paused";
    private static final String DELETE_FOR_MOVE = "clusterctl.cluster.x-k8s.io/delete-for-move";

    ObjectMeta metadata() {
        return resource.getMetadata();
    }

    Fields fields() {
        return Fields.of(resource);
    }

    String namespace() {
        return metadata().getNamespace();
    }

    /** Returns the name of the Cluster, or empty until Cluster API has marked the control plane as part of one. */
    Optional<String> clusterName() {
        return metadata().getOwnerReferences().stream()
                .filter(owner -> owner.getKind().equals(Kinds.CLUSTER.getKind()))
                .map(OwnerReference::getName)
                .findFirst()
                .or(() -> Optional.ofNullable(metadata().getLabels().get(Kinds.CLUSTER_NAME)));
    }

    String claim() {
        return metadata().getAnnotations().getOrDefault(CLAIM, metadata().getUid());
    }

    /** Returns whether the tenant has existed. Such a tenant is never created again, because it would have no data. */
    boolean hadTenant() {
        return metadata().getAnnotations().containsKey(CLAIM) || endpoint().isPresent();
    }

    /** Returns the endpoint, which is set once the tenant has served and the Cluster has its Secrets. */
    Optional<Endpoint> endpoint() {
        return Endpoint.of(fields());
    }

    boolean isPaused() {
        return metadata().getAnnotations().containsKey(PAUSED);
    }

    /** Returns whether {@code clusterctl move} removes this object, because another management cluster has a copy. */
    boolean hasMoved() {
        return metadata().getAnnotations().containsKey(DELETE_FOR_MOVE);
    }

    boolean isDeleting() {
        return resource.isMarkedForDeletion();
    }

    OwnerReference asOwner() {
        return new OwnerReferenceBuilder()
                .withApiVersion(resource.getApiVersion())
                .withKind(resource.getKind())
                .withName(metadata().getName())
                .withUid(metadata().getUid())
                .withController(true)
                .build();
    }

    @Override
    public String toString() {
        return "HcpControlPlane " + namespace() + "/" + metadata().getName();
    }
}
