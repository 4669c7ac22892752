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

/** The {@code extraArgs} of one program, from which flags are taken out. Its notes never show a value. Not thread-safe. */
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

    /** {@return how many arguments the flag at this index has} */
    private int parse(List<String> arguments, int index) {
        Matcher flag = FLAG.matcher(arguments.get(index));
        if (!flag.matches()) {
            translation.note(
                    path + "[" + index + "]",
                    "This argument is no flag, and is left out.",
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

    /** Kamaji passes each flag once to all programs but the API server, so the values of a list do not add up there. */
    void keepLastValues() {
        flags.replaceAll((flag, values) -> {
            if (Set.copyOf(values).size() > 1) {
                translation.note(
                        path(flag),
                        "Kamaji passes only the last value of this flag to the program, so the others are left out.",
                        "Check that it is the one you need.");
            }
            return List.of(values.get(values.size() - 1));
        });
    }

    String path(String flag) {
        return path + "[" + flag + "]";
    }

    List<String> names() {
        return List.copyOf(flags.keySet());
    }

    /** {@return the value of each time that the flag is given} */
    List<String> take(String flag) {
        return Objects.requireNonNullElse(flags.remove(flag), List.of());
    }

    /** {@return the value that counts, if the flag takes one only} */
    Optional<String> takeLast(String flag) {
        return take(flag).stream().reduce((first, second) -> second);
    }

    /** {@return the items of a flag whose values are separated by commas} */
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
     * Writes the flags that are left.
     *
     * @param field the {@code extraArgs} of the description
     * @param isList tells a flag whose values add up
     */
    void moveTo(String field, Predicate<String> isList) {
        Map<String, Object> single = new LinkedHashMap<>();
        flags.forEach((flag, values) -> {
            boolean joined = values.size() > 1 && isList.test(flag);
            single.put(flag, joined ? String.join(",", values) : values.get(values.size() - 1));
            if (!joined && Set.copyOf(values).size() > 1) {
                translation.note(
                        path(flag),
                        "A flag has one value in a description. The last one is kept.",
                        "Check that it is the one you need.");
            }
        });
        translation.target.put(field, single, path);
    }
}
