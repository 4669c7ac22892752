package io.hcp.core.internal.cluster.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the fields that this library still owns in {@code managedFields} but no longer applies. No I/O. */
final class RelinquishedFields {
    private static final String MANAGER = "hcp";
    private static final String FIELD = "f:";
    private static final String ITEM = "k:";

    private final List<String> paths = new ArrayList<>();

    private RelinquishedFields() {}

    static List<String> between(Map<?, ?> desired, Map<?, ?> live) {
        RelinquishedFields found = new RelinquishedFields();
        if (live.get("metadata") instanceof Map<?, ?> metadata
                && metadata.get("managedFields") instanceof List<?> entries) {
            entries.stream()
                    .filter(Map.class::isInstance)
                    .map(entry -> (Map<?, ?>) entry)
                    .filter(entry -> MANAGER.equals(entry.get("manager")) && "Apply".equals(entry.get("operation")))
                    .forEach(entry -> found.compare("", desired, entry.get("fieldsV1")));
        }
        return found.paths;
    }

    private void compare(String path, Object desired, @Nullable Object owned) {
        if (!(owned instanceof Map<?, ?> fields)) {
            return;
        }
        if (desired instanceof Map<?, ?> map) {
            fields.forEach((key, inner) -> {
                String name = String.valueOf(key);
                if (name.startsWith(FIELD)) {
                    field(path, map, name.substring(FIELD.length()), inner);
                }
            });
        } else if (desired instanceof List<?> list) {
            long items = fields.keySet().stream()
                    .filter(key -> String.valueOf(key).startsWith(ITEM))
                    .count();
            if (items > list.size()) {
                paths.add(path);
            }
            list.forEach(item -> namedItem(path, item, fields));
        }
    }

    /** Descends into an item of a list that is keyed by name, such as a container. */
    private void namedItem(String path, Object item, Map<?, ?> owned) {
        if (item instanceof Map<?, ?> map && map.get("name") instanceof String name) {
            compare(path + "[" + name + "]", map, owned.get(ITEM + "{\"name\":\"" + name + "\"}"));
        }
    }

    private void field(String path, Map<?, ?> desired, String name, Object inner) {
        String full = path.isEmpty() ? name : path + "." + name;
        Object value = desired.get(name);
        if (value == null) {
            paths.add(full);
        } else {
            compare(full, value, inner);
        }
    }
}
