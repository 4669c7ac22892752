package io.hcp.cli;

import io.fabric8.kubernetes.api.model.Secret;
import io.hcp.api.error.Redaction;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Removes secrets from the objects and logs of a support bundle: by their place in an object, by the patterns of {@link
 * Redaction}, and by comparison with the values that it has learned. Not thread-safe.
 */
final class SecretFilter {
    private static final String HIDDEN = "(not shown)";
    private static final int SHORTEST = 8;
    private static final Pattern KEY_MATERIAL = Pattern.compile("[A-Za-z0-9+/_-]{20,}+");

    /** Matches the value in a line of an environment or INI file, or of a credential in YAML or JSON. */
    private static final Pattern SETTING = Pattern.compile(
            "(?m)^[^\\s=:]+ ?=\\s*[\"']?([^\\s\"']+)|(?i:key|token|secret|password|id)[\"']?:[ \\t]*[\"']?([^\\s\"',/][^\\s\"',]*)");

    /** Fields that are noise, or that repeat a spec as one string, in which its variables cannot be found. */
    private static final Set<String> DROPPED = Set.of("managedFields", "reconciledSpec", "hcp.io/outcome");

    /** The longest come first, because one value may contain another. */
    private final Set<String> values =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    private final Set<String> keyMaterial = new HashSet<>();

    void learn(Secret secret) {
        secret.getData().values().forEach(encoded -> {
            String value = new String(Base64.getDecoder().decode(encoded), StandardCharsets.ISO_8859_1).strip();
            if (value.contains("\n")) {
                // A file also has ordinary lines, which must stay readable elsewhere.
                KEY_MATERIAL
                        .matcher(value + " " + encoded)
                        .results()
                        .map(MatchResult::group)
                        .filter(run -> run.chars().anyMatch(Character::isDigit)
                                && run.chars().anyMatch(Character::isUpperCase))
                        .forEach(keyMaterial::add);
                SETTING.matcher(value)
                        .results()
                        .forEach(setting -> learn(Objects.requireNonNullElse(setting.group(1), setting.group(2))));
            } else {
                learn(value);
                learn(encoded);
            }
        });
    }

    private void learn(String value) {
        if (value.length() >= SHORTEST) {
            values.add(value);
        }
    }

    /** Returns a copy of an object's fields without secrets, and learns the values of its environment variables. */
    Map<String, Object> object(Map<?, ?> fields) {
        Map<String, Object> copy = new LinkedHashMap<>();
        fields.forEach((key, value) -> {
            if (value != null && !DROPPED.contains(key.toString())) {
                copy.put(key.toString(), key.equals("env") ? variables(value) : field(key.toString(), value));
            }
        });
        return copy;
    }

    private Object field(String name, Object value) {
        if (value instanceof Map<?, ?> fields) {
            return object(fields);
        }
        if (value instanceof List<?> items) {
            // In a list of arguments, the item before may be the flag of a value.
            return IntStream.range(0, items.size())
                    .filter(index -> items.get(index) != null)
                    .mapToObj(index -> field(
                            index > 0 && items.get(index - 1) instanceof String flag && flag.matches("-[^=]*")
                                    ? flag
                                    : "",
                            items.get(index)))
                    .toList();
        }
        if (value instanceof String text) {
            // The name reveals a secret in a map of flags, such as {api-token: ...}.
            String assignment = name + "=x";
            if (!Redaction.ofValue(assignment).equals(assignment)) {
                return hide(text);
            }
            // Tools such as kubectl and kapp keep a copy of the whole object in an annotation.
            return text.contains("\"spec\":") ? HIDDEN : Redaction.ofValue(text);
        }
        return value;
    }

    /** A spec has its variables as a map, and a container as a list. */
    private Object variables(Object all) {
        if (all instanceof List<?> items) {
            return items.stream()
                    .map(item -> item instanceof Map<?, ?> variable ? variable(variable) : item)
                    .toList();
        }
        Map<String, Object> copy = new LinkedHashMap<>();
        if (all instanceof Map<?, ?> byName) {
            byName.forEach((name, value) -> copy.put(name.toString(), valueOf(name, value)));
            return copy;
        }
        return field("", all);
    }

    private Map<String, Object> variable(Map<?, ?> variable) {
        Map<String, Object> copy = object(variable);
        copy.computeIfPresent("value", (key, any) -> valueOf(variable.get("name"), variable.get("value")));
        return copy;
    }

    private Object valueOf(@Nullable Object name, @Nullable Object value) {
        return Set.of("GOGC", "GOMAXPROCS", "GOMEMLIMIT").contains(String.valueOf(name))
                ? String.valueOf(value)
                : hide(String.valueOf(value));
    }

    private String hide(String value) {
        learn(value);
        return HIDDEN;
    }

    /** Returns a log without secrets. It drops audit events, because they can contain the objects of a tenant. */
    String log(String text) {
        return Redaction.ofMessage(known(text))
                .lines()
                .filter(line -> !line.contains("\"audit.k8s.io/"))
                .map(Redaction::ofValue)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Returns a text without the values that this filter has learned. */
    String known(String text) {
        String result = text;
        for (String value : values) {
            result = result.replace(value, HIDDEN);
        }
        return KEY_MATERIAL.matcher(result).replaceAll(run -> keyMaterial.contains(run.group()) ? HIDDEN : run.group());
    }
}
