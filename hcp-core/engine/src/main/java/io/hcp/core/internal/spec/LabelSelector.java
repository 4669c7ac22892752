package io.hcp.core.internal.spec;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.core.internal.spec.rules.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A label selector in the syntax of {@code kubectl -l}, such as {@code customer=acme,tier in (gold,silver),!trial}. */
public final class LabelSelector {
    private static final Pattern COMMA_OUTSIDE_PARENTHESES = Pattern.compile(",(?![^()]*\\))");
    private static final Pattern EXISTS = Pattern.compile("(!?)\\s*([^\\s=!(),]+)");
    private static final Pattern EQUALS = Pattern.compile("([^\\s=!(),]+)\\s*(==|=|!=)\\s*([^\\s=!(),]*)");
    private static final Pattern IN = Pattern.compile("([^\\s=!(),]+)\\s+(in|notin)\\s*\\(([^()]*)\\)");

    private final List<Requirement> requirements;

    /**
     * One term of a selector.
     *
     * @param values the label must have one of these values; any value if the set is empty
     */
    private record Requirement(String key, Set<String> values, boolean negated) {
        boolean matches(Map<String, String> labels) {
            String value = labels.get(key);
            return negated != (value != null && (values.isEmpty() || values.contains(value)));
        }

        boolean isValid() {
            return Names.isQualified(key) && values.stream().allMatch(Names::isLabelValue);
        }
    }

    private LabelSelector(List<Requirement> requirements) {
        this.requirements = requirements;
    }

    /**
     * Parses a selector. The empty selector matches everything.
     *
     * @throws InvalidSpecException if the text is malformed
     */
    public static LabelSelector parse(String text) {
        return new LabelSelector(
                text.isBlank()
                        ? List.of()
                        : Stream.of(COMMA_OUTSIDE_PARENTHESES.split(text, -1))
                                .map(term -> requirement(term.strip())
                                        .filter(Requirement::isValid)
                                        .orElseThrow(() -> invalid(text)))
                                .toList());
    }

    private static Optional<Requirement> requirement(String term) {
        Matcher exists = EXISTS.matcher(term);
        if (exists.matches()) {
            return Optional.of(
                    new Requirement(exists.group(2), Set.of(), !exists.group(1).isEmpty()));
        }
        Matcher equals = EQUALS.matcher(term);
        if (equals.matches()) {
            return Optional.of(new Requirement(
                    equals.group(1), Set.of(equals.group(3)), equals.group(2).equals("!=")));
        }
        Matcher in = IN.matcher(term);
        if (!in.matches()) {
            return Optional.empty();
        }
        Set<String> values =
                Stream.of(in.group(3).split(",", -1)).map(String::strip).collect(Collectors.toSet());
        return Optional.of(new Requirement(in.group(1), values, in.group(2).equals("notin")));
    }

    private static InvalidSpecException invalid(String text) {
        return new InvalidSpecException(
                Problem.of(
                        "SelectorInvalid",
                        "selector",
                        text,
                        "separate terms such as key=value, key!=value, key in (a,b), key notin (a,b), key and !key with commas"));
    }

    public boolean matches(Map<String, String> labels) {
        return requirements.stream().allMatch(requirement -> requirement.matches(labels));
    }

    /** Returns labels that every match has. An API server can filter by them. */
    public Map<String, String> requiredLabels() {
        Map<String, String> labels = new TreeMap<>();
        requirements.stream()
                .filter(term -> !term.negated() && term.values().size() == 1)
                .forEach(term -> labels.put(term.key(), term.values().iterator().next()));
        return labels;
    }
}
