package io.hcp.core.internal.cluster.step;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.step.Step;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * A step of a plan on the Kubernetes backend. Steps are created by classes whose names end in {@code Steps}. The
 * {@code action} does the work, and returns a short description of the result.
 */
public record ClusterStep(
        String id,
        Duration typicalDuration,
        Optional<String> irreversible,
        Downtime downtime,
        Function<StepContext, String> action)
        implements Step {
    /** The API downtime that a step causes. */
    public enum Downtime {
        NONE,
        /** The step replaces a missing workload, so the API is down until the rollout ends. */
        UNTIL_ROLLOUT,
        /**
         * The step takes down the etcd members one at a time. This causes API downtime only if etcd has a single
         * member.
         */
        MEMBERS_IN_TURN,
        /** The API is down for the typical duration of the step. Such steps add up. */
        THROUGHOUT
    }
    /** Returns an ordinary step, which applies the spec that the plan was made for. */
    public static ClusterStep of(String id, Duration typicalDuration, Function<StepContext, String> action) {
        return changingSpec(id, typicalDuration, context -> {
            context.announceSpec();
            return action.apply(context);
        });
    }
    /**
     * Returns a step that may write another Kubernetes version to the spec. It must then call {@link
     * StepContext#announceSpec}.
     */
    public static ClusterStep changingSpec(String id, Duration typicalDuration, Function<StepContext, String> action) {
        return new ClusterStep(id, typicalDuration, Optional.empty(), Downtime.NONE, action);
    }

    public ClusterStep losing(String loss) {
        return losing(Optional.of(loss));
    }
    /** Returns a copy that is marked as irreversible. Plans show {@code loss} as the explanation. */
    public ClusterStep losing(Optional<String> loss) {
        return new ClusterStep(id, typicalDuration, loss, downtime, action);
    }

    /** Returns a copy with a longer id, for a step that occurs several times in one plan. */
    public ClusterStep qualified(String occasion) {
        return new ClusterStep(id + " (" + occasion + ")", typicalDuration, irreversible, downtime, action);
    }

    /** Returns a copy that runs with this Kubernetes version in place of the spec's. */
    ClusterStep at(KubernetesVersion version) {
        return new ClusterStep(
                id, typicalDuration, irreversible, downtime, context -> action.apply(context.at(version)));
    }

    /** Returns a copy that expects the tenant's data in this datastore. */
    ClusterStep in(String store) {
        return new ClusterStep(id, typicalDuration, irreversible, downtime, context -> action.apply(context.in(store)));
    }

    public ClusterStep with(Downtime expected) {
        return new ClusterStep(id, typicalDuration, irreversible, expected, action);
    }

    @CanIgnoreReturnValue
    public String run(StepContext context) {
        return action.apply(context);
    }
}
