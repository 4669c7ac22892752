package io.hcp.testbed.simulation;

import java.util.function.Supplier;
import java.util.stream.Stream;

/** An invariant does not hold. */
final class Violation extends AssertionError {
    private static final int FRAMES = 10;

    private final String invariant;

    Violation(String invariant, String details) {
        super(invariant + ": " + details);
        this.invariant = invariant;
    }

    /** Turns an exception into a violation, so that its history is shrunk and printed. */
    static Violation of(String invariant, Throwable thrown) {
        return new Violation(
                invariant,
                thrown + " at "
                        + Stream.of(thrown.getStackTrace()).limit(FRAMES).toList());
    }

    /** Returns the violated invariant, which must stay the same while a history is shrunk. */
    String invariant() {
        return invariant;
    }

    static void require(boolean holds, String invariant, Supplier<Object> details) {
        if (!holds) {
            throw new Violation(invariant, String.valueOf(details.get()));
        }
    }
}
