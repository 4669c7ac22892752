package io.hcp.core.internal.cluster;

import io.hcp.core.internal.cluster.plan.ClusterTask;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.Optional;

/** The steps of a deletion. */
record DeletionSteps(StepContext step) {

    /** Marks the tenant's own object as deleted. */
    String mark() {
        step.cache().resource().delete(step.lease());
        return "its finalizer keeps it until all else is gone";
    }

    /** Takes the last snapshot, if the deletion policy asks for one. */
    String leaveSnapshot() {
        if (step.isPlanned(ClusterTask.WIPE)) {
            readmit(part());
        }
        return removal().leaveSnapshot(step.approved().record(), this::requirePolicy);
    }

    /** PostgreSQL is read as the tenant, which an earlier deletion with another policy may have locked out. */
    private static void readmit(StorePart part) {
        StoreState state = part.look();
        if (state.filled() && !state.admitted()) {
            String unused = part.admit();
        }
    }

    /** While the API servers exist, they prove to which tenant its part of a datastore belongs. */
    String stopControlPlane() {
        if (step.isPlanned(ClusterTask.EXCLUDE) || step.isPlanned(ClusterTask.WIPE)) {
            step.cache().stores().tenants().claim(step.approved().wanted());
        }
        boolean alone = !stopsAllAtOnce();
        return removal().stopControlPlane(alone, alone || !step.isPlanned(ClusterTask.STOP_DATASTORE));
    }

    String stopDatastore() {
        requirePolicy();
        return removal()
                .stopDatastore(
                        step.isPlanned(ClusterTask.RETAIN),
                        !stopsAllAtOnce() || !step.isPlanned(ClusterTask.STOP_CONTROL_PLANE));
    }

    /** Whether the datastore is not needed once the control plane is told to end. */
    private boolean stopsAllAtOnce() {
        return step.isPlanned(ClusterTask.REMOVE) && !step.isPlanned(ClusterTask.SNAPSHOT);
    }

    /** Locks the tenant out of the datastore that it shares. */
    String exclude() {
        return part().exclude();
    }

    /** Deletes what the tenant has stored in a shared datastore. */
    String wipe() {
        requirePolicy();
        return part().wipe();
    }

    private StorePart part() {
        return StorePart.of(
                        step.cache().stores().holding(step.lease()),
                        step.approved().wanted())
                .orElseThrow();
    }

    String remove() {
        return removal().remove(own -> {
            requirePolicy(own);
            step.cache().stores().tenants().leave(step.lease(), step.approved().wanted());
        });
    }

    String retain() {
        TenantRecord from = step.planned().from().orElseThrow();
        step.cache().stores().tenants().leaveData(step.lease(), step.approved().wanted());
        if (!step.isPlanned(ClusterTask.STOP_DATASTORE) && !step.isPlanned(ClusterTask.EXCLUDE)) {
            new RetainedClaims(step.cache(), step.cluster(), step.lease()).afterMembersStopped();
        }
        return removal().retain(from);
    }

    /** The description can be edited until the tenant's object is gone: its policy may say by now that the data stays. */
    private void requirePolicy() {
        requirePolicy(step.cache().resource().read());
    }

    private void requirePolicy(Optional<OwnObject> read) {
        read.map(own -> own.recordToDelete(own.isWhole() ? Optional.empty() : step.clusterAuthority())
                        .spec()
                        .lifecycle())
                .filter(now -> !now.equals(step.approved().wanted().lifecycle()))
                .ifPresent(now -> {
                    throw step.approved().changed();
                });
    }

    private Removal removal() {
        return new Removal(step.cache(), step.cluster(), step.time(), step.lease());
    }
}
