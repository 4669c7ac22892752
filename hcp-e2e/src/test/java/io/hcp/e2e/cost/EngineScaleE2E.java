package io.hcp.e2e.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.runner.JitPriority;
import io.hcp.testbed.bench.EngineBench;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

@EndToEnd(
        name = "engine-scale",
        jit = JitPriority.NORMAL,
        method = "Creates 2,000 tenants on the in-memory machine, and compares the last 500 with the first")
class EngineScaleE2E {
    @Test
    void tenants_twoThousand_costTheSameEach(TestReporter reporter) {
        EngineBench.Result result = EngineBench.measure(2000);
        System.out.println(result.describe());
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "the last 500 of 2,000 tenants took %.2f times as long to create as the first 500, and used %.2f times the heap; planning an unchanged tenant took %.3f ms (median; p99 of CPU time: %.3f ms)",
                        result.lastBesideFirst().ofMedians(),
                        result.heapGrowth(),
                        result.planMillis(),
                        result.planningMillis()));
        assertThat(result.lastBesideFirst().ofMedians()).isLessThanOrEqualTo(Bounds.of("engine-scale.max-time-ratio"));
        assertThat(result.heapGrowth()).isLessThanOrEqualTo(Bounds.of("engine-scale.max-heap-ratio"));
        assertThat(result.planMillis()).isLessThan(Bounds.of("engine-scale.max-plan-millis"));
    }
}
