package io.hcp.core.internal.spec.kamaji;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts Kamaji's {@code kubernetes.kubelet}. Each JSON patch of the kubelet configuration is converted to the field
 * that the patch sets.
 */
final class KubeletMapping {
    private static final String KUBELET = "spec.kubernetes.kubelet.";
    private static final String PATCHES = KUBELET + "configurationJSONPatches";
    private static final String CONFIGURATION = KUBELET + "configuration";
    private static final String DRIVER = "cgroupDriver";

    private static final List<String> ADDRESS_TYPES = List.of("InternalIP", "ExternalIP", "Hostname");
    private static final Pattern INDEX = Pattern.compile("-|\\d+");

    private final Translation translation;
    private final Map<String, Object> configuration = new LinkedHashMap<>();

    private KubeletMapping(Translation translation) {
        this.translation = translation;
    }

    static void apply(Translation translation) {
        String path = KUBELET + "preferredAddressTypes";
        List<String> types = translation.source.texts(path);
        if (!types.equals(ADDRESS_TYPES)) {
            translation.target.put(path, types, path);
        }
        translation.move(KUBELET + "cgroupfs", KUBELET + DRIVER);
        new KubeletMapping(translation).patches();
    }

    private void patches() {
        List<Object> patches = translation.source.list(PATCHES);
        for (int i = 0; i < patches.size(); i++) {
            String path = PATCHES + "[" + i + "]";
            if (!(patches.get(i) instanceof Map<?, ?> patch && apply(patch, path))) {
                translation.note(
                        path,
                        "This patch is left out. A patch is converted only if it adds or replaces a whole field, or appends to a list that an earlier patch set.",
                        "Set the resulting value in kubernetes.kubelet.configuration.");
            }
        }
        Object driver = configuration.remove(DRIVER);
        if (driver != null) {
            translation.target.put(KUBELET + DRIVER, driver, translation.target.origin(CONFIGURATION + "." + DRIVER));
        }
        translation.target.put(CONFIGURATION, configuration, PATCHES);
    }

    /** Applies a JSON patch to the configuration. Returns false if the patch cannot be converted. */
    private boolean apply(Map<?, ?> patch, String path) {
        Object value = patch.get("value");
        boolean adds = "add".equals(patch.get("op"));
        if (value == null
                || !(adds || "replace".equals(patch.get("op")))
                || !Set.of("op", "path", "value").containsAll(patch.keySet())
                || !(patch.get("path") instanceof String pointer && pointer.startsWith("/"))) {
            return false;
        }
        List<String> names = Stream.of(pointer.substring(1).split("/", -1))
                .map(name -> name.replace("~1", "/").replace("~0", "~"))
                .toList();
        int last = names.size() - 1;
        if (adds && last > 0 && names.get(last).equals("-")) {
            return append(names.subList(0, last), value);
        }
        if (names.stream()
                .anyMatch(name -> name.isEmpty() || INDEX.matcher(name).matches())) {
            return false;
        }
        Optional<Map<String, Object>> group = group(names.subList(0, last));
        group.ifPresent(fields -> {
            fields.put(names.get(last), value);
            translation.target.trace(CONFIGURATION + "." + String.join(".", names), path);
        });
        return group.isPresent();
    }

    private boolean append(List<String> names, Object value) {
        Object found = configuration;
        for (String name : names) {
            found = found instanceof Map<?, ?> fields ? fields.get(name) : null;
        }
        if (!(found instanceof List<?> items)) {
            return false;
        }
        List<Object> longer = Stream.concat(items.stream(), Stream.of(value)).toList();
        group(names.subList(0, names.size() - 1)).orElseThrow().put(names.getLast(), longer);
        return true;
    }

    /** Returns the map at a path, creating it if needed. Empty if the path runs into a value that is not a map. */
    private Optional<Map<String, Object>> group(List<String> names) {
        Map<String, Object> group = configuration;
        for (String name : names) {
            if (!(group.computeIfAbsent(name, any -> new LinkedHashMap<>()) instanceof Map<?, ?> inner)) {
                return Optional.empty();
            }
            group = SourceFields.fields(inner);
        }
        return Optional.of(group);
    }
}
