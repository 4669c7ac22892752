package io.hcp.testbed.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the integration tests that are too slow for each build. */
@Proof(
        name = "slow-tests",
        shows = "the integration tests with tag \"slow\", which \"verify\" leaves out, pass",
        minutes = 14)
class SlowTestsProof {
    @Test
    void slowTests_pass(TestReporter reporter) {
        var summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectPackage("io.hcp.testbed"))
                                .filters(ClassNameFilter.includeClassNamePatterns(".*IT"))
                                .filters(TagFilter.includeTags("slow"))
                                .build(),
                        summary);

        summary.getSummary().printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
        assertThat(summary.getSummary().getFailures()).isEmpty();
        assertThat(summary.getSummary().getTestsSucceededCount()).isPositive();
        Figure.publish(reporter, summary.getSummary().getTestsSucceededCount() + " tests");
    }
}
