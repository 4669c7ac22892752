package io.hcp.spring;

import io.hcp.api.TenantSummary;
import io.hcp.api.TenantSummary.Phase;
import io.hcp.api.error.HcpException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Counts tenants by phase. Thread-safe. */
final class TenantCounts {
    /** One scrape reads several gauges, and should need only one request. */
    private static final Duration MAX_AGE = Duration.ofSeconds(5);

    private final Supplier<List<TenantSummary>> summaries;
    private Optional<Map<Phase, Long>> latest = Optional.empty();
    private long readAt = System.nanoTime() - MAX_AGE.toNanos();

    TenantCounts(Supplier<List<TenantSummary>> summaries) {
        this.summaries = summaries;
    }

    /** Lists the tenants now. Phases without tenants are absent. */
    Map<Phase, Long> read() {
        return summaries.get().stream()
                .collect(Collectors.groupingBy(TenantSummary::phase, TreeMap::new, Collectors.counting()));
    }

    /** Returns a recent count, or NaN if the tenants could not be listed. */
    synchronized double recent(Phase phase) {
        if (System.nanoTime() - readAt >= MAX_AGE.toNanos()) {
            try {
                latest = Optional.of(read());
            } catch (HcpException e) {
                latest = Optional.empty(); // The health indicator reports the cause.
            }
            readAt = System.nanoTime();
        }
        return latest.map(counts -> (double) counts.getOrDefault(phase, 0L)).orElse(Double.NaN);
    }
}
