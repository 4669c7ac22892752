package io.hcp.api.error;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes credentials from text that is shown or logged. {@link Problem} and {@link HcpException} apply it to everything that they are
 * given, so that a key which was pasted into the wrong field is not repeated.
 *
 * <p>Credentials are recognised by their form. A password that looks like an ordinary word is not. Thread-safe.
 */
public final class Redaction {
    static final String HIDDEN = "(not shown)";

    private static final String PRIVATE_KEY = "(private key)";

    /** Forms that the library's own sentences never have. */
    private static final List<Rule> IN_MESSAGES = List.of(
            new Rule("(?is)-----BEGIN [A-Z0-9 ]{0,40}PRIVATE KEY.*?(?:-----END [A-Z0-9 ]{1,60}-----|\\z)", PRIVATE_KEY),
            new Rule("(?i)AGE-(?:SECRET-KEY|PLUGIN)-[-A-Z0-9]{16,}", PRIVATE_KEY),
            new Rule("LS0tLS1CRUdJTi[A-Za-z0-9+/=]+", HIDDEN), // PEM in base64, as in Secrets and kubeconfigs
            new Rule("(?<![\\w-])eyJ[\\w-]{8,}+\\.[\\w-]++\\.[\\w-]*", HIDDEN), // a JSON Web Token
            new Rule("(?<![\\w./-])[a-z0-9]{6}\\.[a-z0-9]{16}(?![\\w/-]|\\.\\w)", HIDDEN), // a bootstrap token
            new Rule("(?<=://)(?!/)[^\\s\"]{1,512}@(?!sha\\d)", "...@"),
            new Rule("(?i)(?<=password=)(?!\\(not shown|<\\()(?:'[^']*+'|[^\\s&\"]+)", HIDDEN));

    /** Forms that could be mistaken in a sentence, but not in a value that the user wrote. */
    private static final List<Rule> IN_VALUES = List.of(
            new Rule("(?is)\\A.*private key-.*", PRIVATE_KEY),
            new Rule("(?s)\\A.*(?:client-key-data|current-context).*", "(kubeconfig)"),
            new Rule(
                    "(?is)((?:password|passwd|token|secret|(?:secret|access|api)[-_]?key)(?:[\"']:|:\\s|\\s?=(?!=))\\s*+|\\bBearer )"
                            + "(?![{\\[]|true\\b|false\\b).+",
                    "$1" + HIDDEN),
            new Rule("\\A[^\\s:/@]++:(?!//)\\S{1,512}@(?=[\\w.-]++[:/])(?!sha\\d)", "...@"));

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/_-]{32,}+=*");

    private Redaction() {}

    private record Rule(Pattern pattern, String replacement) {
        Rule(String pattern, String replacement) {
            this(Pattern.compile(pattern), replacement);
        }
    }

    /**
     * Removes private keys, tokens and the credentials of URLs from a message.
     *
     * @param message any text
     * @return the text with placeholders for them
     */
    public static String ofMessage(String message) {
        return apply(IN_MESSAGES, message);
    }

    /**
     * Removes what {@link #ofMessage} does from the value of a field, and also kubeconfigs, assignments such as {@code token: ...}, and
     * random keys in base64.
     *
     * @param value what the user wrote
     * @return the value with placeholders for them
     */
    public static String ofValue(String value) {
        return withoutRandomKeys(ofMessage(apply(IN_VALUES, value)));
    }

    /** For text that mixes the library's words with parts of a value, such as a remedy. */
    static String withoutRandomKeys(String text) {
        return BASE64.matcher(text)
                .replaceAll(run -> isRandom(run.group()) ? HIDDEN : Matcher.quoteReplacement(run.group()));
    }

    /** About two fifths of random base64 are capitals, and as many are small letters. Names, paths and digests have far fewer of one, or many hyphens. */
    private static boolean isRandom(String run) {
        long least = run.length() / 5;
        return run.chars().anyMatch(Character::isDigit)
                && run.chars().filter(letter -> letter == '-' || letter == '_').count() * 8 < run.length()
                && run.chars().filter(Character::isUpperCase).count() >= least
                && run.chars().filter(Character::isLowerCase).count() >= least;
    }

    private static String apply(List<Rule> rules, String text) {
        String result = String.valueOf(text); // reporting an error must not fail
        for (Rule rule : rules) {
            result = rule.pattern().matcher(result).replaceAll(rule.replacement());
        }
        return result;
    }
}
