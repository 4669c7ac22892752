package io.hcp.e2e.load;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests that ended during an interval of a {@link Load}.
 *
 * @param resent how many requests were sent a second time because the server declined them unprocessed
 */
public record LoadResult(List<Sample> samples, Duration interval, int resent) {
    public enum Connection {
        NEW,
        LONG_LIVED
    }

    /** One request. Its times count from the start of the interval. */
    public record Sample(Connection connection, Duration start, Duration end, Optional<String> failure) {
        Duration latency() {
            return end.minus(start);
        }
    }

    /** Returns only the requests on one kind of connection. */
    public LoadResult on(Connection connection) {
        return new LoadResult(
                samples.stream()
                        .filter(sample -> sample.connection() == connection)
                        .toList(),
                interval,
                connection == Connection.LONG_LIVED ? resent : 0);
    }

    public int requests() {
        return samples.size();
    }

    /** Returns the rate of successful requests. */
    public double perSecond() {
        return (double) succeeded().count() * 1e9 / interval.toNanos();
    }

    public List<String> failures() {
        return describe(failed());
    }

    /** Describes the failed requests that started after the given time. */
    public List<String> failuresAfter(Duration start) {
        return describe(failed().filter(sample -> sample.start().compareTo(start) > 0));
    }

    private static List<String> describe(Stream<Sample> failures) {
        return failures.map(sample -> String.format(
                        Locale.ROOT,
                        "%s connection, second %.1f: %s",
                        sample.connection(),
                        sample.start().toMillis() / 1e3,
                        sample.failure().orElseThrow()))
                .toList();
    }

    public double failedShare() {
        return (double) failed().count() / requests();
    }

    /** Returns when the last failed request started, or zero if none failed. */
    public Duration lastFailure() {
        return failed().map(Sample::start).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    /** Returns a quantile of the latency of successful requests. */
    public Duration latency(double quantile) {
        List<Duration> sorted = succeeded().map(Sample::latency).sorted().toList();
        return sorted.isEmpty() ? Duration.ZERO : sorted.get((int) (quantile * (sorted.size() - 1)));
    }

    /** Counts the successful requests that were slower than a quantile, by the second in which they started. */
    public SortedMap<Long, Long> slowestBySecond(double quantile) {
        Duration limit = latency(quantile);
        return succeeded()
                .filter(sample -> sample.latency().compareTo(limit) > 0)
                .collect(Collectors.groupingBy(
                        sample -> sample.start().toSeconds(), TreeMap::new, Collectors.counting()));
    }

    /**
     * Returns the longest time that a client with retries would have waited: from the start of a request to its success,
     * or else to the first success of a request that started after it had failed.
     */
    public Duration longestWait() {
        return Stream.concat(Stream.of(latency(1)), failed().map(this::waitAfter))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private Duration waitAfter(Sample failure) {
        return succeeded()
                .filter(later -> later.connection() == failure.connection()
                        && later.start().compareTo(failure.end()) >= 0)
                .map(Sample::end)
                .min(Comparator.naturalOrder())
                .orElse(interval)
                .minus(failure.start());
    }

    private Stream<Sample> succeeded() {
        return samples.stream().filter(sample -> sample.failure().isEmpty());
    }

    private Stream<Sample> failed() {
        return samples.stream().filter(sample -> sample.failure().isPresent());
    }

    @Override
    public String toString() {
        LoadResult fresh = on(Connection.NEW);
        LoadResult longLived = on(Connection.LONG_LIVED);
        return "%d of %d requests failed on new connections and %d of %d on long-lived ones%s"
                .formatted(
                        fresh.failed().count(),
                        fresh.requests(),
                        longLived.failed().count(),
                        longLived.requests(),
                        resent == 0 ? "" : " (" + resent + " declined and sent again)");
    }
}
