package io.hcp.e2e.runner;

import java.util.List;
import java.util.Optional;

/**
 * A scenario with its last result.
 *
 * @param inputs the digest of the scenario's inputs as they are now
 */
record Measurement(Suite suite, String name, String method, String inputs, Optional<Result> result) {
    enum Status {
        CURRENT,
        STALE,
        FAILING,
        NOT_RUN
    }

    static List<Measurement> all() {
        Inputs inputs = new Inputs(Checkout.TOP);
        return ScenarioClass.all().stream()
                .map(scenario -> of(scenario, inputs))
                .toList();
    }

    static Measurement of(ScenarioClass scenario, Inputs inputs) {
        return new Measurement(
                scenario.suite(),
                scenario.name(),
                scenario.method(),
                inputs.digest(scenario),
                Result.load(scenario.name()));
    }

    /** A failure remains a failure until a run passes, whatever has changed since. */
    Status status() {
        if (result.isEmpty()) {
            return Status.NOT_RUN;
        }
        if (result.get().outcome() == Result.Outcome.FAILED) {
            return Status.FAILING;
        }
        return result.get().inputs().equals(inputs) ? Status.CURRENT : Status.STALE;
    }

    String statusText() {
        String text = switch (status()) {
            case CURRENT -> "current";
            case STALE -> "stale";
            case FAILING -> "**failing**";
            case NOT_RUN -> "not run";
        };
        boolean missed = result.filter(last -> last.outcome() == Result.Outcome.MISSED_GOAL)
                .isPresent();
        return missed ? text + ", **goal missed**" : text;
    }
}
