package io.hcp.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.OutputStream;
import java.io.PrintStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

class ResultListenerTest {
    private final ResultListener listener = new ResultListener(new PrintStream(OutputStream.nullOutputStream()));

    @Test
    void fail_withSoftAssertions_recordsEachOnce() {
        listener.fail("drain", twoExceededBounds());

        assertThat(listener.outcome()).contains(Result.Outcome.FAILED);
        assertThat(listener.problems())
                .satisfiesExactly(
                        first -> assertThat(first).contains("`drain`: [seconds]", "144", "120"),
                        second -> assertThat(second).contains("`drain`: [share]", "0.11", "0.2"));
    }

    @Test
    void fail_withSuppressedFailures_recordsThemAfterTheFirst() {
        Throwable failure = new IllegalStateException("timed out");
        failure.addSuppressed(twoExceededBounds());

        listener.fail("drain", failure);

        assertThat(listener.problems()).hasSize(3).startsWith("Failed: `drain`: timed out");
    }

    private static Throwable twoExceededBounds() {
        return catchThrowable(() -> SoftAssertions.assertSoftly(softly -> {
            softly.assertThat(144).as("seconds").isLessThan(120);
            softly.assertThat(0.11).as("share").isGreaterThan(0.2);
        }));
    }
}
