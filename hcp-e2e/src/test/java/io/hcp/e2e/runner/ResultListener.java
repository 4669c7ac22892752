package io.hcp.e2e.runner;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.opentest4j.MultipleFailuresError;

/** Prints each test of a scenario as it ends, and collects figures and problems. */
final class ResultListener implements TestExecutionListener {
    private static final int MAX_MESSAGE_LENGTH = 200;

    private final PrintStream out;
    private final List<String> figures = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final List<String> missedGoals = new ArrayList<>();
    private int passed;
    private int skipped;

    ResultListener(PrintStream out) {
        this.out = out;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        skipped++;
        out.println("  skipped  " + test.getDisplayName() + ": " + reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case ABORTED -> executionSkipped(test, summary(result.getThrowable().orElseThrow()));
            case FAILED ->
                fail(
                        test.getDisplayName().replaceFirst("\\(.*\\)$", ""),
                        result.getThrowable().orElseThrow());
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    passed++;
                    out.println("  passed   " + test.getDisplayName());
                }
            }
        }
    }

    @Override
    public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
        Optional.ofNullable(entry.getKeyValuePairs().get(Figure.FIGURE)).ifPresent(figures::add);
        Optional.ofNullable(entry.getKeyValuePairs().get(Figure.MISSED_GOAL)).ifPresent(missedGoals::add);
    }

    void fail(String test, Throwable failure) {
        unpack(failure).forEach(single -> failures.add("Failed: `" + test + "`: " + summary(single)));
        out.println("  failed   " + test);
        failure.printStackTrace(out);
    }

    boolean hasPassed() {
        return outcome().filter(known -> known != Result.Outcome.FAILED).isPresent();
    }

    /** Returns the outcome, or nothing if tests were skipped: an incomplete run is no result. */
    Optional<Result.Outcome> outcome() {
        if (!failures.isEmpty()) {
            return Optional.of(Result.Outcome.FAILED);
        }
        if (skipped > 0 || passed == 0) {
            return Optional.empty();
        }
        return Optional.of(missedGoals.isEmpty() ? Result.Outcome.PASSED : Result.Outcome.MISSED_GOAL);
    }

    List<String> figures() {
        return List.copyOf(figures);
    }

    List<String> problems() {
        return Stream.concat(failures.stream(), missedGoals.stream()).toList();
    }

    /**
     * Returns each failure of a test. Soft assertions combine their failures in one error, and JUnit adds the failure
     * of an {@code @AfterEach} method to that of the test as a suppressed exception.
     */
    private static Stream<Throwable> unpack(Throwable failure) {
        Stream<Throwable> own = failure instanceof MultipleFailuresError multiple && multiple.hasFailures()
                ? multiple.getFailures().stream().flatMap(ResultListener::unpack)
                : Stream.of(failure);
        return Stream.concat(own, Stream.of(failure.getSuppressed()).flatMap(ResultListener::unpack))
                .distinct();
    }

    /** Returns the start of the message on one line, without the directories of this machine. */
    private static String summary(Throwable failure) {
        String message = String.valueOf(failure.getMessage() == null ? failure : failure.getMessage())
                .replace(Checkout.TOP + "/", "")
                .replace(System.getProperty("user.home") + "/", "~/")
                .replaceAll("[\\s<>`]+", " ")
                .strip();
        return message.length() > MAX_MESSAGE_LENGTH ? message.substring(0, MAX_MESSAGE_LENGTH) + "..." : message;
    }
}
