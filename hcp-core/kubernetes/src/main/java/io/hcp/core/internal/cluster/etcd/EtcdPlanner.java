package io.hcp.core.internal.cluster.etcd;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Plans the steps that start, add, replace or update the members of a tenant's dedicated etcd. */
public record EtcdPlanner(EtcdSteps steps, EtcdSpaceMonitor space) {
    /**
     * Adds the steps for at most one kind of change to the etcd members: recovery, start, replacement, addition or
     * rolling update. Returns etcd's Kubernetes objects if no such change is needed, because no planned step applies
     * them then.
     */
    public List<ClusterObject> plan(ClusterPlanBuilder plan) {
        return plan(plan, reason -> steps.addRoll(plan, reason));
    }

    /** Like {@link #plan}, for a plan that restarts the members later anyway. */
    public void planWithoutRoll(ClusterPlanBuilder plan) {
        plan(plan, reason -> {});
    }

    @CanIgnoreReturnValue
    private List<ClusterObject> plan(ClusterPlanBuilder plan, Consumer<String> roll) {
        ObservedClusterTenant observed = plan.observed();
        Optional<ClusterObject> rendered = plan.desired().flatMap(DesiredObjects::statefulSet);
        Optional<ObservedMembers> members = find(plan);
        // A member cannot join before it has a node, and waiting for one would hold up all later steps.
        List<String> lost = members.filter(
                        any -> observed.repairs().unscheduled().isEmpty())
                .map(found -> found.lost(observed.volumes()))
                .orElse(List.of());
        Optional<String> stranded = observed.repairs().strandedMember();
        int desired = PodTopology.members(plan.spec());
        List<ClusterObject> untouched = List.of();
        if (ObservedMembers.isRecovery(observed.volumes(), members.filter(found -> !found.isSeeded()), desired)) {
            members.filter(ObservedMembers::isSeeded).ifPresent(seeded -> planRemoval(plan, seeded));
            plan.add(
                    steps.recover(), "from " + observed.volumes().survivor().orElseThrow() + ", as the user requested");
        } else if (members.isEmpty()
                || members.get().isSeeded()
                || members.get().isScaledDown(observed.volumes(), desired)) {
            planStart(plan, members);
            if (!observed.volumes().isEmpty() && desired > 1) {
                plan.add(steps.addMembers(), "members without data copy it from the others");
            }
        } else if (!lost.isEmpty()) {
            plan.add(steps.replaceMembers(), "members lost their volumes: " + String.join(", ", lost));
        } else if (stranded.isPresent()) {
            plan.add(
                    steps.replaceStranded(stranded.get()),
                    "the node with the volume of " + stranded.get() + " was deleted or is out of service");
        } else if (members.get().areFewerThan(desired)) {
            plan.add(steps.addMembers(), members.get().shortage(desired));
        } else if (observed.isRoll(rendered.orElseThrow()) || !observed.stale().isEmpty()) {
            roll.accept(observed.reasonToRoll(rendered.get()));
        } else {
            untouched = plan.desired().orElseThrow().datastore();
        }
        if (members.isPresent() && lost.isEmpty() && stranded.isEmpty()) {
            // Reclaim space last, so that a changed storage quota is already in effect.
            plan.add(space.reclaim(), observed.content().space());
        }
        return untouched;
    }

    private void planStart(ClusterPlanBuilder plan, Optional<ObservedMembers> members) {
        if (members.isEmpty()) {
            plan.add(steps.start(), "the etcd StatefulSet does not exist");
        } else if (members.get().isSeeded()) {
            planRemoval(plan, members.get());
            plan.add(steps.start(), "with the normal template");
        } else {
            plan.add(steps.start(), "the etcd StatefulSet was scaled down");
        }
    }

    private void planRemoval(ClusterPlanBuilder plan, ObservedMembers seeded) {
        plan.add(steps.removeSeeded(seeded), "it has the temporary template of a restore");
    }

    /** Returns whether the etcd StatefulSet exists. */
    public static boolean exists(ClusterPlanBuilder plan) {
        return find(plan).isPresent();
    }

    private static Optional<ObservedMembers> find(ClusterPlanBuilder plan) {
        return plan.desired()
                .flatMap(DesiredObjects::statefulSet)
                .flatMap(set -> ObservedMembers.of(plan.observed(), plan.spec().name()));
    }
    /**
     * Adds a rolling update of etcd if the plan adds members. It runs after the API servers have been configured with
     * all members, and restarts each member with the full member list.
     */
    public void planAfterRollout(ClusterPlanBuilder plan) {
        if (plan.has(StepIds.ADD_MEMBERS) || plan.has(StepIds.RECOVER_DATASTORE)) {
            steps.addRoll(plan, "so that each member starts with the full member list");
        }
    }
    /**
     * Returns a blocker if the plan would stop an etcd pod whose PersistentVolumeClaim is terminating. The volume and
     * its data would be deleted with the pod.
     */
    public static Optional<Obstacle> deletedClaims(ClusterPlanBuilder plan) {
        VolumeClaims volumes = plan.observed().volumes();
        List<String> deleted = volumes.deleted().stream()
                .filter(volumes.preexisting()::contains)
                .toList();
        boolean endsPods = Stream.of(StepIds.START_DATASTORE, StepIds.ROLL_DATASTORE, StepIds.STOP_DATASTORE)
                .anyMatch(plan::hasAny);
        return deleted.isEmpty() || !endsPods
                ? Optional.empty()
                : Optional.of(VolumeClaims.deleted(plan.spec().name(), deleted));
    }
}
