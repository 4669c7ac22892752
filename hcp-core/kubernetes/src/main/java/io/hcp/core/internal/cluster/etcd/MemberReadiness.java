package io.hcp.core.internal.cluster.etcd;

import io.hcp.api.Condition;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.rollout.Diagnosis;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.status.StatusText;
import io.hcp.core.internal.cluster.status.StatusWriter;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.Lease;
import java.util.List;
import java.util.Optional;

/**
 * Publishes the condition {@code DatastoreMembersReady}. A tenant keeps serving while a minority of its etcd members is
 * down, so no other condition would show that members are down.
 */
public record MemberReadiness(
        TenantResourceClient resource, ObjectCache cache, TenantWorkloads workloads, StatusWriter status) {
    private static final Condition ALL_READY = new Condition(
            Condition.DATASTORE_MEMBERS_READY, Condition.Status.TRUE, "AllMembersReady", "all etcd members are ready");

    /**
     * Updates the condition before an operation. Makes no API call if all etcd members are ready and the condition does
     * not say otherwise.
     */
    public void update(Lease lease) {
        boolean served = resource.known()
                .filter(tenant -> tenant.isBootstrapped() && DataLocation.hasOwnEtcd(tenant.object()))
                .isPresent();
        etcd().filter(set -> served && (isReported() || (set.replicas() > 1 && !set.isReady())))
                .ifPresent(set -> publish(lease, set));
    }
    /** Updates the condition after an operation, because the operation may have repaired an unready etcd member. */
    public void recheck(Lease lease) {
        etcd().filter(set -> isReported()).ifPresent(set -> publish(lease, set));
    }
    /**
     * Returns the cached etcd StatefulSet. Returns empty between operations, because the cache then holds only the
     * StatefulSet's metadata.
     */
    private Optional<StatefulSetView> etcd() {
        return cache.get(Kind.STATEFUL_SET, workloads.names().etcd())
                .filter(ClusterObject::hasSpec)
                .map(StatefulSetView::new);
    }

    private boolean isReported() {
        return resource.isFalse(Condition.DATASTORE_MEMBERS_READY);
    }

    private void publish(Lease lease, StatefulSetView etcd) {
        problem(etcd, workloads.members())
                .or(() -> Optional.of(ALL_READY).filter(any -> isReported()))
                .ifPresent(condition -> status.setCondition(lease, condition));
    }

    private static Optional<Condition> problem(StatefulSetView etcd, List<PodView> members) {
        return etcd.firstUnready(members).map(name -> {
            Finding finding = Diagnosis.of(members, Optional.of(etcd), List.of(), Optional.of(etcd.object()))
                    .orElseGet(() -> new Finding(
                            "PodMissing",
                            "pod " + name + " is terminating or missing",
                            "check the events of " + etcd.object().id()));
            return new Condition(
                    Condition.DATASTORE_MEMBERS_READY,
                    Condition.Status.FALSE,
                    finding.reason(),
                    StatusText.cut("not all etcd members are ready: " + finding.message()));
        });
    }
}
