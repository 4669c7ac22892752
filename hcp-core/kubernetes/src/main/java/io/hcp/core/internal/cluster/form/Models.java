package io.hcp.core.internal.cluster.form;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Converts fabric8 models and JSON to trees of maps, and reads fields of such trees. */
public final class Models {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private Models() {}

    /**
     * Converts a fabric8 model to a tree, omitting unset fields.
     *
     * @param typed an object of one of {@link Kind#OWNED}, or a NetworkPolicy
     */
    @SuppressWarnings("unchecked")
    public static ClusterObject tree(HasMetadata typed) {
        Map<String, Object> tree = JSON.convertValue(typed, Map.class);
        return new ClusterObject(kind(typed.getKind()), tree);
    }

    /** Converts the metadata of an object that has no fabric8 model. */
    @SuppressWarnings("unchecked")
    public static Map<String, Object> tree(ObjectMeta metadata) {
        return JSON.convertValue(metadata, Map.class);
    }

    /**
     * Parses a JSON object, which may come from an untrusted source. Returns an empty map if the input is not a JSON
     * object. The input is never parsed as YAML, because the YAML parser has no nesting limit.
     */
    @SuppressWarnings("unchecked")
    public static Map<String, Object> read(String json) {
        if (!json.startsWith("{")) {
            return Map.of();
        }
        try {
            Map<String, Object> tree = JSON.unmarshal(json, Map.class);
            return tree == null ? Map.of() : tree;
        } catch (KubernetesClientException | IllegalArgumentException e) {
            return Map.of();
        }
    }

    /** Returns the string at a path; an empty string if there is none. */
    public static String text(Map<?, ?> tree, String... path) {
        Object found = tree;
        for (String step : path) {
            found = found instanceof Map<?, ?> map ? map.get(step) : null;
        }
        return found instanceof String text ? text : "";
    }

    /** Returns the maps in a list field; an empty list if the field is not a list. */
    public static List<Map<?, ?>> maps(Map<?, ?> tree, String field) {
        return tree.get(field) instanceof List<?> list
                ? list.stream()
                        .filter(Map.class::isInstance)
                        .<Map<?, ?>>map(item -> (Map<?, ?>) item)
                        .toList()
                : List.of();
    }

    private static Kind kind(String name) {
        return Stream.concat(Kind.OWNED.stream(), Stream.of(Kind.NETWORK_POLICY))
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown kind " + name));
    }
}
