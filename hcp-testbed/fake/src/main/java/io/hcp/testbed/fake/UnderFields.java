package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Merges fields as server-side apply does. Lists and selectors are replaced as a whole. The methods have no side
 * effects.
 */
final class UnderFields {
    private static final Set<String> WHOLE = Set.of("selector", "nodeSelector");
    private static final Set<String> KEYED_BY_NAME = Set.of("containers", "initContainers", "env", "volumes");

    private UnderFields() {}

    /**
     * Merges the applied {@code fields} into the object {@code live}. {@code before} holds the fields that the same
     * field manager applied last time; those that are missing from {@code fields} are removed.
     */
    static Map<String, Object> merge(Map<String, Object> live, Map<String, Object> fields, Map<String, Object> before) {
        Map<String, Object> merged = new LinkedHashMap<>(live);
        before.forEach((key, old) -> {
            if (!fields.containsKey(key)) {
                boolean shared = !WHOLE.contains(key) && old instanceof Map<?, ?> && live.get(key) instanceof Map<?, ?>;
                Map<String, Object> rest = shared ? merge(map(live.get(key)), Map.of(), map(old)) : Map.of();
                if (rest.isEmpty()) {
                    merged.remove(key);
                } else {
                    merged.put(key, rest);
                }
            }
        });
        fields.forEach((key, value) -> merged.put(
                key,
                (!WHOLE.contains(key) && value instanceof Map<?, ?> && live.get(key) instanceof Map<?, ?>)
                        ? merge(map(live.get(key)), map(value), map(before.get(key)))
                        : value));
        return merged;
    }

    /** Returns the object with a {@code managedFields} entry for the fields that the library applied. */
    static ClusterObject managed(ClusterObject object, Map<String, Object> fields) {
        Map<String, Object> entry = Map.of("manager", "hcp", "operation", "Apply", "fieldsV1", owned(fields));
        return object.with(List.of(entry), "metadata", "managedFields");
    }

    private static Map<String, Object> owned(Object fields) {
        Map<String, Object> owned = new LinkedHashMap<>();
        if (fields instanceof Map<?, ?> map) {
            map.forEach((key, value) -> owned.put(
                    "f:" + key,
                    KEYED_BY_NAME.contains(key) && value instanceof List<?> items ? ownedByName(items) : owned(value)));
        } else if (fields instanceof List<?> list && list.stream().allMatch(Map.class::isInstance)) {
            list.forEach(item -> owned.put("k:" + owned.size(), owned(item)));
        }
        return owned;
    }

    private static Map<String, Object> ownedByName(List<?> items) {
        Map<String, Object> owned = new LinkedHashMap<>();
        items.forEach(item -> owned.put("k:{\"name\":\"" + map(item).get("name") + "\"}", owned(item)));
        return owned;
    }

    /** Returns the fields that the library applied, according to {@code managedFields}. */
    static Map<String, Object> applied(ClusterObject object) {
        return object.objects("metadata", "managedFields").stream()
                .filter(entry -> "hcp".equals(entry.get("manager")) && "Apply".equals(entry.get("operation")))
                .map(entry -> owned(object.tree(), map(entry.get("fieldsV1"))))
                .findFirst()
                .orElse(Map.of());
    }

    private static Map<String, Object> owned(Map<String, Object> live, Map<String, Object> fields) {
        Map<String, Object> owned = new LinkedHashMap<>();
        live.forEach((key, value) -> {
            Map<String, Object> inner = map(fields.get("f:" + key));
            if (fields.containsKey("f:" + key)) {
                boolean whole = !(value instanceof Map<?, ?>) || inner.isEmpty();
                owned.put(key, whole ? value : owned(map(value), inner));
            }
        });
        return owned;
    }

    /** Returns the number in an object's simulated UID or its resource version, whichever is higher. */
    static long latestNumber(ClusterObject object) {
        return Stream.of(object.resourceVersion(), object.uid().map(uid -> uid.replace("uid-", "")))
                .flatMap(Optional::stream)
                .filter(text -> text.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0);
    }

    /** Returns whether two field managers set the same field to different values. */
    static boolean differ(Map<String, Object> one, Map<String, Object> other) {
        return one.entrySet().stream().anyMatch(field -> {
            Object theirs = other.get(field.getKey());
            if (theirs == null) {
                return false;
            }
            boolean both = field.getValue() instanceof Map<?, ?> && theirs instanceof Map<?, ?>;
            return both ? differ(map(field.getValue()), map(theirs)) : !theirs.equals(field.getValue());
        });
    }

    static Map<String, Object> withoutIdentity(Map<String, Object> fields) {
        Map<String, Object> metadata = new LinkedHashMap<>(map(fields.get("metadata")));
        metadata.remove("uid");
        metadata.remove("resourceVersion");
        Map<String, Object> copy = new LinkedHashMap<>(fields);
        copy.put("metadata", metadata);
        return copy;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(@org.jspecify.annotations.Nullable Object value) {
        return value instanceof Map<?, ?> ? (Map<String, Object>) value : Map.of();
    }
}
