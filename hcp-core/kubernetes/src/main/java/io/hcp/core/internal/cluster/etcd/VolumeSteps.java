package io.hcp.core.internal.cluster.etcd;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.progress.StepState;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.members.VolumeGrowth;
import io.hcp.core.internal.cluster.members.VolumeGrowth.Callbacks;
import io.hcp.core.internal.cluster.members.VolumeGrowth.Work;
import io.hcp.core.internal.cluster.plan.NodeRepairs;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.state.ExistingVolumes;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.spec.value.EtcdQuota;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Plans the step that expands the volumes of a tenant's own etcd, which {@link VolumeGrowth} executes. */
public record VolumeSteps(VolumeGrowth growth, ObjectCache cache, ClusterJournal journal, EtcdSteps etcd) {
    private static final String GROW = "grow volumes";

    /**
     * What a plan has to do for the volumes.
     *
     * @param quotaFits whether the present volumes are large enough for the desired quota
     * @param orphanedEtcd the steps of an etcd whose members an interrupted step has left without a StatefulSet
     */
    public record Pending(
            Optional<ClusterStep> step,
            String reason,
            Optional<Obstacle> blocker,
            boolean quotaFits,
            Optional<EtcdSteps> orphanedEtcd) {
        public static final Pending NONE = new Pending(Optional.empty(), "", Optional.empty(), true, Optional.empty());

        public void addTo(ClusterPlanBuilder plan) {
            step.ifPresent(grow -> plan.add(grow, reason));
        }

        /** A new StatefulSet adopts orphaned members, but does not update them. */
        public void addAfterStart(ClusterPlanBuilder plan) {
            orphanedEtcd
                    .filter(any -> !plan.hasAny(StepIds.ROLL_DATASTORE))
                    .ifPresent(steps -> steps.addRoll(plan, "the members may have outdated settings"));
        }
    }

    /** Compares the volumes with the spec. Sends requests only if a volume is too small. */
    public Pending observe(TenantControlPlane spec, StoredTenant stored, NodeRepairs repairs) {
        Optional<Quantity> size = ExistingVolumes.sizeIn(spec).filter(any -> PodTopology.members(spec) > 0);
        if (size.isEmpty()) {
            return Pending.NONE;
        }
        // The step that starts etcd replaces a StatefulSet with the template of a restore.
        Optional<StatefulSetView> set = stored.etcd().filter(found -> !new ObservedMembers(found).isSeeded());
        Work work = growth.observe(size.get(), set, lastingClaims(spec, stored, repairs));
        ExistingVolumes existing = new ExistingVolumes(stored);
        return new Pending(
                Optional.of(work).filter(any -> !work.isEmpty()).map(this::grow),
                "to " + size.get() + "; members restart in turn only if the driver cannot resize a mounted volume",
                // A volume that was always smaller than the spec, such as a restored one, must not block the tenant.
                work.refusal()
                        .filter(any -> work.outdatedSet() || (set.isEmpty() && existing.isRaisedTo(size.get())))
                        .map(refusal -> new Obstacle(
                                ErrorKind.BLOCKED,
                                refusal.problem(),
                                refusal.remedy() + ". For larger volumes without expansion, take a snapshot, delete the"
                                        + " tenant and restore the snapshot into a larger datastore, or move the tenant"
                                        + " to another datastore")),
                existing.smallest().stream()
                        .allMatch(present -> present.bytes() / 2
                                >= EtcdQuota.of(spec.dataStore().etcd()).bytes()),
                Optional.of(etcd).filter(any -> set.isEmpty() && wasInterrupted()));
    }

    /** Omits the claim of a stranded member, which is replaced, and claims that remain from a manual scale-up. */
    private static List<ClusterObject> lastingClaims(
            TenantControlPlane spec, StoredTenant stored, NodeRepairs repairs) {
        Optional<String> stranded =
                repairs.strandedMember().map(stored.secrets().names()::claim);
        return stored.claims().stream()
                .filter(claim -> VolumeClaims.ordinal(claim.name()) < PodTopology.members(spec))
                .filter(claim -> !stranded.equals(Optional.of(claim.name())))
                .toList();
    }

    private boolean wasInterrupted() {
        return journal.known().stream()
                .flatMap(entry -> entry.operation().steps().stream())
                .anyMatch(step -> step.id().equals(GROW) && step.state() != StepState.DONE);
    }

    private ClusterStep grow(Work work) {
        return ClusterStep.of(GROW, Duration.ofMinutes(1), context -> {
                    Callbacks callbacks = new Callbacks(
                            journal::waitingFor,
                            () -> {
                                journal.writeNow(); // For wasInterrupted.
                                etcd.resource().require();
                                context.requireSpecAsPlanned(); // The size may have been set back during the wait.
                            },
                            set -> {
                                cache.refresh(set);
                                context.apply(set);
                            });
                    return growth.run(
                            context.lease(),
                            work,
                            context.desired().statefulSet().orElseThrow(),
                            callbacks);
                })
                .losing("the volumes cannot shrink again");
    }
}
