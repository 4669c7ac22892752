package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;

/** A namespace of an under cluster, in which the provider keeps the tenants of one namespace of Clusters. */
record TenantNamespace(KubernetesClient client, String name) {
    private static final String ROLE = "hcp-cluster-api-tenants";
    private static final int UNPROCESSABLE = 422;

    NonNamespaceOperation<GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            tenants() {
        return client.genericKubernetesResources(Kinds.TENANT).inNamespace(name);
    }

    Optional<TenantView> find(String tenant) {
        return Requests.permitted(
                name,
                ROLE,
                () -> Optional.ofNullable(tenants().withName(tenant).get()).map(TenantView::new));
    }

    TenantView apply(GenericKubernetesResource manifest) {
        return write(() -> Requests.apply(tenants().resource(manifest)));
    }

    /** Changes only these fields of {@code spec.lifecycle}, so that no other problem of the spec can keep them back. */
    TenantView setLifecycle(TenantView tenant, Fields lifecycle) {
        Fields patch = Fields.EMPTY
                .with("spec.lifecycle", lifecycle.values())
                .with("metadata.uid", tenant.resource().getMetadata().getUid());
        return write(() -> Requests.merge(tenants().withName(tenant.name()), patch));
    }

    private static TenantView write(Supplier<GenericKubernetesResource> request) {
        try {
            return new TenantView(request.get());
        } catch (KubernetesClientException e) {
            if (e.getCode() == UNPROCESSABLE) {
                throw new BlockedException(
                        "SpecRefused", Requests.reason(e), "correct version, replicas or tenant in the spec");
            }
            throw e;
        }
    }

    /** Deletes the tenant unless it has changed since it was read. Its operator then follows its deletion policy. */
    void delete(TenantView tenant) {
        tenants()
                .withName(tenant.name())
                .lockResourceVersion(tenant.resource().getMetadata().getResourceVersion())
                .delete();
    }

    /** Returns the tenant's admin kubeconfig, or empty until the operator has issued it. */
    Optional<String> kubeconfig(TenantView tenant) {
        return Optional.ofNullable(client.secrets()
                        .inNamespace(name)
                        .withName(tenant.name() + "-kubeconfig")
                        .get())
                .map(secret -> secret.getData().get("value"))
                .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
    }
}
