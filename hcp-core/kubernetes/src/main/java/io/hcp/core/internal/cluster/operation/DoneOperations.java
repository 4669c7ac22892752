package io.hcp.core.internal.cluster.operation;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.request.Request;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Records completed TenantOperations in an annotation on the tenant's custom resource. This prevents a second execution
 * when a backup tool or GitOps recreates a TenantOperation without its status. An upgrade is recorded as soon as the
 * tenant has accepted it. No I/O.
 */
final class DoneOperations {
    /** The annotation that lists the operations as {@code key=time} entries, oldest first. */
    static final String ANNOTATION = "hcp.io/operations-done";

    /** The maximum number of entries, which keeps the annotation below 8 KB. */
    private static final int MOST = 100;

    private static final String BEGUN = "-begun";

    private DoneOperations() {}

    /**
     * Returns when a restore completed or an upgrade started; empty if it has not. The lookup ignores the TenantOperation's UID,
     * because a recreated object has a different UID.
     */
    static Optional<String> doneAt(ClusterObject tenant, Request operation) {
        return Optional.ofNullable(read(tenant).get(key(operation)));
    }

    /** Returns the tenant's custom resource with the operation recorded as completed at {@code end}. */
    static ClusterObject with(ClusterObject tenant, Request operation, String end) {
        return with(tenant, key(operation), key(operation), end);
    }

    /** Returns the start time of an operation that is not recorded as completed. */
    static Optional<Instant> begunAt(ClusterObject tenant, Request operation) {
        return Optional.ofNullable(read(tenant).get(key(operation) + BEGUN)).map(Instant::parse);
    }

    /**
     * Returns the tenant's custom resource with the operation recorded as started. This is needed because the
     * TenantOperation may lose its status before its completion is recorded.
     */
    static ClusterObject withBegun(ClusterObject tenant, Request operation, Instant start) {
        return with(tenant, key(operation), key(operation) + BEGUN, start.toString());
    }

    private static ClusterObject with(ClusterObject tenant, String operation, String key, String time) {
        Map<String, String> done = read(tenant);
        done.remove(operation);
        done.remove(operation + BEGUN);
        done.put(key, time);
        String text = done.entrySet().stream()
                .skip(Math.max(0, done.size() - MOST))
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(" "));
        return tenant.with(text, "metadata", "annotations", ANNOTATION);
    }

    private static Map<String, String> read(ClusterObject tenant) {
        Map<String, String> done = new LinkedHashMap<>();
        for (String entry : tenant.annotation(ANNOTATION).orElse("").split(" ", -1)) {
            int end = entry.indexOf('=');
            if (end > 0) {
                done.put(entry.substring(0, end), entry.substring(end + 1));
            }
        }
        return done;
    }

    /**
     * Returns the key that identifies a TenantOperation in the annotation. The key is a hash of the name and of the
     * requested restore, rotation or upgrade, so reusing a name for a different request counts as a different
     * operation.
     */
    static String key(Request operation) {
        String asked = operation.object().name()
                + "\n" + operation.asked("restore", "snapshot").orElse("")
                + "\n" + operation.asked("restore", "moment").orElse("");
        Map<String, Object> rotate = operation.object().object("spec", "rotate");
        if (!rotate.isEmpty()) {
            asked += "\n" + new TreeMap<>(rotate);
        }
        Map<String, Object> upgrade = operation.object().object("spec", "upgrade");
        if (!upgrade.isEmpty()) {
            asked += "\n" + new TreeMap<>(upgrade);
        }
        return UUID.nameUUIDFromBytes(asked.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
