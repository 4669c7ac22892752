package io.hcp.core.internal.spec.codec;

import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A scalar without quotes, which {@code kubectl} reads by the rules of YAML 1.1: {@code yes} is true, {@code ~} is
 * null, and {@code 0644} is octal.
 */
record PlainScalar(String text) {
    private static final Pattern TRUE = Pattern.compile("[Yy]|[Yy]es|YES|[Oo]n|ON|[Tt]rue|TRUE");
    private static final Pattern FALSE = Pattern.compile("[Nn]|[Nn]o|NO|[Oo]ff|OFF|[Ff]alse|FALSE");
    private static final Pattern NULL = Pattern.compile("|~|[Nn]ull|NULL");
    private static final Pattern INTEGER =
            Pattern.compile("([-+]?)(?:0[xX](\\p{XDigit}+)|0[bB]([01]+)|0[oO]?([0-7]+)|(\\d+))");
    private static final Pattern FLOAT = Pattern.compile("[-+]?(?:\\.\\d+|\\d+(?:\\.\\d*)?)(?:[eE][-+]?\\d+)?");

    /** The booleans and numbers that are no strings in YAML 1.2 either. */
    private static final Pattern NEVER_STRING =
            Pattern.compile("[Tt]rue|TRUE|[Ff]alse|FALSE|-?(?:0|[1-9]\\d*)(?:\\.\\d*)?(?:[eE][-+]?\\d+)?");

    /** The radix of each group of {@link #INTEGER} after the sign. */
    private static final int[] RADIXES = {16, 2, 8, 10};

    private static final int LONGEST_NUMBER = 100;

    /** The largest whole number up to which a {@code double} is exact. */
    private static final double EXACT = 0x1p53;

    boolean isNull() {
        return NULL.matcher(text).matches();
    }

    /** Returns the boolean, number or string that {@code kubectl} reads. */
    Object value() {
        if (TRUE.matcher(text).matches() || FALSE.matcher(text).matches()) {
            return TRUE.matcher(text).matches();
        }
        return text.length() > LONGEST_NUMBER || text.startsWith("_")
                ? text
                : number(text.replace("_", "")).orElse(text);
    }

    /** Returns the value for a field of type string, in which {@code no} and {@code 0644} stay as they are written. */
    Object stringValue() {
        return NEVER_STRING.matcher(text).matches() ? value() : text;
    }

    private static Optional<Object> number(String digits) {
        Matcher integer = INTEGER.matcher(digits);
        if (integer.matches()) {
            for (int i = 0; i < RADIXES.length; i++) {
                if (integer.group(i + 2) != null) {
                    return Optional.of(narrow(new BigInteger(integer.group(1) + integer.group(i + 2), RADIXES[i])));
                }
            }
        }
        return Optional.of(digits)
                .filter(FLOAT.asMatchPredicate())
                .map(Double::valueOf)
                .filter(Double::isFinite)
                .map(PlainScalar::wholeIfPossible);
    }

    /** {@code kubectl} sends {@code 1.0} and {@code 1e3} as integers. */
    private static Object wholeIfPossible(Double number) {
        return number == Math.rint(number) && Math.abs(number) <= EXACT
                ? narrow(BigInteger.valueOf(number.longValue()))
                : number;
    }

    private static Object narrow(BigInteger number) {
        if (number.bitLength() < Integer.SIZE) {
            return number.intValue();
        }
        return number.bitLength() < Long.SIZE ? Long.valueOf(number.longValue()) : number;
    }
}
