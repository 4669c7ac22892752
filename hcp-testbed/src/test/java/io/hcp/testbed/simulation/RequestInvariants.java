package io.hcp.testbed.simulation;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.request.Request;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The invariant about requests: a TenantOperation that has restored the tenant never starts again. */
final class RequestInvariants {
    /** The start times of the completed restores, by the name of their TenantOperation. */
    private final Map<String, Instant> completed = new HashMap<>();
    /** The restores that were seen running. A TenantOperation that is only seen done is from an earlier tenant. */
    private final Set<String> running = new HashSet<>();

    /** Called when the tenant is deleted with its data, and so with its list of completed restores. */
    void forget() {
        completed.clear();
        running.clear();
    }

    /** Counts the completed restores that an older copy shows as not started. Only the tenant's record knows better. */
    int reopened(Map<String, ClusterObject> objects) {
        return (int) objects.values().stream()
                .filter(object -> object.kind().equals(Kind.OPERATION) && hasCompleted(object.name()))
                .map(Request::new)
                .filter(request -> request.isOpen() && request.begun().isEmpty())
                .count();
    }

    boolean hasCompleted(String name) {
        return completed.containsKey(name);
    }

    void check(Map<String, ClusterObject> objects) {
        objects.values().stream()
                .filter(object -> object.kind().equals(Kind.OPERATION))
                .map(Request::new)
                .forEach(request -> request.begun().ifPresent(start -> check(request, start)));
    }

    private void check(Request request, Instant start) {
        String name = request.object().name();
        Violation.require(
                !start.isAfter(completed.getOrDefault(name, start)), "a completed restore runs again", () -> name);
        if (request.isOpen()) {
            running.add(name);
        } else if (running.remove(name) && request.isDone()) {
            completed.put(name, start);
        }
    }
}
