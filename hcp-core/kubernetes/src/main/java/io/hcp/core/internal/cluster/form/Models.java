package io.hcp.core.internal.cluster.form;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Makes trees of typed objects. */
public final class Models {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private Models() {}

    /**
     * Makes a tree.
     *
     * @param typed an object of one of {@link Kind#OWNED}, or a NetworkPolicy
     * @return the same object; what is not set is not there
     */
    @SuppressWarnings("unchecked")
    public static ClusterObject tree(HasMetadata typed) {
        Map<String, Object> tree = JSON.convertValue(typed, Map.class);
        return new ClusterObject(kind(typed.getKind()), tree);
    }

    /**
     * Reads an object that is not of the under cluster.
     *
     * @param json the object; what is no JSON is not read as YAML, whose reader has no limit for nesting
     * @return maps, lists, texts, numbers, truth values; empty if it is no object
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

    /**
     * Reads a text in a tree.
     *
     * @param tree maps, lists and values
     * @param path to the text from the root
     * @return the text; empty if there is none at the path
     */
    public static String text(Map<?, ?> tree, String... path) {
        Object found = tree;
        for (String step : path) {
            found = found instanceof Map<?, ?> map ? map.get(step) : null;
        }
        return found instanceof String text ? text : "";
    }

    /** {@return the maps in a list that is a field of a tree} */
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
                .orElseThrow(() -> new IllegalArgumentException("no kind " + name));
    }
}
