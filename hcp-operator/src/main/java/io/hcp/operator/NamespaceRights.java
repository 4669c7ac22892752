package io.hcp.operator;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.resource.OperatorRoles;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The RoleBinding that gives the operator its rights in a namespace. Deleting a namespace deletes it at once, and nobody could then
 * finalize the tenants. A finalizer keeps it until they are gone.
 */
record NamespaceRights(KubernetesClient client, String namespace) {
    private static final String FINALIZER = "hcp.io/operator";
    private static final List<Kind> WITH_FINALIZERS =
            List.of(Kind.TENANT, Kind.DATA_STORE, Kind.KUBECONFIG, Kind.JOIN_TOKEN);

    enum State {
        GRANTED,
        /** The RoleBinding is being deleted, and is no longer needed. */
        WITHDRAWN,
        MISSING
    }

    /** Checks the rights, and adds the finalizer. */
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

    /** Removes the finalizer. */
    void release() {
        var unused = unlessForbidden(() -> binding()
                .filter(found -> found.removeFinalizer(FINALIZER))
                .map(found -> client.resource(found).update()));
    }

    /** Checks the rights, and changes nothing. */
    void require() {
        var unused = unlessForbidden(this::binding).orElseThrow(this::missing);
    }

    HcpException missing() {
        String home = Objects.requireNonNullElse(client.getNamespace(), "hcp-system");
        return new HcpException(
                ErrorKind.BLOCKED,
                "the operator has no rights in namespace " + namespace,
                "run kubectl -n %1$s create rolebinding %2$s --clusterrole=%3$s --serviceaccount=%4$s:%2$s"
                        .formatted(namespace, OperatorRoles.NAME, OperatorRoles.TENANTS, home));
    }

    /** Empty if the rights come from a binding of another name. */
    private Optional<RoleBinding> binding() {
        return Optional.ofNullable(client.rbac()
                .roleBindings()
                .inNamespace(namespace)
                .withName(OperatorRoles.NAME)
                .get());
    }

    private boolean exists(Kind kind) {
        return !client.genericKubernetesResources(kind.apiVersion(), kind.name())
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
