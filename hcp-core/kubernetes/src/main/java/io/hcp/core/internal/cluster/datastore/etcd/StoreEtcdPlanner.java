package io.hcp.core.internal.cluster.datastore.etcd;
import java.util.Optional;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.api.error.ErrorKind;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.members.ObservedMembers;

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
        if (members.filter(found -> found.set().hasQuorum() && found.set().replicas() > 0).isEmpty()) {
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

    private void requireData() {
        String store = names.dataStore().orElseThrow();
        if (volumes.isEmpty() || volumes.areAllReplaced()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "all volumes of datastore \"%s\" are lost".formatted(store),
                    "restore a snapshot of the datastore; or start an empty etcd, and restore each tenant: kubectl annotate --overwrite secret %s %s=%s"
                            .formatted(StoreServer.membersAuthority(store), EtcdState.PHASE, EtcdState.Phase.DISCARDED));
        }
        if (volumes.lackQuorum()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "too few members of datastore \"%s\" have their volumes for a quorum".formatted(store),
                    "restore a snapshot of the datastore; or continue with the data of one member, which may lack the last writes: kubectl annotate %s %s=%s"
                            .formatted(names.resource(), TenantResource.RECOVER_FROM, volumes.preexisting().get(0)));
        }
    }
}
