package io.hcp.core.internal.cluster.record;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.yaml.JsonText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The spec that a tenant was last reconciled to, as stored in its status. If a later spec is rejected, the library
 * keeps reconciling the tenant to this spec.
 *
 * @param operation the id of the latest operation at the time when this spec was stored. If the status shows a
 *     different operation, an older library version that does not update this field may have applied a later spec
 * @param readyControlPlane the {@code spec.controlPlane} with which the tenant was last ready; present only until it
 *     is ready with the one in {@code spec}
 */
public record ReconciledSpec(
        String operation, Map<String, Object> spec, Optional<Map<String, Object>> readyControlPlane) {
    /** The name of the status field that stores the reconciled spec as JSON. */
    public static final String FIELD = "reconciledSpec";

    private static final String OPERATION = "operation";
    private static final String SPEC = "spec";
    private static final String READY_CONTROL_PLANE = "readyControlPlane";

    /** Reads the reconciled spec from a custom resource's status; empty if it is missing or invalid. */
    public static Optional<ReconciledSpec> of(ClusterObject object) {
        Map<String, Object> note =
                object.text("status", FIELD).map(Models::read).orElse(Map.of());
        return note.get(OPERATION) instanceof String operation
                ? objectIn(note, SPEC)
                        .map(spec -> new ReconciledSpec(operation, spec, objectIn(note, READY_CONTROL_PLANE)))
                : Optional.empty();
    }

    @SuppressWarnings("unchecked")
    private static Optional<Map<String, Object>> objectIn(Map<String, Object> note, String key) {
        return note.get(key) instanceof Map<?, ?> spec ? Optional.of((Map<String, Object>) spec) : Optional.empty();
    }

    /** Returns the JSON for the status field. */
    public String text() {
        Map<String, Object> note = new LinkedHashMap<>();
        note.put(OPERATION, operation);
        note.put(SPEC, spec);
        readyControlPlane.ifPresent(ready -> note.put(READY_CONTROL_PLANE, ready));
        return JsonText.write(note);
    }
}
