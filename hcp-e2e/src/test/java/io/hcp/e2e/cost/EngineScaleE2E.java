package io.hcp.e2e.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.runner.JitPriority;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.bench.EngineBench;
import io.hcp.testbed.bench.Ratio;
import io.hcp.testbed.maintain.EarlierLibrary;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "engine-scale",
        jit = JitPriority.NORMAL,
        method = "Creates 2,000 tenants on the in-memory machine, and compares the last 500 with the first."
                + " Then plans each unchanged tenant with this version and with commit `a23dd7f9`,"
                + " in three alternating JVMs each")
class EngineScaleE2E {
    /** Recorded 0.578 ms, well within the goal. The releases are not known to plan that fast. */
    private static final String BASELINE = "a23dd7f9e5620cf62c2a4150fdcba8465cb7497a";

    private static final int TENANTS = 2000;
    private static final int RUNS = 3;
    private static final Duration LIMIT = Duration.ofMinutes(10);

    @Test
    void tenants_twoThousand_costTheSameEach(TestReporter reporter) {
        EngineBench.Result result = EngineBench.measure(TENANTS);
        System.out.println(result.describe());
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "the last 500 of 2,000 tenants took %.2f times as long to create as the first 500, and used %.2f times the heap; the p99 of a plan's CPU time was %.2f ms",
                        result.lastBesideFirst().ofMedians(),
                        result.heapGrowth(),
                        result.planningMillis()));
        assertThat(result.lastBesideFirst().ofMedians()).isLessThanOrEqualTo(Bounds.of("engine-scale.max-time-ratio"));
        assertThat(result.heapGrowth()).isLessThanOrEqualTo(Bounds.of("engine-scale.max-heap-ratio"));
    }

    @Test
    void plan_unchangedTenant_takesAboutAsLongAsInTheBaseline(TestReporter reporter, @TempDir Path directory) {
        String baseline = EarlierLibrary.with(PlanTimeProcess.class, EarlierLibrary.classPath(BASELINE), directory);
        List<Double> current = new ArrayList<>();
        List<Double> earlier = new ArrayList<>();
        for (int run = 0; run < RUNS; run++) {
            earlier.add(planMillis(baseline));
            current.add(planMillis(Jvm.classPath()));
        }
        double ratio = Ratio.median(current) / Ratio.median(earlier);
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "planning an unchanged tenant took %s, %.2f times as long as with the earlier commit, which took %s",
                        describe(current),
                        ratio,
                        describe(earlier)));
        Figure.goalAtMost(reporter, "engine-scale.goal-plan-millis", Ratio.median(current));
        assertThat(ratio).isLessThanOrEqualTo(Bounds.of("engine-scale.max-plan-ratio"));
    }

    private static double planMillis(String classPath) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = List.of(
                java,
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-cp",
                classPath,
                PlanTimeProcess.class.getName(),
                Integer.toString(TENANTS));
        String output = CommandLine.run(LIMIT, Map.of(), command).orThrow().strip();
        return Double.parseDouble(output.substring(output.lastIndexOf('\n') + 1));
    }

    private static String describe(List<Double> millis) {
        return String.format(
                Locale.ROOT,
                "%.2f ms (%.2f to %.2f ms)",
                Ratio.median(millis),
                Collections.min(millis),
                Collections.max(millis));
    }
}
