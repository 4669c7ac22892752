package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Map;
import java.util.Optional;

/**
 * The infrastructure cluster of a Cluster. Many of those wait for the endpoint before they become ready.
 *
 * @param provisioned the field of its contract that says whether it is ready
 */
record InfrastructureCluster(
        Resource<GenericKubernetesResource> resource, GenericKubernetesResource stored, String provisioned) {
    private static final String MANAGED_BY = "cluster.x-k8s.io/managed-by";
    private static final String CONTRACT = "cluster.x-k8s.io/v1beta2";
    private static final String OLDER_CONTRACT = "cluster.x-k8s.io/v1beta1";

    /** Reads the infrastructure cluster. Returns empty if the Cluster names none. */
    static Optional<InfrastructureCluster> read(KubernetesClient client, ClusterView cluster) {
        Fields reference = cluster.fields().object("spec.infrastructureRef");
        if (reference.values().isEmpty()) {
            return Optional.empty();
        }
        String group = reference.text("apiGroup").orElseThrow();
        String kind = reference.text("kind").orElseThrow();
        String name = reference.text("name").orElseThrow();
        Map<String, String> contracts = contracts(client, Kinds.plural(kind) + "." + group);
        // The label lists API versions, of which Cluster API uses the last.
        String version = contracts
                .getOrDefault(CONTRACT, contracts.getOrDefault(OLDER_CONTRACT, ""))
                .replaceFirst(".*_", "");
        Resource<GenericKubernetesResource> resource = client.genericKubernetesResources(Kinds.of(group, version, kind))
                .inNamespace(cluster.namespace())
                .withName(name);
        GenericKubernetesResource stored = Requests.permitted(
                        cluster.namespace(), ClusterSecrets.ROLE, () -> Optional.ofNullable(resource.get()))
                .orElseThrow(() -> new BlockedException(
                        "InfrastructureMissing", kind + " " + name + " does not exist", "create it"));
        return Optional.of(new InfrastructureCluster(
                resource,
                stored,
                contracts.containsKey(CONTRACT) ? "status.initialization.provisioned" : "status.ready"));
    }

    private static Map<String, String> contracts(KubernetesClient client, String crd) {
        return Optional.ofNullable(client.apiextensions()
                        .v1()
                        .customResourceDefinitions()
                        .withName(crd)
                        .get())
                .map(found -> found.getMetadata().getLabels())
                .filter(labels -> labels.containsKey(CONTRACT) || labels.containsKey(OLDER_CONTRACT))
                .orElseThrow(() -> new BlockedException(
                        "InfrastructureMissing",
                        "there is no CustomResourceDefinition " + crd + " with label " + CONTRACT,
                        "install the infrastructure provider"));
    }

    Optional<Endpoint> endpoint() {
        return Endpoint.of(Fields.of(stored));
    }

    /** Sets the endpoint if it is empty, and throws if it is another one. */
    void handOver(Endpoint endpoint) {
        endpoint.requireSameAs(
                endpoint(), stored.getKind() + " " + stored.getMetadata().getName());
        if (endpoint().isEmpty()) {
            Requests.merge(
                    resource,
                    Fields.EMPTY
                            .with(Endpoint.FIELD, endpoint.fields())
                            .with(
                                    "metadata.resourceVersion",
                                    stored.getMetadata().getResourceVersion()));
        }
        if ("hcp".equals(stored.getMetadata().getAnnotations().get(MANAGED_BY))
                && !Fields.of(stored).isTrue(provisioned)) {
            Requests.merge(resource.subresource("status"), Fields.EMPTY.with(provisioned, true));
        }
    }
}
