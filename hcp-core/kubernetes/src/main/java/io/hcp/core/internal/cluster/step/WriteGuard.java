package io.hcp.core.internal.cluster.step;

import io.hcp.core.internal.cluster.form.ClusterObject;

/** Checks each object that a step applies, regardless of how the step came to be planned. */
public interface WriteGuard {
    /** Throws if the object must not be written. After an error of kind {@code CONFLICT}, the engine plans again. */
    void beforeWrite(StepContext context, ClusterObject object);
}
