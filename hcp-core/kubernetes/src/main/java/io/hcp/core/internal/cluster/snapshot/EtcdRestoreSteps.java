package io.hcp.core.internal.cluster.snapshot;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.deletion.PodRemoval;
import io.hcp.core.internal.cluster.etcd.EtcdSteps;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.status.StatusWriter;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.snapshot.Restoration;
import java.time.Duration;
import java.util.List;

/** The steps that give a tenant an empty etcd to restore into. */
public record EtcdRestoreSteps(
        IssuingClock clock,
        TenantReader reader,
        StatusWriter status,
        WorkloadWatch watch,
        PodRemoval pods,
        EtcdSteps etcd) {
    /**
     * Deletes the etcd pods and volumes. The etcd image is pulled first, so that no data is deleted if etcd could not
     * be started again.
     */
    ClusterStep clear() {
        return ClusterStep.of("clear datastore", Duration.ofSeconds(10), context -> {
            etcd.images().beforeNewVolumes(context);
            pods.stopMembers(context.lease());
            List<ClusterObject> claims = reader.workloads().claims();
            if (reader.resource().require().record().restoring().isEmpty()) {
                throw context.changedMeanwhile(); // The PVCs may belong to another tenant by now.
            }
            claims.forEach(claim -> reader.cache().delete(context.lease(), claim));
            claims.forEach(this::awaitEnd);
            status.replaceVolumes(context.lease(), List.of());
            // The member that the user chose for a recovery no longer exists.
            reader.resource().edit(context.lease(), TenantResource::recovered);
            return "no volume is left";
        });
    }

    private void awaitEnd(ClusterObject claim) {
        if (!reader.objects().awaitEnd(claim, WorkloadWatch.LIMIT)) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    claim + " still exists after " + WorkloadWatch.LIMIT,
                    "check its finalizers and the pods that use it, then restore again");
        }
    }
    /**
     * Starts an empty etcd at a revision higher than any that clients have seen, and then rolls out the normal pod
     * template. If the StatefulSet already exists, its initial revision is left unchanged, because all members must
     * start at the same revision.
     */
    ClusterStep seed(Restoration restoration) {
        return ClusterStep.of("start empty datastore", Duration.ofSeconds(20), context -> {
            EtcdObjects rendered = context.objects().etcd();
            DesiredObjects desired = context.desired();
            ClusterObject normal = desired.statefulSet().orElseThrow();
            ClusterObject seed = Models.tree(rendered.seed());
            if (reader.workloads().etcd().isEmpty()) {
                long firstRevision = restoration.unseenRevision(clock.serverTime());
                context.apply(seed);
                desired.datastore().stream()
                        .filter(object -> !object.equals(normal))
                        .forEach(context::apply);
                context.apply(rendered.seeded(firstRevision));
            }
            watch.awaitEtcd(normal, StatefulSetView::isReady, watch.deadline());
            context.apply(normal);
            String members = etcd.roller().run(context.lease(), desired).orElse("started");
            reader.cache().get(seed.id()).ifPresent(secret -> reader.cache().delete(context.lease(), secret));
            // Store the uids of the PersistentVolumeClaims before the data is restored, so that a later loss of the
            // volumes is detected.
            etcd.recordClaims(context.lease());
            return members;
        });
    }
}
