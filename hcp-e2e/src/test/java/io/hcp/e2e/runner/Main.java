package io.hcp.e2e.runner;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The program behind {@code examples/run e2e}. */
final class Main {
    private static final String USAGE = """

            examples/run e2e NAME...            runs suites or scenarios
            examples/run e2e all                runs all suites except nightly
            examples/run e2e [NAME...] --stale  runs only scenarios without a current result
            examples/run e2e --report           regenerates docs/measurements.md and the figures in README.md""";

    private Main() {}

    public static void main(String[] arguments) {
        List<Measurement> all = Measurement.all();
        if (arguments.length == 0) {
            all.forEach(one -> System.out.printf(
                    "%-12s %-24s %s%n",
                    one.suite().id(), one.name(), one.statusText().replace("*", "")));
            System.out.println(USAGE);
        } else if (List.of(arguments).equals(List.of("--report"))) {
            new Report(all).write();
        } else {
            System.exit(run(select(all, List.of(arguments))));
        }
    }

    private static List<Measurement> select(List<Measurement> all, List<String> arguments) {
        try {
            return Selection.select(all, arguments);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n" + USAGE);
            System.exit(2);
            throw e;
        }
    }

    private static int run(List<Measurement> selected) {
        Map<String, ScenarioClass> classes =
                ScenarioClass.all().stream().collect(Collectors.toMap(ScenarioClass::name, scenario -> scenario));
        ScenarioRunner runner = new ScenarioRunner();
        int failed = 0;
        for (int i = 0; i < selected.size(); i++) {
            Measurement scenario = selected.get(i);
            Optional<ScenarioClass> next =
                    selected.stream().skip(i + 1L).findFirst().map(one -> classes.get(one.name()));
            if (!runner.run(Objects.requireNonNull(classes.get(scenario.name())), scenario.inputs(), next)) {
                failed++;
            }
            new Report(Measurement.all()).write();
        }
        System.out.printf("e2e: %d passed, %d failed%n", selected.size() - failed, failed);
        return failed == 0 ? 0 : 1;
    }
}
