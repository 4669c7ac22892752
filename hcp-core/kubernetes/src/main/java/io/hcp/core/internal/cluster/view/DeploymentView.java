package io.hcp.core.internal.cluster.view;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.Optional;

/** A typed view of a Deployment. */
public record DeploymentView(ClusterObject object) implements WorkloadView {
    /**
     * The {@code minReadySeconds} that keeps a rollout from advancing. Kubernetes requires it to be less than
     * {@code progressDeadlineSeconds}, so it is just below the smallest deadline in use.
     */
    public static final int HOLD_SECONDS = 599;

    public long availableReplicas() {
        return object.number("status", "availableReplicas");
    }

    public boolean isRolledOut() {
        return isObserved()
                && updatedReplicas() == replicas()
                && currentPods() == replicas()
                && availableReplicas() == replicas();
    }
    /**
     * Returns the message of the {@code ReplicaFailure} condition, which is set if the API server rejects the
     * Deployment's pods.
     */
    public Optional<String> replicaFailure() {
        return object.conditionMessage("ReplicaFailure", "True");
    }

    /** Returns a copy of the Deployment whose rollout does not advance past the next new replica. */
    public ClusterObject held() {
        return object.with(HOLD_SECONDS, "spec", "minReadySeconds");
    }

    public boolean isHeld() {
        return object.number("spec", "minReadySeconds") == HOLD_SECONDS;
    }
}
