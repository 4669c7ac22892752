package io.hcp.core.internal.spec.rules;

import java.util.List;
import java.util.regex.Pattern;

/** Checks names against the formats that Kubernetes defines. */
public final class Names {
    private static final String LABEL = "[a-z0-9](?:[-a-z0-9]*[a-z0-9])?";
    private static final Pattern DNS_1123_LABEL = Pattern.compile(LABEL);
    private static final Pattern DNS_1123_SUBDOMAIN = Pattern.compile(LABEL + "(?:\\." + LABEL + ")*");
    /** The format of label keys: a name with an optional domain prefix. */
    private static final Pattern QUALIFIED = Pattern.compile(
            "(?:[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?");

    private static final Pattern LABEL_VALUE = Pattern.compile("(?:[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?");
    private static final Pattern NUMERIC_END = Pattern.compile("(?:.*\\.)?[0-9]+");
    private static final int MAX_LABEL = 63;
    private static final int MAX_SUBDOMAIN = 253;

    private Names() {}

    static boolean isLabel(String text, int maxLength) {
        return text.length() <= maxLength && DNS_1123_LABEL.matcher(text).matches();
    }

    /** Returns whether a string is a DNS-1123 subdomain, the format of most object names. */
    public static boolean isSubdomain(String text) {
        return text.length() <= MAX_SUBDOMAIN
                && DNS_1123_SUBDOMAIN.matcher(text).matches();
    }

    /** Returns whether a string is a valid label or annotation key. */
    public static boolean isQualified(String text) {
        return QUALIFIED.matcher(text).matches();
    }

    /** Returns whether a string is a valid value of a label. */
    public static boolean isLabelValue(String text) {
        return LABEL_VALUE.matcher(text).matches();
    }

    /**
     * Returns whether a string is a DNS name. Each label must have at most 63 characters. The last label must not be
     * numeric, which rules out IPv4 addresses.
     */
    public static boolean isDnsName(String text) {
        return isSubdomain(text)
                && List.of(text.split("\\.", -1)).stream().allMatch(label -> label.length() <= MAX_LABEL)
                && !NUMERIC_END.matcher(text).matches();
    }
}
