package io.hcp.core.internal.cluster.state;

import java.util.Optional;

/** Shows users why a step waits. */
public interface WaitReporter {
    /** Reports the cause of the current wait, or that the wait is over. */
    void waitingFor(Optional<Finding> finding);
}
