package io.hcp.core.internal.cluster.render;

import io.hcp.api.model.Component;
import io.hcp.api.model.Cpu;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.model.ResourceProfile;
import io.hcp.core.internal.blueprint.PodTopology;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Tunes the Go runtime through environment variables. By default it uses all cores of the node, and lets the heap
 * double between collections. Profile {@code Standard} keeps that. {@code Compact} is for hundreds of mostly idle control
 * planes on a node, where a process spends most of its time waking threads that look for work on other cores.
 * {@code Large} collects garbage less often.
 *
 * @see <a href="https://pkg.go.dev/runtime#hdr-Environment_Variables">Package runtime: environment variables</a>
 * @see <a href="https://go.dev/doc/gc-guide">A guide to the Go garbage collector</a>
 */
final class GoRuntime {
    /**
     * GOMEMLIMIT as a percentage of the container's memory limit. The rest is left for stacks, buffers and kernel
     * memory.
     */
    private static final int HEAP_PERCENT = 90;

    /**
     * The GOGC value of all components except etcd in profile {@code Compact}. Such frequent garbage collection costs a busy API server CPU time,
     * but saves more than a quarter of its memory. Memory is what limits the number of tenants on a node.
     */
    private static final int GROWTH_PERCENT = 20;

    /**
     * The GOGC value of etcd. It is higher than for the other components, because etcd's latency affects every request
     * and its heap is small.
     */
    private static final int ETCD_GROWTH_PERCENT = 50;

    /** The GOGC value of the API server and etcd in profile {@code Large}. GOMEMLIMIT still bounds their heaps. */
    private static final int LARGE_GROWTH_PERCENT = 400;

    /** The GOGC value in older versions of the pod templates. Those versions do not set GOGC for etcd. */
    private static final int OLDER_GROWTH_PERCENT = 30;

    /** The factor by which the CPU request is multiplied to get GOMAXPROCS if the container has no CPU limit. */
    private static final int BURST = 4;

    private static final int MILLIS_PER_CORE = 1_000;

    private GoRuntime() {}

    /** Returns the variables in the order in which pod templates list them. */
    static Map<String, String> environment(
            Component component, ResourceProfile resources, PerformanceProfile profile, int revision) {
        Map<String, String> environment = new LinkedHashMap<>();
        growthPercent(component, profile, revision).ifPresent(percent -> environment.put("GOGC", "" + percent));
        if (profile == PerformanceProfile.COMPACT || resources.limits().cpu().isPresent()) {
            environment.put("GOMAXPROCS", "" + threads(component, resources));
        }
        resources
                .limits()
                .memory()
                .ifPresent(limit -> environment.put("GOMEMLIMIT", "" + limit.bytes() / 100 * HEAP_PERCENT));
        return environment;
    }

    private static OptionalInt growthPercent(Component component, PerformanceProfile profile, int revision) {
        boolean etcd = component == Component.ETCD;
        return switch (profile) {
            case STANDARD -> OptionalInt.empty();
            case LARGE ->
                etcd || component == Component.KUBE_APISERVER
                        ? OptionalInt.of(LARGE_GROWTH_PERCENT)
                        : OptionalInt.empty();
            case COMPACT -> {
                if (PodTopology.isLighter(component, revision)) {
                    yield OptionalInt.of(etcd ? ETCD_GROWTH_PERCENT : GROWTH_PERCENT);
                }
                yield etcd ? OptionalInt.empty() : OptionalInt.of(OLDER_GROWTH_PERCENT);
            }
        };
    }

    /**
     * Returns GOMAXPROCS, which is the CPU limit in whole cores, or four times the CPU request if there is no limit. An
     * API server gets at least 2, so that it can respond during garbage collection.
     */
    private static long threads(Component component, ResourceProfile resources) {
        long least = component == Component.KUBE_APISERVER ? 2 : 1;
        Optional<Long> limit = resources.limits().cpu().map(Cpu::millis);
        Optional<Long> request = resources.requests().cpu().map(cpu -> BURST * cpu.millis());
        return Math.max(least, cores(limit.or(() -> request).orElse(0L)));
    }

    private static long cores(long millis) {
        return (millis + MILLIS_PER_CORE - 1) / MILLIS_PER_CORE;
    }
}
