package io.hcp.api.monitoring;

import io.hcp.api.TenantSummary;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of one tenant. Immutable.
 *
 * @param summary the stored status
 * @param replicas the replicas of the control plane. These counts can be newer than those in the summary
 * @param etcdMembers empty if the tenant has no etcd pods of its own
 * @param lastSnapshot when the latest {@code TenantSnapshot} that still exists was taken
 * @param snapshotOverdue whether a {@code TenantSnapshotSchedule} has had no snapshot of the tenant for one and a half
 *     intervals; empty if no schedule covers the tenant
 */
public record TenantState(
        TenantSummary summary,
        PodCount replicas,
        Optional<PodCount> etcdMembers,
        Optional<Instant> lastSnapshot,
        Optional<Boolean> snapshotOverdue) {

    /** Returns the state of a tenant of which only the summary is known. */
    public static TenantState of(TenantSummary summary) {
        return new TenantState(
                summary,
                new PodCount(summary.replicas(), summary.readyReplicas()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns whether the status says that the tenant serves, and a replica is ready. */
    public boolean ready() {
        return summary.ready() && replicas.ready() > 0;
    }

    /** The desired and the ready pods of a workload. */
    public record PodCount(int desired, int ready) {}
}
