package io.hcp.e2e.nightly.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.engine.Seeds;
import io.hcp.testbed.simulation.History;
import io.hcp.testbed.simulation.Simulation;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** {@code -Dhcp.minutes} sets the duration, and {@code -Dhcp.seed} the seed of the first history. */
@EndToEnd(
        name = "simulation",
        method =
                "Runs random histories on the in-memory under cluster, by default for an hour, and checks the invariants")
class SimulationE2E {
    private static final int MINUTES = Integer.getInteger("hcp.minutes", 60);

    @Test
    void histories_random_keepTheInvariants(TestReporter reporter) {
        System.setProperty("org.slf4j.simpleLogger.log.io.hcp", "off"); // each fault causes warnings
        long first = Seeds.print(SimulationE2E.class);
        long end = System.nanoTime() + Duration.ofMinutes(MINUTES).toNanos();
        AtomicLong next = new AtomicLong(first);
        Map<String, Integer> counts = new ConcurrentHashMap<>();
        Map<String, Simulation.Result> violations = new ConcurrentHashMap<>();

        IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .parallel()
                .forEach(processor -> {
                    while (System.nanoTime() - end < 0) {
                        Simulation.Result result = Simulation.run(History.random(next.getAndIncrement()));
                        result.trace().counts().forEach((event, count) -> counts.merge(event, count, Integer::sum));
                        result.invariant().ifPresent(invariant -> {
                            System.out.println("  history " + result.history().seed() + ": " + invariant);
                            violations.putIfAbsent(invariant, result);
                        });
                    }
                });

        new TreeMap<>(counts).forEach((event, count) -> System.out.printf(Locale.ROOT, "  %8d %s%n", count, event));
        violations.values().forEach(result -> System.out.println(result.shrunk()));
        Figure.publish(
                reporter,
                "%d random histories ran in %d minutes, and violated %d invariants"
                        .formatted(next.get() - first, MINUTES, violations.size()));
        assertThat(violations.keySet()).isEmpty();
    }
}
