package io.hcp.testbed.cluster;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Leases with uids and resource versions, and the answers of an API server to requests for them. Thread-safe. */
public final class StoredLeases {
    private final Map<String, ClusterObject> leases = new TreeMap<>();
    private long version = 1;

    /** An HTTP status and an object. */
    record Answer(int code, Map<String, Object> body) {}

    synchronized Answer answer(String method, String name, ClusterObject body) {
        Optional<ClusterObject> found = Optional.ofNullable(leases.get(name));
        if (method.equals("POST")) {
            return found.isPresent() ? refusal(409) : store(body.with("uid-" + ++version, "metadata", "uid"));
        }
        if (name.isEmpty()) {
            return new Answer(
                    200,
                    Map.of(
                            "items",
                            leases.values().stream().map(ClusterObject::tree).toList()));
        }
        if (found.isEmpty()) {
            return refusal(404);
        }
        return switch (method) {
            case "GET" -> new Answer(200, found.get().tree());
            case "PUT" -> isMet(body.object("metadata"), found.get()) ? store(body) : refusal(409);
            default -> {
                if (!isMet(body.object("preconditions"), found.get())) {
                    yield refusal(409);
                }
                leases.remove(name);
                yield new Answer(200, found.get().tree());
            }
        };
    }

    private static boolean isMet(Map<String, Object> preconditions, ClusterObject found) {
        return preconditions
                        .getOrDefault("resourceVersion", found.resourceVersion().orElse(""))
                        .equals(found.resourceVersion().orElse(""))
                && preconditions
                        .getOrDefault("uid", found.uid().orElse(""))
                        .equals(found.uid().orElse(""));
    }

    private Answer store(ClusterObject lease) {
        ClusterObject stored = lease.with(Long.toString(++version), "metadata", "resourceVersion");
        leases.put(stored.name(), stored);
        return new Answer(200, stored.tree());
    }

    private static Answer refusal(int code) {
        return new Answer(code, Map.of("kind", "Status", "message", "refused with " + code));
    }

    public synchronized void put(ClusterObject lease) {
        var _ = store(new ClusterObject(Kind.LEASE, lease.tree()).with("uid-" + ++version, "metadata", "uid"));
    }
}
