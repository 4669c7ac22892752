package io.hcp.api.usage;

import io.hcp.api.model.Component;
import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.PerformanceProfile;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The performance profile and the resource requests that fit a tenant's measured usage. The advice is only as
 * representative as the measurement window.
 *
 * @param reason the measurement from which the profile follows, for example {@code each API server holds 2400 watches}
 * @param requests for each measured component, twice the CPU and 1.5 times the memory of its busiest replica
 */
public record SizingAdvice(PerformanceProfile profile, String reason, Map<Component, ComputeResources> requests) {

    private static final double LARGE_CORES = 0.5;
    private static final double LARGE_REQUESTS = 100;

    /** A node causes about 20 watches, so this is reached by 100 nodes for each API server. */
    private static final double LARGE_WATCHES = 2_000;

    private static final double CPU_HEADROOM = 2;
    private static final double MEMORY_HEADROOM = 1.5;
    private static final int MILLICORE_STEP = 10;
    private static final int MEBIBYTE_STEP = 32;

    /** Copies the requests into a map that is sorted by component. */
    public SizingAdvice {
        requests = Collections.unmodifiableMap(new TreeMap<>(requests));
    }

    static SizingAdvice of(TenantUsage usage, ApiUsage api) {
        long servers = Math.max(1, replicas(usage, Component.KUBE_APISERVER).count());
        double cores = usage.cpu(Component.KUBE_APISERVER) / servers;
        double rate = api.clientRequestsPerSecond() / servers;
        long watches = api.watches() / servers;
        Map<Component, ComputeResources> requests = requests(usage);
        if (watches >= LARGE_WATCHES) {
            return new SizingAdvice(
                    PerformanceProfile.LARGE, "each API server holds " + watches + " watches", requests);
        }
        String reason = String.format(
                Locale.ROOT, "each API server answers %.1f client requests a second with %.2f cores", rate, cores);
        if (cores >= LARGE_CORES || rate >= LARGE_REQUESTS) {
            return new SizingAdvice(PerformanceProfile.LARGE, reason, requests);
        }
        boolean idle = api.clientRequestsPerSecond() < TenantShare.IDLE_REQUESTS;
        return new SizingAdvice(idle ? PerformanceProfile.COMPACT : PerformanceProfile.STANDARD, reason, requests);
    }

    private static Stream<ProgramUsage> replicas(TenantUsage usage, Component component) {
        return usage.programs().stream().filter(program -> program.component() == component);
    }

    private static Map<Component, ComputeResources> requests(TenantUsage usage) {
        Map<Component, ComputeResources> requests = new EnumMap<>(Component.class);
        for (Component component : Component.values()) {
            OptionalDouble cores = replicas(usage, component)
                    .flatMapToDouble(one -> one.cpu().stream())
                    .max();
            OptionalLong bytes = replicas(usage, component)
                    .flatMapToLong(one -> one.memoryBytes().stream())
                    .max();
            if (cores.isPresent() && bytes.isPresent()) {
                requests.put(
                        component,
                        ComputeResources.builder()
                                .cpu(roundUp(CPU_HEADROOM * cores.getAsDouble() * 1_000, MILLICORE_STEP) + "m")
                                .memory(roundUp(MEMORY_HEADROOM * bytes.getAsLong() / (1 << 20), MEBIBYTE_STEP) + "Mi")
                                .build());
            }
        }
        return requests;
    }

    private static long roundUp(double amount, int step) {
        return Math.max(1, (Math.round(amount) + step - 1) / step) * step;
    }
}
