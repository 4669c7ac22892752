package io.hcp.e2e.runner;

import java.util.Locale;
import org.junit.jupiter.api.TestReporter;

/** Adds measurements to the result of a scenario. Publish a figure before asserting on it, so that a failure has it too. */
public final class Figure {
    static final String FIGURE = "figure";
    static final String MISSED_GOAL = "missed goal";

    private Figure() {}

    /** Records a measurement, given as a short phrase. */
    public static void publish(TestReporter reporter, String figure) {
        reporter.publishEntry(FIGURE, figure);
    }

    /** Records a missed goal if the value exceeds the goal with this key in {@link Bounds}. The test continues. */
    public static void goalAtMost(TestReporter reporter, String key, double value) {
        double goal = Bounds.of(key);
        if (!(value <= goal)) {
            reporter.publishEntry(
                    MISSED_GOAL, String.format(Locale.ROOT, "`%s` is %.2f, the goal is %s", key, value, goal));
        }
    }
}
