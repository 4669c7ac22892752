package io.hcp.core.internal.usage;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalDouble;

/**
 * The CPU and memory usage of a process, container or node at one time.
 *
 * @param at the time of the measurement, as reported by its source
 * @param cpu the cumulative CPU time
 * @param cores the average over the source's own window, if the source has no cumulative CPU time
 */
public record Load(Instant at, Duration cpu, long memoryBytes, OptionalDouble cores) {
    public Load(Instant at, Duration cpu, long memoryBytes) {
        this(at, cpu, memoryBytes, OptionalDouble.empty());
    }

    /** Returns a measurement of the resource metrics API. */
    public static Load ofAverage(Instant at, double cores, long memoryBytes) {
        return new Load(at, Duration.ZERO, memoryBytes, OptionalDouble.of(cores));
    }

    /**
     * Returns the average number of cores used since an earlier measurement, or empty if no time has passed. If the CPU
     * time has decreased, the process has restarted, and its CPU time is counted from zero.
     */
    OptionalDouble coresSince(Load before) {
        if (cores.isPresent()) {
            return cores;
        }
        double seconds = Seconds.between(before.at, at);
        if (!(seconds > 0) || before.cores.isPresent()) {
            return OptionalDouble.empty();
        }
        Duration used = cpu.compareTo(before.cpu) < 0 ? cpu : cpu.minus(before.cpu);
        return OptionalDouble.of(Seconds.of(used) / seconds);
    }
}
