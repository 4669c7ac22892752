package io.hcp.core.internal.spec.rules.component;

import io.hcp.core.internal.spec.codec.Codecs;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates flag values by type, with the syntax of Go's {@code strconv} and {@code time} packages. */
public final class FlagValues {
    private static final Set<String> BOOLEANS =
            Set.of("1", "t", "T", "true", "TRUE", "True", "0", "f", "F", "false", "FALSE", "False");
    /** An integer with an optional sign and base prefix. A leading 0 means octal. */
    private static final Pattern INTEGER =
            Pattern.compile("([-+]?)(?:0[xX]([0-9a-fA-F]+)|0[oO]?([0-7]+)|0[bB]([01]+)|(0|[1-9][0-9]*))");

    private static final int[] BASES = {16, 8, 2, 10};
    private static final Pattern FLOAT = Pattern.compile("[-+]?(?:[0-9]+\\.?[0-9]*|\\.[0-9]+)(?:[eE][-+]?[0-9]{1,3})?");
    private static final int MAX_NUMBER_LENGTH = 100;
    private static final Map<String, Integer> SIGNED =
            Map.of("int", 64, "int8", 8, "int16", 16, "int32", 32, "int64", 64, "Level", 32);
    private static final Map<String, Integer> UNSIGNED =
            Map.of("uint", 64, "uint8", 8, "uint16", 16, "uint32", 32, "uint64", 64);
    private static final Set<String> FLOATS = Set.of("float", "float32", "float64");

    private FlagValues() {}

    /**
     * Validates a flag value, and returns advice for the user if the value is invalid. Returns empty if the value is
     * valid, or if this class does not check the type.
     *
     * @param type the flag's type, for example {@code bool} or {@code duration}
     */
    public static Optional<String> remedy(String type, String value) {
        if (type.equals("bool")) {
            return unless(BOOLEANS.contains(value), "write true or false");
        }
        if (type.equals("duration")) {
            return unless(Codecs.isDuration(value), "write a duration, for example 1m30s");
        }
        if (FLOATS.contains(type)) {
            boolean number =
                    value.length() <= MAX_NUMBER_LENGTH && FLOAT.matcher(value).matches();
            return unless(number, "write a number (" + type + "), for example 0.5");
        }
        if (SIGNED.containsKey(type)) {
            return unless(
                    isInteger(value, SIGNED.getOrDefault(type, 0) - 1, true),
                    "write a whole number (" + type + "), for example 10");
        }
        return UNSIGNED.containsKey(type)
                ? unless(
                        isInteger(value, UNSIGNED.getOrDefault(type, 0), false),
                        "write a whole number without sign (" + type + "), for example 10")
                : Optional.empty();
    }

    /** Returns the value of an integer or floating-point flag, or empty if it is no number. */
    static Optional<Double> number(String value) {
        if (value.length() > MAX_NUMBER_LENGTH) {
            return Optional.empty();
        }
        Matcher matcher = INTEGER.matcher(value);
        for (int i = 0; matcher.matches() && i < BASES.length; i++) {
            String digits = matcher.group(i + 2);
            if (digits != null) {
                return Optional.of(new BigInteger(matcher.group(1) + digits, BASES[i]).doubleValue());
            }
        }
        return FLOAT.matcher(value).matches() ? Optional.of(Double.valueOf(value)) : Optional.empty();
    }

    private static Optional<String> unless(boolean fine, String remedy) {
        return fine ? Optional.empty() : Optional.of(remedy);
    }

    private static boolean isInteger(String value, int bits, boolean signed) {
        Matcher matcher = INTEGER.matcher(value);
        if (value.length() > MAX_NUMBER_LENGTH || !matcher.matches()) {
            return false;
        }
        String sign = matcher.group(1);
        if (!signed && !sign.isEmpty()) {
            return false;
        }
        for (int i = 0; i < BASES.length; i++) {
            String digits = matcher.group(i + 2);
            if (digits != null) {
                BigInteger number = new BigInteger(digits, BASES[i]);
                return (sign.equals("-") ? number.negate() : number).bitLength() <= bits;
            }
        }
        return false;
    }
}
