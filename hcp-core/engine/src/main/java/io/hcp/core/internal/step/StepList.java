package io.hcp.core.internal.step;

import io.hcp.api.plan.PlanStep;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The steps of a plan, with their order and their reasons. Add each step after those that it depends on. Not thread-safe. */
public class StepList<S extends Step> {
    /** Safety factor for a measured duration, since the step may take longer the next time. */
    private static final BigDecimal MARGIN = new BigDecimal("1.5");

    private final Map<String, Duration> took;
    private final List<S> steps = new ArrayList<>();
    private final List<PlanStep> planSteps = new ArrayList<>();
    private final Map<String, Set<String>> ancestors = new LinkedHashMap<>();

    /**
     * Creates an empty list.
     *
     * @param took how long each step took when it last ran, by id
     */
    public StepList(Map<String, Duration> took) {
        this.took = took;
    }

    /** Adds a step that waits for all earlier ones. */
    public void add(S step, String reason) {
        add(step, reason, ids());
    }

    /** Adds a step that waits for all earlier steps. Does nothing if {@code reason} is empty. */
    public void add(S step, Optional<String> reason) {
        add(step, reason, ids());
    }

    /** Adds a step that waits for the steps with the given ids. Does nothing if {@code reason} is empty. */
    public void add(S step, Optional<String> reason, Set<String> after) {
        reason.ifPresent(given -> add(step, given, after));
    }

    /** Adds a step that waits for the steps with the given ids. */
    public void add(S step, String reason, Set<String> after) {
        Set<String> implied = new HashSet<>();
        after.forEach(before -> implied.addAll(ancestors.getOrDefault(before, Set.of())));
        Set<String> direct = new LinkedHashSet<>(after);
        direct.removeAll(implied);
        implied.addAll(after);
        ancestors.put(step.id(), implied);
        steps.add(step);
        planSteps.add(new PlanStep(step.id(), reason, direct, step.component(), expected(step), step.irreversible()));
    }

    public boolean has(String id) {
        return ancestors.containsKey(id);
    }

    public boolean isEmpty() {
        return steps.isEmpty();
    }

    public Set<String> ids() {
        return new LinkedHashSet<>(ancestors.keySet());
    }

    public List<S> steps() {
        return List.copyOf(steps);
    }

    /** Returns the descriptions of the steps that users will see in the plan. */
    public List<PlanStep> planSteps() {
        return List.copyOf(planSteps);
    }

    /** Predicts the duration of a step, from its last run if there was one. */
    public Duration expected(S step) {
        return Optional.ofNullable(took.get(step.id()))
                .filter(measured -> step.isPredictable())
                .map(StepList::withMargin)
                .orElseGet(step::typicalDuration);
    }

    private static Duration withMargin(Duration measured) {
        BigDecimal nanos = BigDecimal.valueOf(measured.toSeconds())
                .movePointRight(9)
                .add(BigDecimal.valueOf(measured.toNanosPart()))
                .multiply(MARGIN);
        return Duration.ofMillis(
                nanos.movePointLeft(6).setScale(0, RoundingMode.CEILING).longValueExact());
    }
}
