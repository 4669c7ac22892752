package io.hcp.core.internal.spec.rules.component;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A value of kube-apiserver's flag {@code service-node-port-range}. */
record NodePortRange(int first, int last) {
    static final String DEFAULT = "30000-32767";

    private static final int LAST_PORT = 65_535;

    /** A port, {@code FIRST-LAST} or {@code FIRST+OFFSET}. */
    private static final Pattern SYNTAX = Pattern.compile("(\\d{1,5})(?:([-+])(\\d{1,5}))?");

    /** Returns the range, or empty if the value is invalid. */
    static Optional<NodePortRange> parse(String value) {
        Matcher parts = SYNTAX.matcher(value.isBlank() ? DEFAULT : value.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        int first = Integer.parseInt(parts.group(1));
        int second = parts.group(3) == null ? first : Integer.parseInt(parts.group(3));
        int last = "+".equals(parts.group(2)) ? first + second : second;
        return first <= last && last <= LAST_PORT ? Optional.of(new NodePortRange(first, last)) : Optional.empty();
    }
}
