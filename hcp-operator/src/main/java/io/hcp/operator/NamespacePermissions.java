package io.hcp.operator;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Manages the RoleBinding that grants the operator its permissions in a namespace. Deleting the namespace would delete
 * the RoleBinding immediately, and the operator could then not finalize the tenants. A finalizer therefore keeps the
 * RoleBinding until the tenants are gone.
 */
record NamespacePermissions(KubernetesClient client, String namespace) {
    /**
     * The name of the ClusterRole that grants the permissions the operator needs in a namespace with tenants. The Helm
     * chart creates this role.
     */
    static final String CLUSTER_ROLE = "hcp-operator-tenants";

    static final String API_VERSION = "hcp.io/v1alpha1";
    static final List<String> WITH_FINALIZERS =
            List.of("TenantControlPlane", "DataStore", "TenantKubeconfig", "TenantJoinToken");

    private static final String FINALIZER = "hcp.io/operator";

    enum State {
        GRANTED,
        /** The operator's RoleBinding is being deleted, and the operator no longer needs it to finalize tenants. */
        WITHDRAWN,
        MISSING
    }

    /** Checks the operator's permissions, and adds the finalizer to the RoleBinding. */
    State hold() {
        return unlessForbidden(() -> binding().map(this::hold).orElse(State.GRANTED))
                .orElse(State.MISSING);
    }

    private State hold(RoleBinding binding) {
        if (binding.isMarkedForDeletion()) {
            boolean needed = client.namespaces().withName(namespace).require().isMarkedForDeletion()
                    && WITH_FINALIZERS.stream().anyMatch(this::exists);
            return needed ? State.GRANTED : State.WITHDRAWN;
        }
        if (binding.addFinalizer(FINALIZER)) {
            client.resource(binding).update();
        }
        return State.GRANTED;
    }

    /** Removes the operator's finalizer from its RoleBinding, so that the RoleBinding can be deleted. */
    void release() {
        var _ = unlessForbidden(() -> binding()
                .filter(found -> found.removeFinalizer(FINALIZER))
                .map(found -> client.resource(found).update()));
    }

    /** Throws if the operator has no permissions in the namespace. Changes nothing. */
    void require() {
        var _ = unlessForbidden(this::binding).orElseThrow(this::missing);
    }

    HcpException missing() {

        return new HcpException(
                ErrorKind.BLOCKED,
                "the operator has no permissions in namespace " + namespace,
                "run kubectl -n %1$s create rolebinding %2$s --clusterrole=%3$s --serviceaccount=%4$s:%2$s"
                        .formatted(namespace, Operator.NAME, CLUSTER_ROLE, home(client)));
    }

    /** Returns the namespace that the operator runs in. */
    static String home(KubernetesClient client) {
        return Objects.requireNonNullElse(client.getNamespace(), "hcp-system");
    }

    /** Returns the operator's RoleBinding, or empty if the permissions come from a binding with another name. */
    private Optional<RoleBinding> binding() {
        return Optional.ofNullable(client.rbac()
                .roleBindings()
                .inNamespace(namespace)
                .withName(Operator.NAME)
                .get());
    }

    private boolean exists(String kind) {
        return !client.genericKubernetesResources(API_VERSION, kind)
                .inNamespace(namespace)
                .list(new ListOptionsBuilder().withLimit(1L).build())
                .getItems()
                .isEmpty();
    }

    private static <T> Optional<T> unlessForbidden(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
