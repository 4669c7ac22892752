package io.hcp.api.error;

import java.util.regex.Pattern;

/**
 * One thing that is wrong with what a caller asked for.
 *
 * @param code a stable identifier, UpperCamelCase like the reasons of Kubernetes conditions
 * @param path the field, as it is called in the custom resource, for example {@code spec.kubernetes.version}
 * @param value the offending value as text; never a secret
 * @param remedy what to write instead
 */
public record Problem(String code, String path, String value, String remedy) {
    /** A value that is not the name of a Secret, or has the wrong type for a password, may well be the credential itself. */
    private static final Pattern MISPLACED_CREDENTIAL = Pattern.compile(
            "(?:Secret|Object)NameInvalid .*(?:secretName|secret(?:Key)?Ref\\.name|(?:imagePullSecrets|namedCertificates)\\[\\d+])"
                    + "|WrongType .*(?i:password|token|secret)\\W{0,2}");

    /** Removes credentials, see {@link Redaction}. */
    public Problem {
        boolean hide = !"".equals(value)
                && MISPLACED_CREDENTIAL.matcher(code + " " + path).matches();
        String shown = Redaction.ofValue(value);
        if (value != null && !shown.equals(value)) {
            path = path.replace(value, shown);
        }
        value = hide ? Redaction.HIDDEN : shown;
        path = Redaction.ofValue(path); // it may have the name of an unknown field, or a key of a map
        remedy = Redaction.withoutRandomKeys(Redaction.ofMessage(remedy));
    }

    /**
     * Makes a problem.
     *
     * @param code a stable identifier
     * @param path the field
     * @param value the offending value
     * @param remedy what to write instead
     * @return the problem
     */
    public static Problem of(String code, String path, Object value, String remedy) {
        return new Problem(code, path, String.valueOf(value), remedy);
    }

    /**
     * Copies the problem with the place of the value, for a value that was checked before its place was known.
     *
     * @param place the field that the value stands in
     * @return the copy; a path that the problem already has is appended
     */
    public Problem at(String place) {
        String joined = path.isEmpty() || path.startsWith("[") ? place + path : place + "." + path;
        return new Problem(code, joined, value, remedy);
    }

    /** Returns one line: code, field, value, remedy. */
    @Override
    public String toString() {
        return "%s: %s is \"%s\"; %s".formatted(code, path.isEmpty() ? "the value" : path, value, remedy);
    }
}
