package io.hcp.core.internal.cluster.members;

import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.gateway.Lease;
import java.time.Duration;
import java.util.List;

/**
 * Recovers etcd from a single member after a majority has lost its data. Skips the phases that an earlier attempt
 * completed, because members that have joined since may have newer data.
 */
public record QuorumRecovery(TenantWorkloads workloads, EtcdRoll roll, MemberWait waits) {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** Makes the member that uses the PersistentVolumeClaim {@code claim} the only member of the etcd cluster. */
    public String isolate(MemberContext context, String claim) {
        Lease lease = context.lease();
        int desired = context.members();
        String survivor = workloads.names().memberOf(claim);
        EtcdObjects etcd = context.etcd(VolumeClaims.ordinal(claim) + 1);
        boolean othersAreEmpty =
                VolumeClaims.of(workloads.claims(), context.recordedVolumes()).lackQuorum(desired);
        if (!waits.becomesReady(survivor)
                && (othersAreEmpty || (desired > 1 && workloads.readyMembers().isEmpty()))) {
            context.apply(etcd.surviving());
            if (othersAreEmpty) {
                removeOthers(lease, claim, survivor);
            }
            restart(lease, survivor);
        }
        if (workloads
                .pod(survivor)
                .filter(pod -> pod.mentions(EtcdObjects.FORCED))
                .isPresent()) {
            if (!othersAreEmpty) {
                abandonOthers(context, claim, survivor);
            }
            context.apply(etcd.joining(List.of(survivor)));
            restart(lease, survivor);
        }
        return "with the data of " + survivor;
    }
    /**
     * Removes the other etcd members, but only after the surviving member is ready. This order is used when it is
     * unknown which volumes are empty: the survivor must prove that it has data before other volumes are deleted.
     */
    private void abandonOthers(MemberContext context, String claim, String survivor) {
        waits.requireSurvivor(survivor);
        context.replaceVolumes(workloads.claims().stream()
                .filter(found -> found.name().equals(claim))
                .toList());
        removeOthers(context.lease(), claim, survivor);
    }
    /**
     * Deletes the PersistentVolumeClaims and pods of all members except the survivor. These members must rejoin without
     * their old data.
     */
    private void removeOthers(Lease lease, String claim, String survivor) {
        workloads.claims().stream()
                .filter(other -> !other.name().equals(claim))
                .forEach(other -> workloads.objects().delete(lease, other));
        workloads.members().stream()
                .filter(pod -> !pod.name().equals(survivor))
                .forEach(pod -> workloads.objects().delete(lease, pod.object()));
    }

    private void restart(Lease lease, String member) {
        workloads.pod(member).ifPresent(pod -> {
            roll.deletePod(lease, pod);
            workloads.objects().awaitEnd(pod.object(), LIMIT);
        });
        waits.requireSurvivor(member);
    }
}
