package io.hcp.api.progress;

import io.hcp.api.error.Redaction;
import java.time.Duration;

/**
 * The progress of one step at one point in time.
 *
 * @param id the step's ID, for example {@code start kube-apiserver}
 * @param reason why the step is needed
 * @param attempts how many times the step was started
 * @param took the time elapsed so far, including all attempts and the pauses between them
 * @param detail the thing that a running step is waiting for, the error of a failed step, or the result of a completed
 *     step; may be empty, and contains no secrets
 */
public record StepProgress(String id, String reason, StepState state, int attempts, Duration took, String detail) {
    /** Redacts credentials; see {@link Redaction}. */
    public StepProgress {
        detail = Redaction.ofMessage(detail);
    }
}
