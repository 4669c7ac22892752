package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles an HcpControlPlane. It reads from the API servers and not from a cache, because a stale copy could miss the pause of
 * {@code clusterctl move}. Thread-safe for different control planes.
 */
record ControlPlaneReconciler(KubernetesClient client, TenantNamespaces namespaces, Clock clock) {
    private static final Logger LOG = LoggerFactory.getLogger(ControlPlaneReconciler.class);

    /**
     * Reconciles, and writes the status.
     *
     * @return whether no watch will report the end of what the control plane waits for
     */
    boolean reconcile(String namespace, String name) {
        try {
            return attempt(namespace, name);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            return true; // Cluster API or the operator has changed an object meanwhile.
        }
    }

    private boolean attempt(String namespace, String name) {
        GenericKubernetesResource stored = client.genericKubernetesResources(Kinds.CONTROL_PLANE)
                .inNamespace(namespace)
                .withName(name)
                .get();
        if (stored == null || new ControlPlaneView(stored).hasMoved()) {
            return false;
        }
        ControlPlaneClient controlPlane = new ControlPlaneClient(client, stored);
        StatusBuilder status = new StatusBuilder(controlPlane.current(), clock.instant());
        boolean isWaiting = true;
        try {
            if (advance(controlPlane, status) == Outcome.RELEASED) {
                return false;
            }
            isWaiting = controlPlane.current().isDeleting();
        } catch (BlockedException e) {
            status.fail(e.reason(), String.valueOf(e.getMessage()));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            status.fail("RequestFailed", Requests.reason(e));
        }
        if (controlPlane.current().endpoint().isPresent() && status.hasTenant()) {
            status.initialized();
        }
        controlPlane.writeStatus(status);
        return isWaiting;
    }

    private Outcome advance(ControlPlaneClient controlPlane, StatusBuilder status) {
        ControlPlaneView view = controlPlane.current();
        Optional<ClusterView> cluster = view.clusterName()
                .map(name -> client.genericKubernetesResources(Kinds.CLUSTER)
                        .inNamespace(view.namespace())
                        .withName(name)
                        .get())
                .map(ClusterView::new);
        boolean isPaused =
                view.isPaused() || cluster.filter(ClusterView::isPaused).isPresent();
        status.set(StatusCondition.of("Paused", isPaused));
        if (isPaused) {
            return Outcome.KEPT;
        }
        Optional<ClusterView> user = cluster.filter(
                found -> found.controlPlane().equals(Optional.of(view.metadata().getName())));
        if (view.isDeleting() && user.isEmpty()) {
            // Cluster API keeps a Cluster until its control plane is gone. So either the Cluster uses another control
            // plane, or it was removed by force, as after a failed move. In both cases a copy may use the tenant.
            if (view.resource().hasFinalizer(ControlPlaneView.FINALIZER)) {
                LOG.warn("no Cluster uses {}, so it is deleted without its tenant", view);
            }
            controlPlane.removeFinalizer();
            return Outcome.RELEASED;
        }
        if (view.isDeleting() && user.filter(ClusterView::isDeleting).isPresent()) {
            return new TenantDeletion(client, namespaces, controlPlane, status).advance();
        }
        status.set(
                view.isDeleting()
                        ? new StatusCondition(
                                "Deleting", "True", "ClusterExists", "the tenant is kept until the Cluster is deleted")
                        : StatusCondition.of("Deleting", false));
        ClusterView owner = user.orElseThrow(() -> new BlockedException(
                "WaitingForCluster", "no Cluster uses " + view, "name it in spec.controlPlaneRef of a Cluster"));
        new TenantProvisioning(client, namespaces.of(view.namespace()), controlPlane, owner, status).advance();
        return Outcome.KEPT;
    }
}
