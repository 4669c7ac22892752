package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.EditReplacePatchable;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import java.util.Optional;

/** Hands the endpoint to a Cluster's infrastructure cluster. Many of those wait for it before they become ready. */
record InfrastructureCluster(KubernetesClient client, ClusterView cluster) {
    private static final String MANAGED_BY = "cluster.x-k8s.io/managed-by";
    private static final String CONTRACT = "cluster.x-k8s.io/v1beta2";
    private static final String OLDER_CONTRACT = "cluster.x-k8s.io/v1beta1";

    /** Sets the endpoint if it is empty, and throws if it is another one. Does nothing if there is no infrastructure cluster. */
    void handOver(Endpoint endpoint) {
        Fields reference = cluster.fields().object("spec.infrastructureRef");
        if (reference.values().isEmpty()) {
            return;
        }
        String group = reference.text("apiGroup").orElseThrow();
        String kind = reference.text("kind").orElseThrow();
        String name = reference.text("name").orElseThrow();
        Map<String, String> contracts = contracts(Kinds.plural(kind) + "." + group);
        // The label lists API versions, of which Cluster API uses the last.
        String version =
                contracts.getOrDefault(CONTRACT, contracts.get(OLDER_CONTRACT)).replaceFirst(".*_", "");
        Resource<GenericKubernetesResource> resource = client.genericKubernetesResources(Kinds.of(group, version, kind))
                .inNamespace(cluster.namespace())
                .withName(name);
        GenericKubernetesResource found = Requests.permitted(cluster.namespace(), ClusterSecrets.ROLE, resource::get);
        if (found == null) {
            throw new BlockedException("InfrastructureMissing", kind + " " + name + " does not exist", "create it");
        }
        Optional<Endpoint> present = Endpoint.of(Fields.of(found));
        endpoint.requireSameAs(present, kind + " " + name);
        if (present.isEmpty()) {
            merge(
                    resource,
                    Fields.EMPTY
                            .with(Endpoint.FIELD, endpoint.fields())
                            .with(
                                    "metadata.resourceVersion",
                                    found.getMetadata().getResourceVersion()));
        }
        String provisioned = contracts.containsKey(CONTRACT) ? "status.initialization.provisioned" : "status.ready";
        if ("hcp".equals(found.getMetadata().getAnnotations().get(MANAGED_BY))
                && !Fields.of(found).isTrue(provisioned)) {
            merge(resource.subresource("status"), Fields.EMPTY.with(provisioned, true));
        }
    }

    private Map<String, String> contracts(String crd) {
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

    private void merge(EditReplacePatchable<GenericKubernetesResource> resource, Fields patch) {
        resource.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                client.getKubernetesSerialization().asJson(patch.values()));
    }
}
