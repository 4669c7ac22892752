package io.hcp.core.internal.cluster;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.util.List;
import java.util.Optional;

/** Condition {@code DatastoreMembersReady}: a tenant serves without a minority of its etcd, so that nothing else reports such a member. */
record MemberReadiness(TenantCache cache, UnderCluster cluster, Time time) {
    private static final Condition ALL_READY = new Condition(
            Condition.DATASTORE_MEMBERS_READY, Status.TRUE, "AllMembersReady", "all members of etcd are ready");

    /** Whether the status says that a member is not ready. */
    static boolean isReported(ClusterObject own) {
        return StatusConditions.told(own, Condition.DATASTORE_MEMBERS_READY)
                .filter(condition -> condition.status() == Status.FALSE)
                .isPresent();
    }

    /** Returns the condition for these pods of a tenant; empty if all members are ready. */
    private static Optional<Condition> problem(ClusterObject etcd, List<ClusterObject> pods) {
        List<ClusterObject> members = pods.stream().filter(Members::isMember).toList();
        return Members.missed(members, etcd).map(name -> {
            Finding finding = Diagnosis.of(members, Optional.of(etcd), List.of(), Optional.of(etcd))
                    .orElseGet(() -> new Finding(
                            "PodMissing", "pod " + name + " is ending or gone", "look at the events of " + etcd.id()));
            return new Condition(
                    Condition.DATASTORE_MEMBERS_READY,
                    Status.FALSE,
                    finding.reason(),
                    StatusText.cut("not all members of etcd are ready: " + finding.message()));
        });
    }

    /** Updates the condition before an operation. Makes no request for a tenant whose members were and are ready. */
    void update(Lease lease) {
        boolean served =
                cache.resource().known().filter(OwnObject::isBootstrapped).isPresent();
        etcd().filter(set -> served
                        && (isReported() || (set.number("spec", "replicas") > 1 && !Rollout.areMembersReady(set))))
                .ifPresent(set -> write(lease, set));
    }

    /** Updates the condition after an operation, which may have repaired the member. */
    void recheck(Lease lease) {
        etcd().filter(set -> isReported()).ifPresent(set -> write(lease, set));
    }

    /** Between operations, only its version is cached. */
    private Optional<ClusterObject> etcd() {
        return cache.live("StatefulSet " + cache.names().etcd())
                .filter(set -> !set.object("spec").isEmpty());
    }

    private boolean isReported() {
        return cache.resource().known().filter(own -> isReported(own.object())).isPresent();
    }

    private void write(Lease lease, ClusterObject etcd) {
        problem(etcd, cluster.objects().list(Kind.POD, Members.labels(cache.names())))
                .or(() -> Optional.of(ALL_READY).filter(any -> isReported()))
                .ifPresent(condition -> new ObservedStatus(cache, cluster, time).set(lease, condition));
    }
}
