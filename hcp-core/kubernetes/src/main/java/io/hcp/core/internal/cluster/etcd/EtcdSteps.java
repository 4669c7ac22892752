package io.hcp.core.internal.cluster.etcd;

import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.members.EtcdRoll;
import io.hcp.core.internal.cluster.members.MemberContext;
import io.hcp.core.internal.cluster.members.MemberJoin;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.members.QuorumRecovery;
import io.hcp.core.internal.cluster.members.StatefulSetRemoval;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.rollout.ImageTrial;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.status.StatusWriter;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.ClusterStep.Downtime;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.gateway.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The steps that start, replace, add and recover the members of a tenant's own etcd. */
public record EtcdSteps(
        TenantResourceClient resource,
        TenantWorkloads workloads,
        StatusWriter status,
        ImageTrial images,
        EtcdStart starter,
        EtcdRoll roller,
        MemberJoin join,
        QuorumRecovery recovery,
        StrandedMembers stranded) {

    private static final Duration SCHEDULING = Duration.ofSeconds(30);
    /**
     * Returns the step that starts etcd. For a new tenant all members start. For an existing tenant, the members that
     * still have their volumes start.
     */
    ClusterStep start() {
        return ClusterStep.of(StepIds.START_DATASTORE, Duration.ofMillis(300), starter::start)
                .with(Downtime.UNTIL_ROLLOUT);
    }

    /**
     * Deletes a StatefulSet that a backup tool has brought back with the init container of a restore, and its pods that
     * cannot start. The other pods keep running. An apply would not remove that container, because the tool owns it.
     */
    ClusterStep removeSeeded(ObservedMembers members) {
        return ClusterStep.of("remove etcd StatefulSet", Duration.ofSeconds(2), context -> {
            ClusterObject set = members.set().object();
            StatefulSetRemoval.keepingPods(workloads, context.lease(), members.set());
            starter.cache().refresh(set);
            workloads.members().stream()
                    .filter(pod -> ObservedMembers.isSeeded(pod) && !pod.isReady())
                    .forEach(pod -> roller.deletePod(context.lease(), pod));
            return set.id();
        });
    }

    /** Adds a rolling restart of the members to the plan. */
    void addRoll(ClusterPlanBuilder plan, String reason) {
        plan.add(roll(), reason + rollWarning(plan));
    }

    /** Adds one of several rolling restarts to the plan; {@code occasion} makes its id unique. */
    public void addRoll(ClusterPlanBuilder plan, String occasion, String reason) {
        plan.add(roll().qualified(occasion), reason + rollWarning(plan));
    }

    private ClusterStep roll() {
        return ClusterStep.of(
                        StepIds.ROLL_DATASTORE,
                        ClusterPlanBuilder.ETCD_ROLL,
                        context -> images.whileRollingEtcd(context, () -> {
                            String applied = context.applyAll(context.desired().datastore());
                            return roller.run(context.lease(), members(context).statefulSet())
                                    .orElse(applied);
                        }))
                .with(Downtime.MEMBERS_IN_TURN);
    }

    /** Returns a warning to append to the reason of {@link #roll}; empty with one member or an etcd connector. */
    private String rollWarning(ClusterPlanBuilder plan) {
        return PodTopology.members(plan.spec()) > 1
                        && roller.connections().connectors().get().etcd().isEmpty()
                ? ". Warning: without an etcd connector, writes can time out while the leader restarts; add"
                        + " io.hcp:hcp-datastore-etcd, and build the backend with .etcd(new GrpcEtcdConnector())"
                : "";
    }

    /** Replaces the members whose volumes were lost. */
    ClusterStep replaceMembers() {
        return ClusterStep.of("replace members", Duration.ofSeconds(20), this::replaceRenewed);
    }

    private String replaceRenewed(StepContext context) {
        images.beforeMembersJoin(context);
        String replaced = join.replace(members(context));
        resource.setProvenClaims(provenClaims());
        return replaced;
    }

    /**
     * Gives a member a new volume, because its volume is on a node that will not return. etcd's membership changes only
     * once the new pod has a node, so that a full cluster does not hold up the tenant's other changes.
     */
    ClusterStep replaceStranded(String member) {
        return ClusterStep.of("replace stranded member", Duration.ofSeconds(40), context -> {
                    if (!stranded.isStranded(member)) {
                        throw context.changedMeanwhile();
                    }
                    workloads
                            .claimOf(member)
                            .ifPresent(claim -> workloads.objects().delete(context.lease(), claim));
                    workloads.pod(member).ifPresent(pod -> workloads.objects().delete(context.lease(), pod.object()));
                    return workloads.awaitPod(
                                    member, SCHEDULING, pod -> pod.node().isPresent())
                            ? replaceRenewed(context)
                            : member + " joins once its new pod has a node";
                })
                .losing("deletes PersistentVolumeClaim " + workloads.names().claim(member)
                        + "; the other members have all data");
    }

    private MemberContext members(StepContext context) {
        return new TenantMembers(context, resource, status);
    }

    ClusterStep addMembers() {
        return ClusterStep.of(StepIds.ADD_MEMBERS, Duration.ofSeconds(40), this::addMissing);
    }

    private String addMissing(StepContext context) {
        images.beforeMembersJoin(context);
        String added = join.add(members(context), () -> recordClaims(context.lease()));
        // Record the PersistentVolumeClaims before the join flags are removed from the StatefulSet. Without these
        // flags, a volume that the status does not list counts as empty.
        recordClaims(context.lease());
        context.apply(context.desired().statefulSet().orElseThrow());
        return added;
    }
    /**
     * Returns the step that recovers etcd from the data of the member that the user chose, and then adds the other
     * members again.
     */
    ClusterStep recover() {
        return ClusterStep.of(StepIds.RECOVER_DATASTORE, Duration.ofMinutes(1), context -> {
                    String claim = resource.require()
                            .recoverFrom()
                            .filter(workloads.names()::isClaim)
                            .orElseThrow(context::changedMeanwhile);
                    List<ClusterObject> objects = context.desired().datastore();
                    context.applyAll(objects.subList(0, objects.size() - 1));
                    // A tenant that was recreated from kept volumes has no PersistentVolumeClaim UIDs in its status
                    // yet.
                    starter.recordClaimsWithData(context.lease(), workloads.claims());
                    String evidence = recovery.isolate(members(context), claim) + "; " + addMissing(context);
                    resource.edit(context.lease(), TenantResource::recovered);
                    return evidence;
                })
                .with(Downtime.UNTIL_ROLLOUT);
    }
    /**
     * Writes the UIDs of the PersistentVolumeClaims that hold etcd data to the tenant's status, so that the loss of a
     * volume can be detected later.
     */
    public void recordClaims(Lease lease) {
        status.addProvenVolumes(lease, provenClaims());
    }
    /**
     * Returns the PersistentVolumeClaims of the ready etcd members. Only these are known to have data, because any
     * other volume may have been lost while members were joining.
     */
    private List<ClusterObject> provenClaims() {
        List<ClusterObject> claims = workloads.claims();
        Set<String> ready = workloads.readyClaims();
        return claims.stream().filter(claim -> ready.contains(claim.name())).toList();
    }
}
