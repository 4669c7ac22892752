package io.hcp.core.internal.spec.codec;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One Kubernetes object of a YAML or JSON file that a user wrote for {@code kubectl}. */
public final class ManifestObject {
    /** The limit for a file with many objects. It is enough for a thousand objects with their status. */
    private static final int MAX_FILE_LENGTH = 16 << 20;

    private final Map<?, ?> fields;

    private ManifestObject(Map<?, ?> fields) {
        this.fields = fields;
    }

    /**
     * Returns the objects of all documents and {@code List}s, in order.
     *
     * @throws InvalidSpecException with code {@code YamlInvalid}, {@code DuplicateKey} or {@code WrongType}
     */
    public static List<ManifestObject> parseAll(String text) {
        return parse(text, MAX_FILE_LENGTH);
    }

    /** Like {@link #parseAll}, with the lower length limit of a text that has a single spec. */
    public static List<ManifestObject> parseShort(String text) {
        return parse(text, YamlText.MAX_LENGTH);
    }

    private static List<ManifestObject> parse(String text, int maxLength) {
        List<ManifestObject> objects = new ArrayList<>();
        add(KubectlYaml.documents(text, maxLength), objects);
        return objects;
    }

    private static void add(Object tree, List<ManifestObject> objects) {
        if (tree instanceof List<?> list) {
            list.forEach(item -> add(item, objects));
        } else if (tree instanceof Map<?, ?> map) {
            ManifestObject object = new ManifestObject(map);
            Object items = map.get("items");
            if (object.kind().endsWith("List") && items instanceof List<?> all) {
                add(all, objects);
            } else if (!(object.kind().equals("List") && KubectlYaml.isNull(items))) {
                objects.add(object);
            }
        } else if (!KubectlYaml.isNull(tree)) {
            throw new InvalidSpecException(
                    Problem.of("WrongType", "", "(text)", "write resources with apiVersion, kind, metadata and spec"));
        }
    }

    /** Returns {@code apiVersion}, or an empty string. */
    public String apiVersion() {
        return text(fields, "apiVersion");
    }

    /** Returns {@code kind}, or an empty string. */
    public String kind() {
        return text(fields, "kind");
    }

    /** Returns the kind, namespace and name for messages, for example {@code TenantControlPlane tenants/acme}. */
    public String title() {
        Map<?, ?> metadata = child(fields, "metadata");
        String namespace = text(metadata, "namespace");
        return (kind() + " " + (namespace.isEmpty() ? "" : namespace + "/") + text(metadata, "name")).strip();
    }

    private static String text(Map<?, ?> map, String name) {
        Object value = map.get(name);
        if (value instanceof PlainScalar scalar) {
            return scalar.isNull() ? "" : scalar.text();
        }
        return value instanceof String text ? text : "";
    }

    private static Map<?, ?> child(Map<?, ?> map, String name) {
        return map.get(name) instanceof Map<?, ?> child ? child : Map.of();
    }

    /** Returns a new mutable tree of maps, lists, strings, numbers and booleans, without nulls. */
    public Map<String, Object> tree() {
        return tree(Map.of());
    }

    /**
     * Returns a new mutable tree for a codec. Nulls remain only where the codec has to report them: as an item of a
     * list, or as the value of an unknown field.
     *
     * @param schema the codec's {@link Schema#tree()}
     */
    public Map<String, Object> tree(Map<String, Object> schema) {
        return object(fields, schema);
    }

    private static Map<String, Object> object(Map<?, ?> map, Map<?, ?> schema) {
        Map<?, ?> properties = child(schema, "properties");
        Map<String, Object> tree = new LinkedHashMap<>();
        map.forEach((key, value) -> {
            String name = String.valueOf(key);
            Map<?, ?> type = properties.isEmpty() ? child(schema, "additionalProperties") : child(properties, name);
            Object resolved = resolve(value, type);
            if (resolved != null || !properties.isEmpty()) {
                tree.put(name, resolved);
            }
        });
        return tree;
    }

    private static @Nullable Object resolve(Object tree, Map<?, ?> schema) {
        if (tree instanceof PlainScalar scalar) {
            if (scalar.isNull()) {
                return null;
            }
            return "string".equals(schema.get("type")) ? scalar.stringValue() : scalar.value();
        }
        if (tree instanceof List<?> list) {
            List<@Nullable Object> items = new ArrayList<>();
            list.stream()
                    .filter(item -> !schema.isEmpty() || !KubectlYaml.isNull(item))
                    .forEach(item -> items.add(resolve(item, child(schema, "items"))));
            return items;
        }
        return tree instanceof Map<?, ?> map ? object(map, schema) : tree;
    }
}
