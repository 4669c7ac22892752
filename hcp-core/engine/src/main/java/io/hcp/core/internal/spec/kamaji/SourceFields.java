package io.hcp.core.internal.spec.kamaji;

import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The fields of a Kamaji resource. The converter removes each field as it handles it. The remaining fields are reported
 * as unknown, so no field is lost silently. As in Go, an empty value counts as unset. Not thread-safe.
 */
final class SourceFields {
    private final Map<String, Object> tree;
    private final Problems problems;
    /** The field names that were looked up, by the path of their parent. */
    private final Map<String, Set<String>> known = new HashMap<>();

    SourceFields(Map<String, Object> tree, Problems problems) {
        this.tree = tree;
        this.problems = problems;
    }

    @SuppressWarnings("unchecked") // ManifestObject has converted all map keys to strings.
    static Map<String, Object> fields(Map<?, ?> map) {
        return (Map<String, Object>) map;
    }

    static boolean isEmpty(Object value) {
        return value instanceof Map<?, ?> map
                ? map.values().stream().allMatch(SourceFields::isEmpty)
                : value.equals("") || value.equals(List.of());
    }

    /** Returns a deep copy without the fields whose value is an empty string, which Kubernetes treats as unset. */
    static Object withoutEmptyTexts(Object tree) {
        if (tree instanceof List<?> list) {
            return list.stream().map(SourceFields::withoutEmptyTexts).toList();
        }
        if (!(tree instanceof Map<?, ?> map)) {
            return tree;
        }
        Map<String, Object> copy = new LinkedHashMap<>(fields(map));
        copy.values().removeIf(""::equals);
        copy.replaceAll((name, value) -> withoutEmptyTexts(value));
        return copy;
    }

    /** Returns whether a field is present, even if it is empty. */
    boolean has(String path) {
        return find(path, false).isPresent();
    }

    Optional<Object> take(String path) {
        return find(path, true).filter(value -> !isEmpty(value));
    }

    Optional<String> text(String path) {
        return typed(path, String.class, "write text: put it in quotes");
    }

    Optional<Integer> number(String path) {
        return typed(path, Integer.class, "write a whole number, without quotes");
    }

    /**
     * Removes a map field and returns it. Entries with empty values are kept, because a label may have an empty value.
     */
    Map<String, Object> map(String path) {
        return find(path, true)
                .flatMap(value -> cast(value, path, Map.class, "write a map of names to values"))
                .map(map -> fields(map))
                .orElseGet(LinkedHashMap::new);
    }

    List<Object> list(String path) {
        return typed(path, List.class, "write a list")
                .map(list -> List.<Object>copyOf((List<?>) list))
                .orElse(List.of());
    }

    List<String> texts(String path) {
        List<Object> items = list(path);
        return IntStream.range(0, items.size())
                .mapToObj(i -> cast(items.get(i), path + "[" + i + "]", String.class, "write text: put it in quotes"))
                .flatMap(Optional::stream)
                .toList();
    }

    private <T> Optional<T> typed(String path, Class<T> type, String remedy) {
        return take(path).flatMap(value -> cast(value, path, type, remedy));
    }

    /**
     * Casts a value, or reports a problem if the value has another type. The problem does not show the value, which
     * could be a misplaced password.
     */
    private <T> Optional<T> cast(Object value, String path, Class<T> type, String remedy) {
        if (!type.isInstance(value)) {
            problems.add("WrongType", path, typeOf(value), remedy);
        }
        return Optional.of(value).filter(type::isInstance).map(type::cast);
    }

    private static String typeOf(Object value) {
        if (value instanceof Map || value instanceof List) {
            return value instanceof Map ? "(fields)" : "(list)";
        }
        if (value instanceof Number || value instanceof Boolean) {
            return value instanceof Number ? "(number)" : "(boolean)";
        }
        return "(text)";
    }

    private Optional<Object> find(String path, boolean remove) {
        String[] names = path.split("\\.", -1);
        Optional<Object> found = Optional.of(tree);
        String group = "";
        for (int i = 0; i < names.length; i++) {
            String name = names[i];
            boolean removed = remove && i == names.length - 1;
            known.computeIfAbsent(group, any -> new TreeSet<>()).add(name);
            found = found.filter(Map.class::isInstance)
                    .map(value -> fields((Map<?, ?>) value))
                    .map(fields -> removed ? fields.remove(name) : fields.get(name));
            group = join(group, name);
        }
        return found;
    }

    static String join(String group, String name) {
        return group.isEmpty() ? name : group + "." + name;
    }

    /** Returns a warning for each field that the converter never looked up. */
    List<KamajiNote> unknown() {
        List<KamajiNote> notes = new ArrayList<>();
        unknown(tree, "", notes);
        return notes;
    }

    private void unknown(Map<String, Object> group, String path, List<KamajiNote> notes) {
        Set<String> names = known.getOrDefault(path, Set.of());
        group.forEach((name, value) -> {
            String place = join(path, name);
            if (!names.contains(name)) {
                notes.add(new KamajiNote(
                        place,
                        "This field is unknown and left out: it is misspelled, misplaced, or from another version of Kamaji.",
                        (Codecs.didYouMean(name, names).replaceFirst("^d", "D")
                                + "Correct it, or look for a counterpart in docs/reference/fields.md.")));
            } else if (known.containsKey(place)) {
                cast(value, place, Map.class, "write fields: " + String.join(", ", known.get(place)))
                        .ifPresent(fields -> unknown(fields(fields), place, notes));
            }
        });
    }
}
