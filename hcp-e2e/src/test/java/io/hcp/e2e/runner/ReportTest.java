package io.hcp.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.e2e.runner.Result.Outcome;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportTest {
    private static final Measurement CURRENT = measurement(Suite.SMOKE, "smoke", Outcome.PASSED, "now");
    private static final Measurement STALE = measurement(Suite.COST, "pods-idle", Outcome.PASSED, "earlier");
    private static final Measurement FAILING = measurement(Suite.COST, "pods-start", Outcome.FAILED, "now");
    private static final Measurement NOT_RUN = new Measurement(Suite.NIGHTLY, "soak", "Waits", "now", Optional.empty());
    private static final List<Measurement> ALL = List.of(CURRENT, STALE, FAILING, NOT_RUN);

    private static Measurement measurement(Suite suite, String name, Outcome outcome, String inputs) {
        Result result = new Result(
                outcome, "0123abcd", inputs, "2026-12-26", "2 cores", 1000, List.of(name + " a|b"), List.of());
        return new Measurement(suite, name, "Measures", "now", Optional.of(result));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            PASSED;      now;     current
            PASSED;      earlier; stale
            MISSED_GOAL; now;     current, **goal missed**
            MISSED_GOAL; earlier; stale, **goal missed**
            FAILED;      now;     **failing**
            FAILED;      earlier; **failing**
            """)
    void status_ofAResult_dependsOnOutcomeAndInputs(Outcome outcome, String inputs, String expected) {
        assertThat(measurement(Suite.COST, "fleet", outcome, inputs).statusText())
                .isEqualTo(expected);
    }

    @Test
    void page_withResults_namesMethodStatusAndCommit() {
        assertThat(new Report(ALL).page())
                .contains("| `smoke` | Measures. | smoke a\\|b | current | `0123abcd`, 2026-12-26, 2 cores, 17 min |")
                .contains("| `soak` | Waits. |  | not run |  |")
                .contains("| `cost` | 0 | 1 | 1 | 0 | 34 min, **goal missed** |")
                .contains("| `nightly` | 0 | 0 | 0 | 1 | not measured |");
    }

    @Test
    void headlines_ofAFailedRun_haveNoFigure() {
        assertThat(new Report(ALL).headlines())
                .contains("pods-idle a", "**failing**")
                .doesNotContain("pods-start a");
    }

    @Test
    void select_byNameSuiteOrStaleness_returnsTheseScenarios() {
        assertThat(Selection.select(ALL, List.of("soak", "cost"))).containsExactly(STALE, FAILING, NOT_RUN);
        assertThat(Selection.select(ALL, List.of("all"))).containsExactly(CURRENT, STALE, FAILING);
        assertThat(Selection.select(ALL, List.of("--stale"))).containsExactly(STALE, FAILING);
        assertThat(Selection.select(ALL, List.of("nightly", "--stale"))).containsExactly(NOT_RUN);
    }

    @Test
    void select_unknownName_isRefused() {
        assertThatThrownBy(() -> Selection.select(ALL, List.of("smoke", "smok")))
                .hasMessageContaining("\"smok\"");
    }
}
