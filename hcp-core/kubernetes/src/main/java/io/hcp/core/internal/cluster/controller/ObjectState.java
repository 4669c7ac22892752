package io.hcp.core.internal.cluster.controller;

import io.hcp.api.Condition;
import io.hcp.core.internal.cluster.adoption.AdoptionStage;
import io.hcp.core.internal.cluster.failover.TenantPlacement;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.state.StatusView;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The fields of a tenant's custom resource that decide whether it needs a reconcile. */
record ObjectState(
        long generation,
        boolean urgent,
        boolean unreconciled,
        boolean deleting,
        boolean memberUnready,
        Optional<Long> readyReplicas,
        Optional<Instant> paused,
        Optional<String> recoverFrom,
        Optional<Boolean> upgrading,
        boolean moveFailed,
        Optional<AdoptionStage> adoption,
        TenantPlacement placement,
        Sleep sleep) {
    /** What decides when the tenant sleeps, apart from the time. */
    record Sleep(HibernationState state, Optional<Object> hibernated, Optional<Object> awakeHours) {
        static Sleep of(ClusterObject object) {
            Map<String, Object> lifecycle = object.object("spec", "lifecycle");
            return new Sleep(
                    HibernationState.of(object),
                    Optional.ofNullable(lifecycle.get("hibernated")),
                    Optional.ofNullable(lifecycle.get("awakeHours")));
        }

        boolean isAsleep() {
            return state.since().isPresent();
        }
    }

    static ObjectState of(ClusterObject object) {
        long generation = object.generation();
        boolean observed = object.observedGeneration() >= generation;
        StatusView status = new StatusView(object);
        String phase = status.phase();
        boolean calm = phase.equals("Ready") || phase.equals("Blocked") || phase.equals(StatusView.HIBERNATED);
        Optional<Boolean> upgrading = UpgradeState.of(object).map(UpgradeState::isInProgress);
        return new ObjectState(
                generation,
                !observed || !calm || object.isDeleting() || upgrading.orElse(false),
                observed && calm && status.isFalse(Condition.RECONCILED),
                object.isDeleting(),
                status.isFalse(Condition.DATASTORE_MEMBERS_READY),
                status.readyReplicas(),
                MaintenancePause.of(object),
                object.annotation(TenantResource.RECOVER_FROM),
                upgrading,
                object.annotation(DataLocation.FAILED_MOVE).isPresent(),
                AdoptionStage.of(object),
                TenantPlacement.of(object),
                Sleep.of(object));
    }

    /** Whether a user has edited the spec or the pause, has requested an upgrade, or has cleared a failed upgrade or move. */
    boolean hasNewRequest(ObjectState before) {
        return before.generation != generation
                || !before.paused.equals(paused)
                || (before.moveFailed && !moveFailed)
                || (!before.upgrading.equals(upgrading) && upgrading.orElse(true));
    }

    /** Whether the status has begun to report that this generation of the spec is refused, or must wait. */
    boolean isNewlyUnreconciled(ObjectState before) {
        return unreconciled && (!before.unreconciled || before.generation != generation);
    }

    boolean requestsRecovery(ObjectState before) {
        return recoverFrom.isPresent() && !recoverFrom.equals(before.recoverFrom);
    }

    /** Returns whether the adoption has entered a stage that has work to do. */
    boolean continuesAdoption(ObjectState before) {
        return !adoption.equals(before.adoption)
                && adoption.filter(stage -> stage != AdoptionStage.ADOPTED).isPresent();
    }
}
