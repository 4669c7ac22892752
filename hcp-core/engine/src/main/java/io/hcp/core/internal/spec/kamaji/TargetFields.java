package io.hcp.core.internal.spec.kamaji;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The converted spec, as a tree of maps and lists. For each field, this class also remembers which field of the Kamaji
 * resource it came from. Not thread-safe.
 */
final class TargetFields {
    private final Map<String, Object> tree = new LinkedHashMap<>();
    private final Map<String, String> origins = new HashMap<>();

    Map<String, Object> tree() {
        return tree;
    }

    /** Sets a field, unless the value is an empty list or map. */
    void put(String path, Object value, String origin) {
        if (value.equals(List.of()) || value.equals(Map.of())) {
            return;
        }
        origins.put(path, origin);
        Map<String, Object> group = tree;
        String[] names = path.split("\\.", -1);
        for (int i = 0; i < names.length - 1; i++) {
            group = SourceFields.fields((Map<?, ?>) group.computeIfAbsent(names[i], any -> new LinkedHashMap<>()));
        }
        group.put(names[names.length - 1], value);
    }

    /** Returns whether a field was set or traced. */
    boolean has(String path) {
        return origins.containsKey(path);
    }

    /**
     * Records that the field {@code path} of the converted spec came from the field {@code origin} of the Kamaji
     * resource. Does not set a value.
     */
    void trace(String path, String origin) {
        origins.put(path, origin);
    }

    /**
     * Maps a field path in the converted spec to the path in the Kamaji resource that the field came from. Returns
     * {@code path} unchanged if its source is unknown.
     */
    String origin(String path) {
        return origins.entrySet().stream()
                .filter(entry -> isWithin(path, entry.getKey()))
                .max(Comparator.comparingInt(entry -> entry.getKey().length()))
                .map(entry -> entry.getValue() + path.substring(entry.getKey().length()))
                .orElse(path);
    }

    private static boolean isWithin(String path, String field) {
        return path.equals(field) || path.startsWith(field + ".") || path.startsWith(field + "[");
    }

    /**
     * Removes a field and returns whether it existed. The path may lead through lists, and field names may contain
     * dots.
     */
    boolean remove(String path) {
        return remove(tree, "", path);
    }

    private static boolean remove(Object tree, String at, String path) {
        if (!path.startsWith(at)) {
            return false;
        }
        if (tree instanceof List<?> list) {
            return IntStream.range(0, list.size()).anyMatch(i -> remove(list.get(i), at + "[" + i + "]", path));
        }
        if (!(tree instanceof Map<?, ?> map)) {
            return false;
        }
        Map<String, Object> fields = SourceFields.fields(map);
        return fields.keySet().removeIf(name -> SourceFields.join(at, name).equals(path))
                || fields.entrySet().stream()
                        .anyMatch(field -> remove(field.getValue(), SourceFields.join(at, field.getKey()), path));
    }
}
