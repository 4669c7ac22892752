package io.hcp.api.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.HcpException;
import java.time.Duration;
import java.util.Optional;

/** A {@code TenantOperation} or {@code TenantSnapshot} that the operator executes. Thread-safe. */
public interface SubmittedOperation {
    /** Returns the name of the custom resource. */
    String name();

    Type type();

    /**
     * Reads the current status.
     *
     * @throws HcpException with kind {@code NOT_FOUND} if the custom resource was deleted
     */
    Status status();

    /**
     * Waits until the operation is done. A timeout ends only the wait.
     *
     * @return this operation
     * @throws HcpException with kind {@code BLOCKED} and the operator's message if it has failed, or {@code TIMEOUT}
     */
    @CanIgnoreReturnValue
    SubmittedOperation await(Duration limit);

    /** What was requested. */
    enum Type {
        SNAPSHOT,
        RESTORE,
        ROTATE,
        UPGRADE,
        /** An operation of a newer version of this library. */
        UNKNOWN
    }

    /** How far the operator is. */
    enum Phase {
        PENDING,
        RUNNING,
        DONE,
        FAILED
    }

    /**
     * The status of an operation at one point in time.
     *
     * @param message the last error, or what the operation waits for
     */
    record Status(Phase phase, Optional<String> message) {}
}
