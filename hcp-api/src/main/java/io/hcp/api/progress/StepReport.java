package io.hcp.api.progress;

import io.hcp.api.error.Redaction;
import java.time.Duration;

/**
 * The stored report of one step of an operation.
 *
 * @param attempts how many times the step was started
 * @param took the total duration, including all attempts and the pauses between them; zero until the step has ended
 * @param evidence the result of a completed step or the error of a failed step, without secrets; empty until the step
 *     has ended
 */
public record StepReport(String id, StepState state, int attempts, Duration took, String evidence) {
    /** Redacts credentials; see {@link Redaction}. */
    public StepReport {
        evidence = Redaction.ofMessage(evidence);
    }
}
