package io.hcp.api.plan;

import io.hcp.api.error.Redaction;
import io.hcp.api.model.Component;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * One step of a plan. Steps are idempotent: running a step a second time changes nothing.
 *
 * @param id an ID that is unique within the plan, for example {@code start kube-apiserver}
 * @param reason why the step is needed
 * @param after the IDs of the steps that this step directly depends on; transitive dependencies are not listed
 * @param component the component that the step starts or stops, if any
 * @param expected the estimated duration, based on this tenant's previous run of the step or else on a built-in
 *     estimate
 * @param irreversible why the step cannot be undone; empty if it can
 */
public record PlanStep(
        String id,
        String reason,
        Set<String> after,
        Optional<Component> component,
        Duration expected,
        Optional<String> irreversible) {
    /** Redacts credentials, because a reason can name keys from the spec; see {@link Redaction}. */
    public PlanStep {
        reason = Redaction.ofMessage(reason);
        after = Set.copyOf(after);
    }
}
