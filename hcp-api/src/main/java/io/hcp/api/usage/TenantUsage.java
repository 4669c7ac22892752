package io.hcp.api.usage;

import io.hcp.api.model.Component;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The resource usage and API traffic of one tenant's control plane.
 *
 * @param tenant the tenant's name
 * @param at the end of the measurement window
 * @param window the approximate period over which rates and CPU usage were measured; each rate uses the exact time
 *     between its own two readings
 * @param programs one entry per replica of each component that existed at the end of the window
 * @param api the API server traffic; empty if no API server could be read at both ends of the window
 * @param tunnel the state of the Konnectivity tunnel; empty if Konnectivity is disabled or none of its servers responds
 * @param missing the values that could not be measured, with the reasons
 */
public record TenantUsage(
        String tenant,
        Instant at,
        Duration window,
        List<ProgramUsage> programs,
        Optional<ApiUsage> api,
        Optional<TunnelUsage> tunnel,
        List<String> missing) {
    public TenantUsage {
        programs = List.copyOf(programs);
        missing = List.copyOf(missing);
    }

    /** Returns the CPU usage in cores, summed over all replicas that could be measured. */
    public double cpu() {
        return cpu(program -> true);
    }

    /** Returns one component's CPU usage in cores, summed over the replicas that could be measured. */
    public double cpu(Component component) {
        return cpu(program -> program.component() == component);
    }

    private double cpu(Predicate<ProgramUsage> which) {
        return programs.stream()
                .filter(which)
                .mapToDouble(program -> program.cpu().orElse(0))
                .sum();
    }

    /** Returns the memory usage, summed over all replicas that could be measured. */
    public long memoryBytes() {
        return memoryBytes(program -> true);
    }

    /** Returns one component's memory usage, summed over the replicas that could be measured. */
    public long memoryBytes(Component component) {
        return memoryBytes(program -> program.component() == component);
    }

    private long memoryBytes(Predicate<ProgramUsage> which) {
        return programs.stream()
                .filter(which)
                .mapToLong(program -> program.memoryBytes().orElse(0))
                .sum();
    }

    /** Returns the sum of all replicas' CPU requests in cores; 0 if there are none. */
    public double requestedCpu() {
        return programs.stream()
                .mapToDouble(program -> program.requestedCpu().orElse(0))
                .sum();
    }

    /** Returns the sum of all replicas' memory requests; 0 if there are none. */
    public long requestedMemoryBytes() {
        return programs.stream()
                .mapToLong(program -> program.requestedMemoryBytes().orElse(0))
                .sum();
    }

    /** Returns the performance profile and requests that fit this usage; empty if no API server could be read. */
    public Optional<SizingAdvice> advice() {
        return api.map(traffic -> SizingAdvice.of(this, traffic));
    }
}
