package io.hcp.core.internal.cluster.datastore;

import io.hcp.core.internal.cluster.rollout.OldReplicas;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.sharing.StorePart;
import java.time.Duration;

/** The steps that give a tenant access to a shared datastore. */
public record DataStoreSteps(ClusterDataStores stores, OldReplicas oldReplicas) {
    /**
     * Returns the step that grants the tenant access to its own key prefix or database, and to nothing else in the
     * datastore.
     */
    public ClusterStep admit() {
        return ClusterStep.of(
                StepTitles.ADMIT,
                Duration.ofMillis(300),
                context -> stores.holding(context.lease()).tenants().admit(context.lease(), context.spec()));
    }
    /**
     * Returns the step that revokes the tenant's previous datastore logins. The step first waits for the old replicas,
     * which still use these logins, to terminate. The wait is limited, because a pod on an unreachable node never
     * terminates.
     */
    public ClusterStep revokeLogins() {
        return ClusterStep.of(StepTitles.REVOKE_LOGINS, Duration.ofSeconds(15), context -> {
            oldReplicas.awaitShutdown();
            return StorePart.of(stores.holding(context.lease()), context.spec())
                    .orElseThrow()
                    .revokeFormerLogins();
        });
    }
}
