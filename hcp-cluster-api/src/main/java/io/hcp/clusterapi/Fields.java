package io.hcp.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A JSON object with typed reads. Immutable. */
record Fields(Map<String, Object> values) {
    static final Fields EMPTY = new Fields(Map.of());

    /** Returns the top-level fields of a resource other than its metadata, such as {@code spec} and {@code status}. */
    static Fields of(GenericKubernetesResource resource) {
        return new Fields(resource.getAdditionalProperties());
    }

    /** Returns the value at a path with dots, such as {@code spec.version}. */
    Optional<Object> value(String path) {
        int dot = path.indexOf('.');
        return dot < 0
                ? Optional.ofNullable(values.get(path))
                : object(path.substring(0, dot)).value(path.substring(dot + 1));
    }

    /** Returns the object at a path, which is empty if it is missing. */
    Fields object(String path) {
        return value(path).map(Fields::asObject).orElse(EMPTY);
    }

    List<Fields> objects(String path) {
        return value(path).orElse(List.of()) instanceof List<?> list
                ? list.stream().map(Fields::asObject).toList()
                : List.of();
    }

    @SuppressWarnings("unchecked") // The keys of a JSON object are strings.
    private static Fields asObject(Object value) {
        return value instanceof Map<?, ?> map ? new Fields((Map<String, Object>) map) : EMPTY;
    }

    /** Returns a string, or empty if it is missing or has no characters. */
    Optional<String> text(String path) {
        return value(path).map(String::valueOf).filter(text -> !text.isEmpty());
    }

    Optional<Integer> number(String path) {
        return value(path).filter(Number.class::isInstance).map(number -> ((Number) number).intValue());
    }

    boolean isTrue(String path) {
        return value(path).equals(Optional.of(true));
    }

    /** Returns a copy with a value at a path, whose missing parents are created. */
    Fields with(String path, Object value) {
        int dot = path.indexOf('.');
        Map<String, Object> copy = new LinkedHashMap<>(values);
        if (dot < 0) {
            copy.put(path, value);
        } else {
            String first = path.substring(0, dot);
            copy.put(first, object(first).with(path.substring(dot + 1), value).values());
        }
        return new Fields(copy);
    }

    /** Returns a copy without a top-level field. */
    Fields without(String name) {
        Map<String, Object> copy = new LinkedHashMap<>(values);
        copy.remove(name);
        return new Fields(copy);
    }

    /** Like {@link #with}. An empty value changes nothing. */
    Fields withIfPresent(String path, Optional<?> value) {
        return value.map(present -> with(path, present)).orElse(this);
    }
}
