package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.plan.Blockers;
import java.util.Optional;

/** The states of a DataStore's etcd in which only the user can decide which data to keep. */
record StoreEtcdBlockers(TenantNames names, ObservedStoreEtcd observed) {

    /** Returns the blocker of the recorded phase. A backup may bring back an older phase, so it alone never costs data. */
    Optional<Obstacle> ofPhase(boolean hasTenants) {
        return switch (observed.state().phase()) {
            case SERVING, CREATING -> Optional.empty();
            case LOST -> hasTenants ? Optional.of(allLost()) : Optional.empty();
            case RESTORING ->
                Optional.of(new Obstacle(
                        ErrorKind.BLOCKED,
                        "the restore of datastore \"%s\" has not finished".formatted(store()),
                        "restore a snapshot of the datastore again; or, only if the restore did finish and a backup has brought back this state: "
                                + annotate(EtcdState.Phase.SERVING)));
            case DISCARDED ->
                Blockers.when(
                        !observed.hasNoData(),
                        ErrorKind.BLOCKED,
                        "datastore \"%s\" is marked as discarded, but its volumes may have data".formatted(store()),
                        "to give up that data, or if the start of the empty etcd did not finish, delete its StatefulSet and"
                                + " PersistentVolumeClaims; to keep data that tenants have written: "
                                + annotate(EtcdState.Phase.SERVING));
        };
    }

    /** Returns a blocker if etcd has no quorum, and too few volumes to get it back. */
    Optional<Obstacle> ofVolumes() {
        VolumeClaims volumes = observed.volumes();
        if (observed.hasQuorum()) {
            return Optional.empty();
        }
        if (volumes.isEmpty() || volumes.areAllReplaced()) {
            return Optional.of(allLost());
        }
        if (!volumes.lackQuorum()) {
            return Optional.empty();
        }
        return Optional.of(new Obstacle(
                ErrorKind.BLOCKED,
                "too few members of datastore \"%s\" have their volumes for a quorum".formatted(store()),
                "restore a snapshot of the datastore; or continue with the data of one member, which may lack the last writes: kubectl annotate %s %s=%s"
                        .formatted(
                                names.resource(),
                                TenantResource.RECOVER_FROM,
                                volumes.preexisting().get(0))));
    }

    Obstacle allLost() {
        String adopt = observed.volumes().isEmpty()
                ? ""
                : "if a backup has restored the volumes with their data, run kubectl patch " + names.resource()
                        + " --subresource=status --type=merge -p '{\"status\":{\"volumes\":null}}'. Otherwise ";
        return new Obstacle(
                ErrorKind.BLOCKED,
                "all volumes of datastore \"%s\" are lost or were replaced".formatted(store()),
                adopt + "restore a snapshot of the datastore; or start an empty etcd, and restore each tenant: "
                        + annotate(EtcdState.Phase.DISCARDED));
    }

    Obstacle startedEmpty() {
        return new Obstacle(
                ErrorKind.BLOCKED,
                "the etcd of datastore \"%s\" has started on empty volumes, from a StatefulSet of a backup"
                        .formatted(store()),
                "restore a snapshot of the datastore; or start an empty etcd, and restore each tenant: "
                        + annotate(EtcdState.Phase.DISCARDED));
    }

    private String annotate(EtcdState.Phase phase) {
        return "kubectl annotate --overwrite secret %s %s=%s"
                .formatted(StoreServer.membersAuthority(store()), EtcdState.PHASE, phase);
    }

    private String store() {
        return names.dataStore().orElseThrow();
    }
}
