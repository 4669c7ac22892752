package io.hcp.core.internal.cluster.form;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes object as an immutable tree of maps, lists and scalars. The tree may contain secrets, so
 * {@link #toString} does not show it.
 *
 * @param tree the object, with {@code apiVersion}, {@code kind} and {@code metadata.name}
 */
public record ClusterObject(Kind kind, Map<String, Object> tree) {
    private static final String METADATA = "metadata";

    /** Copies the tree and drops null values, which the API treats as absent. */
    public ClusterObject {
        tree = ImmutableTree.copy(tree);
    }

    /** Returns an object that has only a kind, a namespace and a name. */
    public static ClusterObject named(Kind kind, String namespace, String name) {
        return new ClusterObject(
                kind,
                Map.of(
                        "apiVersion",
                        kind.apiVersion(),
                        "kind",
                        kind.name(),
                        METADATA,
                        Map.of("name", name, "namespace", namespace)));
    }

    /** Returns {@code metadata.name}. */
    public String name() {
        return text(METADATA, "name").orElse("");
    }

    /** Returns {@code metadata.namespace}; empty for a cluster-scoped object. */
    public String namespace() {
        return text(METADATA, "namespace").orElse("");
    }

    /** Returns the kind and the name, for example {@code Deployment acme}. */
    public String id() {
        return kind + " " + name();
    }

    /** Returns {@code metadata.uid}; empty if the object was never stored. */
    public Optional<String> uid() {
        return text(METADATA, "uid");
    }

    /** Returns {@code metadata.resourceVersion}; empty if the object was never stored. */
    public Optional<String> resourceVersion() {
        return text(METADATA, "resourceVersion");
    }

    /** Returns a copy with only the name, namespace, uid, generation and resource version. */
    public ClusterObject versionAlone() {
        Map<String, Object> metadata = new LinkedHashMap<>(object(METADATA));
        metadata.keySet().retainAll(List.of("name", "namespace", "uid", "generation", "resourceVersion"));
        return new ClusterObject(kind, Map.of(METADATA, metadata));
    }

    /** Whether the object has a deletion timestamp. */
    public boolean isDeleting() {
        return text(METADATA, "deletionTimestamp").isPresent();
    }

    public boolean hasOwner() {
        return !objects(METADATA, "ownerReferences").isEmpty();
    }

    /** Whether an owner reference of this object has the uid of {@code owner}. */
    public boolean isOwnedBy(ClusterObject owner) {
        return owner.uid()
                .filter(uid -> objects(METADATA, "ownerReferences").stream()
                        .anyMatch(reference -> uid.equals(reference.get("uid"))))
                .isPresent();
    }

    public Optional<String> label(String key) {
        return text(METADATA, "labels", key);
    }

    public Optional<String> annotation(String key) {
        return text(METADATA, "annotations", key);
    }

    /** Returns the string at a path; empty if there is none. */
    public Optional<String> text(String... path) {
        return at(path).filter(String.class::isInstance).map(String.class::cast);
    }

    /** Returns the timestamp at a path; empty if it is missing or invalid. */
    public Optional<Instant> instant(String... path) {
        return text(path).flatMap(text -> {
            try {
                return Optional.of(Instant.parse(text));
            } catch (DateTimeParseException e) {
                return Optional.empty();
            }
        });
    }

    /** Returns the integer at a path; 0 if there is none, since the API omits zeros. */
    public long number(String... path) {
        return at(path).filter(Number.class::isInstance)
                .map(value -> ((Number) value).longValue())
                .orElse(0L);
    }

    /** Returns the map at a path; an empty map if there is none. */
    @SuppressWarnings("unchecked")
    public Map<String, Object> object(String... path) {
        return at(path).filter(Map.class::isInstance)
                .map(value -> (Map<String, Object>) value)
                .orElse(Map.of());
    }

    /** Returns the maps in the list at a path; an empty list if there is none. */
    @SuppressWarnings("unchecked")
    public List<Map<String, Object>> objects(String... path) {
        return at(path).filter(List.class::isInstance)
                .map(value -> ((List<Object>) value)
                        .stream()
                                .filter(Map.class::isInstance)
                                .map(item -> (Map<String, Object>) item)
                                .toList())
                .orElse(List.of());
    }

    /** Returns the strings in the list at a path; an empty list if there is none. */
    @SuppressWarnings("unchecked")
    public List<String> texts(String... path) {
        return at(path).filter(List.class::isInstance)
                .map(value -> ((List<Object>) value)
                        .stream()
                                .filter(String.class::isInstance)
                                .map(String.class::cast)
                                .toList())
                .orElse(List.of());
    }

    private Optional<Object> at(String... path) {
        Object found = tree;
        for (String step : path) {
            if (!(found instanceof Map<?, ?> map)) {
                return Optional.empty();
            }
            found = map.get(step);
        }
        return Optional.ofNullable(found);
    }

    /** Returns a copy with a value set at a path, creating missing maps. A null value removes the field. */
    public ClusterObject with(@Nullable Object value, String... path) {
        Map<String, Object> changed = new LinkedHashMap<>(tree);
        Map<String, Object> map = changed;
        for (int i = 0; i < path.length - 1; i++) {
            Map<String, Object> inner = new LinkedHashMap<>(asMap(map.get(path[i])));
            map.put(path[i], inner);
            map = inner;
        }
        String last = path[path.length - 1];
        if (value == null) {
            map.remove(last);
        } else {
            map.put(last, value);
        }
        return new ClusterObject(kind, changed);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> asMap(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
    }

    /** Returns the kind, namespace and name, but no content. */
    @Override
    public String toString() {
        return kind + " " + namespace() + "/" + name();
    }

    /** Returns {@code metadata.generation}; 0 for kinds that have none. */
    public long generation() {
        return number(METADATA, "generation");
    }
    /** Returns {@code status.observedGeneration}; 0 until a controller has written the status. */
    public long observedGeneration() {
        return number("status", "observedGeneration");
    }
    /** Returns whether this object has a spec. A copy made by {@link #versionAlone} has no spec. */
    public boolean hasSpec() {
        return !object("spec").isEmpty();
    }
    /** Returns the message of a condition, if the object has the condition with this status. */
    public Optional<String> conditionMessage(String type, String status) {
        return objects("status", "conditions").stream()
                .filter(condition -> type.equals(condition.get("type")) && status.equals(condition.get("status")))
                .map(condition -> String.valueOf(condition.get("message")))
                .findFirst();
    }
    /**
     * Returns each item of the list at a path as a separate {@code ClusterObject}, so that a typed view can wrap the
     * item.
     */
    public List<ClusterObject> parts(String... path) {
        return objects(path).stream().map(item -> new ClusterObject(kind, item)).toList();
    }
    /** Returns a copy with an annotation set. A null value removes the annotation. */
    public ClusterObject withAnnotation(String key, @Nullable String value) {
        return with(value, METADATA, "annotations", key);
    }
}
