package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.datastore.StoreServer;
import java.util.Optional;

/**
 * Chooses the next change of a DataStore's etcd. Sends no request.
 *
 * @param members the members' StatefulSet, if it exists
 * @param desired the number of members in the spec
 */
record StoreEtcdPlanner(TenantNames names, Optional<ObservedMembers> members, VolumeClaims volumes, int desired) {
    enum Change {
        RECOVER,
        START,
        REPLACE,
        ADD,
        /** Brings the members to the spec, one at a time. It may find nothing to do. */
        UPDATE
    }

    /** Returns the change. Throws if the data is lost, or if only the user can decide which copy to keep. */
    Change next() {
        if (ObservedMembers.isRecovery(volumes, members, desired)) {
            return Change.RECOVER;
        }
        if (members.filter(found -> found.set().hasQuorum() && found.set().replicas() > 0)
                .isEmpty()) {
            requireData();
        }
        if (members.isEmpty() || members.get().isScaledDown(volumes, desired)) {
            return Change.START;
        }
        if (!members.get().lost(volumes).isEmpty()) {
            return Change.REPLACE;
        }
        return members.get().areFewerThan(desired) ? Change.ADD : Change.UPDATE;
    }

    /**
     * Returns whether to start an empty etcd, which deletes the volumes. Throws if the user has to act first. A backup may
     * bring back an older phase, so the phase alone never costs the data of tenants.
     */
    boolean startsEmpty(EtcdState.Phase phase, boolean hasTenants) {
        boolean hasNoData = volumes.isEmpty()
                || volumes.areAllReplaced()
                || (volumes.recorded().isEmpty()
                        && members.filter(ObservedMembers::isSeeded).isPresent());
        return switch (phase) {
            case SERVING -> false;
            case CREATING -> !hasTenants;
            case LOST -> {
                if (hasTenants) {
                    throw allLost();
                }
                yield true;
            }
            case RESTORING ->
                throw new HcpException(
                        ErrorKind.BLOCKED,
                        "the restore of datastore \"%s\" has not finished".formatted(store()),
                        "restore a snapshot of the datastore again; or, only if the restore did finish and a backup has brought back this state: "
                                + annotate(EtcdState.Phase.SERVING));
            case DISCARDED -> {
                if (!hasNoData) {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "datastore \"%s\" is marked as discarded, but its volumes may have data".formatted(store()),
                            "to give up that data, delete its StatefulSet and PersistentVolumeClaims; to keep it: "
                                    + annotate(EtcdState.Phase.SERVING));
                }
                yield true;
            }
        };
    }

    private String store() {
        return names.dataStore().orElseThrow();
    }

    private String annotate(EtcdState.Phase phase) {
        return "kubectl annotate --overwrite secret %s %s=%s"
                .formatted(StoreServer.membersAuthority(store()), EtcdState.PHASE, phase);
    }

    private HcpException allLost() {
        String adopt = volumes.isEmpty()
                ? ""
                : "if a backup has restored the volumes with their data, run kubectl patch " + names.resource()
                        + " --subresource=status --type=merge -p '{\"status\":{\"volumes\":null}}'. Otherwise ";
        return new HcpException(
                ErrorKind.BLOCKED,
                "all volumes of datastore \"%s\" are lost or were replaced".formatted(store()),
                adopt + "restore a snapshot of the datastore; or start an empty etcd, and restore each tenant: "
                        + annotate(EtcdState.Phase.DISCARDED));
    }

    private void requireData() {
        if (volumes.isEmpty() || volumes.areAllReplaced()) {
            throw allLost();
        }
        if (volumes.lackQuorum()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "too few members of datastore \"%s\" have their volumes for a quorum".formatted(store()),
                    "restore a snapshot of the datastore; or continue with the data of one member, which may lack the last writes: kubectl annotate %s %s=%s"
                            .formatted(
                                    names.resource(),
                                    TenantResource.RECOVER_FROM,
                                    volumes.preexisting().get(0)));
        }
    }
}
