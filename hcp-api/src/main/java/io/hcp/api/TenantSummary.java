package io.hcp.api;

import io.hcp.api.model.KubernetesVersion;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The stored status of a tenant, as {@code kubectl get tcp} shows it. Immutable.
 *
 * <p>On the Kubernetes backend, a summary is as current as the status of the custom resource. It reflects failures only
 * while the operator or {@code maintain()} runs. {@link ControlPlane#status()} checks the components instead.
 *
 * @param namespace empty on the local backend
 * @param ready whether the control plane serves requests
 * @param upToDate whether the latest spec has been rolled out
 * @param step the step that is running, or that has failed
 * @param version the Kubernetes version that is served; empty until the first start
 * @param endpoint the URL of the API server; empty until it has an address
 */
public record TenantSummary(
        Optional<String> namespace,
        String name,
        Map<String, String> labels,
        Map<String, String> annotations,
        Phase phase,
        boolean ready,
        boolean upToDate,
        Optional<String> step,
        Optional<KubernetesVersion> version,
        int replicas,
        int readyReplicas,
        Optional<URI> endpoint,
        List<Condition> conditions) {

    public TenantSummary {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        annotations = Collections.unmodifiableMap(new TreeMap<>(annotations));
        conditions = List.copyOf(conditions);
    }

    /** Returns the condition of the given type, for example {@link Condition#READY}, if it is present. */
    public Optional<Condition> condition(String type) {
        return conditions.stream()
                .filter(condition -> condition.type().equals(type))
                .findFirst();
    }

    /** Returns whether the tenant hibernates, so that none of its components should run. */
    public boolean hibernated() {
        return conditions.stream().anyMatch(condition -> condition.isTrue(Condition.HIBERNATED));
    }

    /** The state of the tenant's last operation. Later versions may add phases. */
    public enum Phase {
        /** No process has started to create the tenant. */
        PENDING,
        /** An operation is running. */
        PROGRESSING,
        /** The last operation has succeeded. */
        READY,
        /** The last operation has succeeded, and has left the tenant hibernated. */
        HIBERNATED,
        /** A user has to act. Condition {@link Condition#RECONCILED} has the remedy. */
        BLOCKED,
        /** The last operation has failed. A reconcile retries it. */
        FAILED,
        /** The last operation was cancelled, or its process has died. A reconcile resumes it. */
        INTERRUPTED,
        DELETING,
        /** A newer version of this library has written a phase that this version does not know. */
        UNKNOWN
    }
}
