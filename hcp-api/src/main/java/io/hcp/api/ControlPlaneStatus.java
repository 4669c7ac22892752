package io.hcp.api;

import io.hcp.api.model.Component;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The status of a control plane at one point in time.
 *
 * @param ready whether the control plane is ready, as defined by {@link ControlPlane#awaitReady}
 * @param deleting whether its deletion has started
 * @param supervised whether crashed components are restarted: by this process on the local backend, and always on the
 *     Kubernetes backend. Condition {@link Condition#MAINTAINED} says whether a process reconciles the tenant
 * @param conditions the tenant's conditions, at most one of each type
 */
public record ControlPlaneStatus(
        boolean ready,
        boolean deleting,
        boolean supervised,
        List<Condition> conditions,
        Map<Component, ComponentStatus> components) {
    public ControlPlaneStatus {
        conditions = List.copyOf(conditions);
        components = Map.copyOf(components);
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

    /**
     * The status of one component at one point in time.
     *
     * @param pid the process ID; empty if the component is not running, and always on the Kubernetes backend
     * @param healthy whether the component is running and passes its health check
     * @param restarts how often this process has restarted the component; on the Kubernetes backend, the sum of its
     *     containers' restart counts
     */
    public record ComponentStatus(OptionalLong pid, boolean healthy, int restarts) {}
}
