package io.hcp.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SuiteTest {
    /** The smoke test runs for each change, and the recorded Kamaji tenant is not part of this repository. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"SMOKE", "KAMAJI"})
    void suite_isInTheNightlyWorkflow(Suite suite) {
        String workflow = Checkout.read(Checkout.TOP.resolve(".github/workflows/ci.yml"));

        assertThat(workflow.lines().map(String::strip)).contains("- " + suite.id());
    }
}
