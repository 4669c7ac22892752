package io.hcp.e2e.runner;

import java.util.ArrayList;
import java.util.List;

/** Selects scenarios by the arguments of {@code examples/run e2e}. */
final class Selection {
    private static final String ALL = "all";
    private static final String STALE = "--stale";

    private Selection() {}

    /**
     * Returns the selected scenarios in the order of {@code all}.
     *
     * @throws IllegalArgumentException if an argument is no suite, scenario or option
     */
    static List<Measurement> select(List<Measurement> all, List<String> arguments) {
        List<String> names = new ArrayList<>(arguments);
        boolean onlyStale = names.removeIf(STALE::equals);
        names.removeAll(List.of("--record", "--if-possible")); // former options, now without effect
        if (names.isEmpty()) {
            names.add(ALL);
        }
        for (String name : names) {
            if (all.stream().noneMatch(scenario -> matches(scenario, name))) {
                throw new IllegalArgumentException(
                        "There is no suite or scenario \"" + name + "\". \"examples/run e2e\" lists them.");
            }
        }
        return all.stream()
                .filter(scenario -> names.stream().anyMatch(name -> matches(scenario, name)))
                .filter(scenario -> !onlyStale || scenario.status() != Measurement.Status.CURRENT)
                .toList();
    }

    private static boolean matches(Measurement scenario, String name) {
        return name.equals(scenario.name())
                || name.equals(scenario.suite().id())
                || (name.equals(ALL) && scenario.suite() != Suite.NIGHTLY);
    }
}
