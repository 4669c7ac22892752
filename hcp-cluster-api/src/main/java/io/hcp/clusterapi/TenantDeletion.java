package io.hcp.clusterapi;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/** Deletes the tenant of a control plane after the Cluster's Machines, and then releases the control plane. */
record TenantDeletion(
        KubernetesClient client, TenantNamespaces namespaces, ControlPlaneClient controlPlane, StatusBuilder status) {

    Outcome advance() {
        ControlPlaneView view = controlPlane.current();
        Optional<String> remaining = view.clusterName()
                .filter(any -> view.resource().hasFinalizer(ControlPlaneView.FINALIZER))
                .flatMap(cluster -> machines(cluster).or(() -> tenant(cluster)));
        remaining.ifPresentOrElse(
                message -> status.set(StatusCondition.of("Deleting", true).withMessage(message)),
                controlPlane::removeFinalizer);
        return remaining.isEmpty() ? Outcome.RELEASED : Outcome.KEPT;
    }

    private Optional<String> machines(String cluster) {
        int count = client.genericKubernetesResources(Kinds.MACHINE)
                .inNamespace(controlPlane.current().namespace())
                .withLabel(Kinds.CLUSTER_NAME, cluster)
                .list()
                .getItems()
                .size();
        return count == 0 ? Optional.empty() : Optional.of("waiting for the deletion of Machines: " + count);
    }

    private Optional<String> tenant(String cluster) {
        ControlPlaneView view = controlPlane.current();
        TenantNamespace tenants = namespaces.of(view.namespace());
        return tenants.find(TenantManifest.name(view.namespace(), cluster))
                .filter(tenant -> tenant.belongsTo(view))
                .map(tenant -> {
                    status.observe(tenant);
                    TenantView current = policy().values().isEmpty() ? tenant : tenants.setLifecycle(tenant, policy());
                    if (!current.isDeleting()) {
                        tenants.delete(current);
                    }
                    return "waiting for the deletion of " + tenant;
                });
    }

    /** Returns the deletion policy of the control plane. The tenant may not have it yet, and it may change during the deletion. */
    private Fields policy() {
        Fields lifecycle = controlPlane.current().fields().object("spec.tenant.lifecycle");
        return Fields.EMPTY
                .withIfPresent("deletionPolicy", lifecycle.value("deletionPolicy"))
                .withIfPresent("snapshotRecipient", lifecycle.value("snapshotRecipient"));
    }
}
