package io.hcp.core.internal.cluster;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.ClusterTask;
import io.hcp.core.internal.cluster.plan.DesiredObjects;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.plan.PlannedWork;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the steps of one operation work with.
 *
 * @param cache the tenant
 * @param cluster the under cluster
 * @param time the time
 * @param lease the right to change the tenant
 * @param applying applies its objects
 * @param approved the tenant as it was planned
 * @param planned the plan and its steps
 */
record StepContext(
        TenantCache cache,
        UnderCluster cluster,
        Time time,
        Lease lease,
        ServerSideApply applying,
        ApprovedSpec approved,
        PlannedWork planned) {
    /** Whether the plan has a step of this kind. */
    boolean isPlanned(ClusterTask task) {
        return planned.steps().stream().anyMatch(work -> work.task() == task);
    }

    /** Renders the objects of the tenant as it was planned. */
    TenantObjects objects() {
        return objects(approved.spec());
    }

    /** Renders the objects of the tenant with another description. */
    TenantObjects objects(TenantControlPlane tenant) {
        return renderer()
                .objects(approved.record().withSpec(tenant), cache.stores().address(tenant));
    }

    DesiredObjects desired() {
        return desired(approved.record());
    }

    /** Returns the record for the next rollout. If an encryption key has to be shared first, replicas only read with that key. */
    TenantRecord nextRollout() {
        return isPlanned(ClusterTask.SHARE_KEY)
                ? KeyRollout.first(approved.record(), cache.secrets())
                : approved.record();
    }

    DesiredObjects desired(TenantRecord tenant) {
        return KeyAnnotations.added(
                cache.desired(tenant, cache.stores().address(tenant.spec())), tenant.spec(), cache.secrets());
    }

    ObjectRenderer renderer() {
        return new ObjectRenderer(cache.names(), cache.resource().known().map(known -> known.object()));
    }

    /** Applies objects; returns their names. */
    String apply(List<ClusterObject> objects) {
        objects.forEach(applying::apply);
        return objects.stream().map(ClusterObject::id).collect(Collectors.joining(", "));
    }

    /** Returns the Secret with the CA of the tenant's cluster, if it is there. */
    Optional<ClusterObject> clusterAuthority() {
        return cache.clusterAuthority();
    }
}
