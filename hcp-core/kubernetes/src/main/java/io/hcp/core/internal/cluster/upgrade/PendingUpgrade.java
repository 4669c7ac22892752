package io.hcp.core.internal.cluster.upgrade;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.record.UpgradeState;
import java.util.List;

/**
 * An upgrade that a plan starts or continues.
 *
 * @param versions the versions that this plan rolls out, which may be fewer than remain
 * @param start what the plan must do before the first rollout
 * @param findings the result of the preflight checks
 */
record PendingUpgrade(UpgradeState state, List<KubernetesVersion> versions, Start start, Findings findings) {
    enum Start {
        /** The custom resource has the state already. */
        RECORDED,
        /** The upgrade is open, but its path may have changed. */
        RESUME,
        RECORD,
        SNAPSHOT_AND_RECORD,
        /** Records the state before all other steps, because they depend on it. */
        RECORD_FIRST
    }

    record Findings(List<Obstacle> blockers, List<String> warnings) {
        static final Findings NONE = new Findings(List.of(), List.of());

        static Findings blocking(Obstacle blocker) {
            return new Findings(List.of(blocker), List.of());
        }
    }

    boolean isNew() {
        return start == Start.RECORD || start == Start.SNAPSHOT_AND_RECORD;
    }

    static PendingUpgrade recorded(UpgradeState state) {
        return new PendingUpgrade(state, state.remaining(), Start.RECORDED, Findings.NONE);
    }
}
