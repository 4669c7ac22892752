package io.hcp.core.internal.cluster.etcd;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.Lease;
import java.util.List;

/** Deletes the volumes of a tenant's own etcd, and starts a new etcd that continues the revisions of earlier data. */
public record EmptyEtcd(TenantReader reader, WorkloadWatch watch, EtcdSteps etcd) {
    /** Deletes these PersistentVolumeClaims, and removes all claims from the status. The members must be stopped. */
    public void deleteVolumes(Lease lease, List<ClusterObject> claims) {
        claims.forEach(claim -> reader.cache().delete(lease, claim));
        claims.forEach(this::awaitEnd);
        etcd.status().replaceVolumes(lease, List.of());
        // The member that the user chose for a recovery no longer exists.
        reader.resource().edit(lease, TenantResource::recovered);
    }

    private void awaitEnd(ClusterObject claim) {
        if (!reader.objects().awaitEnd(claim, WorkloadWatch.LIMIT)) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    claim + " still exists after " + WorkloadWatch.LIMIT,
                    "check its finalizers and the pods that use it, then try again");
        }
    }

    /**
     * Starts an empty etcd at this revision, and then rolls out the normal pod template. If the StatefulSet already
     * exists, its initial revision is left unchanged, because all members must start at the same revision.
     */
    public String start(StepContext context, long firstRevision) {
        EtcdObjects rendered = context.objects().etcd();
        DesiredObjects desired = context.desired();
        ClusterObject normal = desired.statefulSet().orElseThrow();
        ClusterObject seed = Models.tree(rendered.seed());
        if (reader.workloads().etcd().isEmpty()) {
            context.apply(seed);
            desired.datastore().stream()
                    .filter(object -> !object.equals(normal))
                    .forEach(context::apply);
            context.apply(rendered.seeded(firstRevision));
        }
        watch.awaitEtcd(normal, StatefulSetView::isReady, watch.deadline());
        context.apply(normal);
        String members = etcd.roller().run(context.lease(), normal).orElse("started");
        reader.cache().get(seed.id()).ifPresent(secret -> reader.cache().delete(context.lease(), secret));
        // Store the uids of the PersistentVolumeClaims before they get data, so that a later loss is detected.
        etcd.recordClaims(context.lease());
        return members;
    }
}
