package io.hcp.core.internal.spec.kamaji;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code extraArgs} of one component in a Kamaji resource. The converter removes each flag as it handles it.
 * Messages for the user never show a flag's value. Not thread-safe.
 */
final class CommandLine {
    private static final Pattern FLAG = Pattern.compile("--?([A-Za-z][-\\w.]*)(?:=(.*))?", Pattern.DOTALL);

    private final Translation translation;
    private final String path;
    private final Map<String, List<String>> flags = new LinkedHashMap<>();

    CommandLine(Translation translation, String path) {
        this.translation = translation;
        this.path = path;
        List<String> arguments = translation.source.texts(path);
        int next = 0;
        while (next < arguments.size()) {
            next += parse(arguments, next);
        }
    }

    /** Parses the flag at an index, and returns the number of arguments consumed. */
    private int parse(List<String> arguments, int index) {
        Matcher flag = FLAG.matcher(arguments.get(index));
        if (!flag.matches()) {
            translation.note(
                    path + "[" + index + "]",
                    "This argument is not a flag, and is left out.",
                    "Write it as --name=value, and convert again.");
            return 1;
        }
        Optional<String> attached = Optional.ofNullable(flag.group(2));
        Optional<String> following = arguments.stream()
                .skip(index + 1L)
                .findFirst()
                .filter(argument -> attached.isEmpty() && !argument.startsWith("-"));
        flags.computeIfAbsent(flag.group(1).replace('_', '-'), any -> new ArrayList<>())
                .add(attached.or(() -> following).orElse("true"));
        return following.isPresent() ? 2 : 1;
    }

    /**
     * Keeps only the last value of each repeated flag. Kamaji does the same for all components except the API server.
     */
    void keepLastValues() {
        flags.replaceAll((flag, values) -> {
            if (Set.copyOf(values).size() > 1) {
                translation.note(
                        path(flag),
                        "Kamaji passes only the last value of this flag to the component, so the others are left out.",
                        "Check that it is the one you need.");
            }
            return List.of(values.getLast());
        });
    }

    String path(String flag) {
        return path + "[" + flag + "]";
    }

    List<String> names() {
        return List.copyOf(flags.keySet());
    }

    /** Removes a flag and returns the value of each occurrence. */
    List<String> take(String flag) {
        return Objects.requireNonNullElse(flags.remove(flag), List.of());
    }

    /** Removes a single-valued flag and returns its last value. */
    Optional<String> takeLast(String flag) {
        return take(flag).stream().reduce((first, second) -> second);
    }

    /** Removes a flag and returns its comma-separated items. */
    List<String> takeItems(String flag) {
        return take(flag).stream()
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    boolean has(String flag, String value) {
        return List.of(value).equals(flags.get(flag));
    }

    void drop(String flag, String meaning, String remedy) {
        if (!take(flag).isEmpty()) {
            translation.note(path(flag), meaning, remedy);
        }
    }

    /**
     * Writes the remaining flags to the converted spec.
     *
     * @param field the path of the {@code extraArgs} field in the converted spec
     * @param isList tests whether a flag takes a list, so that its repeated values are joined with commas
     */
    void moveTo(String field, Predicate<String> isList) {
        Map<String, Object> single = new LinkedHashMap<>();
        flags.forEach((flag, values) -> {
            boolean joined = values.size() > 1 && isList.test(flag);
            single.put(flag, joined ? String.join(",", values) : values.getLast());
            if (!joined && Set.copyOf(values).size() > 1) {
                translation.note(
                        path(flag),
                        "A flag has only one value in the spec. The last one is kept.",
                        "Check that it is the one you need.");
            }
        });
        translation.target.put(field, single, path);
    }
}
