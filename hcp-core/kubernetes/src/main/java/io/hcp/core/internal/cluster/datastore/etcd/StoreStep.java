package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.core.internal.step.Step;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * A step in the plan of a DataStore's etcd.
 *
 * @param interruptsTenants whether etcd may fail requests until the step is done
 * @param action executes the step, and returns a description of the result
 */
record StoreStep(
        String id,
        Duration typicalDuration,
        Optional<String> irreversible,
        boolean interruptsTenants,
        Function<StoreEtcdSteps, String> action)
        implements Step {
    static StoreStep of(String id, Duration typicalDuration, Function<StoreEtcdSteps, String> action) {
        return new StoreStep(id, typicalDuration, Optional.empty(), false, action);
    }

    StoreStep losing(Optional<String> what) {
        return new StoreStep(id, typicalDuration, what, interruptsTenants, action);
    }

    StoreStep interrupting(boolean interrupts) {
        return new StoreStep(id, typicalDuration, irreversible, interrupts, action);
    }
}
