package io.hcp.core.internal.cluster.datastore.etcd;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.members.EtcdRoll;
import io.hcp.core.internal.cluster.members.MemberJoin;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.members.QuorumRecovery;
import io.hcp.core.internal.cluster.members.StatefulSetRemoval;
import io.hcp.core.internal.cluster.members.VolumeGrowth;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.datastore.EtcdSpace;
import io.hcp.core.internal.spec.value.EtcdQuota;
import java.util.List;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the steps of a DataStore's etcd. Each method returns a description of its result. */
record StoreEtcdSteps(
        StoreMembers context,
        EtcdRoll roll,
        MemberJoin join,
        QuorumRecovery recovery,
        EmptyStore empty,
        VolumeGrowth growth) {
    /** The fraction of the quota from which a database file is defragmented, if most of it is unused. */
    private static final double WORTH_DEFRAGMENTING = 0.5;

    private static final Logger LOG = LoggerFactory.getLogger(StoreEtcdSteps.class);

    @CanIgnoreReturnValue
    String applyObjects() {
        context.supporting().outdated().forEach(context::apply);
        return "applied the supporting objects";
    }

    String create() {
        empty.start(etcd -> {}, UnaryOperator.identity());
        return "created etcd";
    }

    /** Replaces the pods that have started a new etcd. No tenant can use them, so they all restart at once. */
    @CanIgnoreReturnValue
    String openToTenants(int members) {
        ClusterObject statefulSet = Models.tree(context.etcd(members).statefulSet());
        List<PodView> closed = closedMembers();
        StatefulSetView applied = applyAndAwaitObserved(statefulSet);
        if (new ObservedMembers(applied).isSeeded()) {
            // The apply has left the init container, because a backup tool owns that field.
            StatefulSetRemoval.keepingPods(context.workloads(), context.lease(), applied);
            applyAndAwaitObserved(statefulSet);
            closed = closedMembers();
        }
        closed.forEach(pod -> roll.deletePod(context.lease(), pod));
        closed.forEach(pod -> context.workloads().objects().awaitEnd(pod.object(), WorkloadWatch.LIMIT));
        EmptyStore.awaitMembers(roll.watch(), statefulSet);
        return "etcd admits tenants";
    }

    /**
     * Returns whether pods with the first-start template serve an etcd without authentication. They do if a backup has
     * brought back that template, and the volumes were empty.
     */
    boolean hasStartedEmpty() {
        List<PodView> ready = closedMembers().stream().filter(PodView::isReady).toList();
        return !ready.isEmpty()
                && !roll.connections()
                        .query(ready, (etcd, endpoints) -> etcd.auth().isEnabled());
    }

    @CanIgnoreReturnValue
    private StatefulSetView applyAndAwaitObserved(ClusterObject statefulSet) {
        context.apply(statefulSet);
        return roll.watch()
                .awaitEtcd(
                        statefulSet, StatefulSetView::isObserved, roll.watch().deadline());
    }

    private List<PodView> closedMembers() {
        return context.workloads().members().stream()
                .filter(ObservedMembers::isSeeded)
                .toList();
    }

    String recover(String claim) {
        if (context.recordedVolumes().isEmpty()) {
            context.replaceVolumes(context.workloads().claims());
        }
        String done = recovery.isolate(context, claim) + "; " + add();
        ConflictRetry.run(() -> context.workloads()
                .objects()
                .replace(
                        context.lease(),
                        TenantResource.recovered(context.status().read())));
        return "recovered " + done;
    }

    /** Starts the members that have volumes, and adds the others. */
    String start(int members) {
        context.apply(context.etcd(members).statefulSet());
        roll.watch()
                .awaitEtcd(
                        context.statefulSet(),
                        StatefulSetView::hasReadyMember,
                        roll.watch().deadline());
        return "started etcd; " + add();
    }

    String replace() {
        return join.replace(context);
    }

    String upgradeOnlyMember() {
        return update(Models.tree(context.etcd(1).statefulSet()));
    }

    String add() {
        String done = join.add(context, context::recordVolumes);
        context.recordVolumes();
        return done;
    }

    String growVolumes(VolumeGrowth.Work work) {
        var callbacks = new VolumeGrowth.Callbacks(context.status()::waitingFor, () -> {}, context::apply);
        return "the volumes have grown to " + growth.run(context.lease(), work, context.statefulSet(), callbacks);
    }

    String update() {
        return update(context.statefulSet());
    }

    private String update(ClusterObject statefulSet) {
        context.apply(statefulSet);
        return roll.run(context.lease(), statefulSet).orElse("applied the StatefulSet");
    }

    /** Records that etcd runs with the spec, and tidies up. Follows every plan that has no blocker. */
    void finish() {
        context.recordVolumes();
        context.record(state -> state.serving(context.rendered().spec()));
        ClusterObject seed = Models.tree(context.rendered().closed().seed());
        ClusterObjects objects = context.workloads().objects();
        objects.get(Kind.SECRET, seed.name()).ifPresent(found -> objects.delete(context.lease(), found));
        if (context.workloads().readyMembers().size() == context.members()) {
            defragmentIfSparse();
        }
    }

    /** A full etcd is left to {@code SharedStores.relieve}, which compacts it first. */
    private void defragmentIfSparse() {
        Quantity quota = EtcdQuota.of(context.rendered().spec().etcd().profile());
        long freed = roll.connections().holding(context.lease()).withAllMembers((etcd, endpoints) -> {
            EtcdSpace space = EtcdSpace.of(etcd, endpoints, quota);
            boolean isSparse = space.sizeBytes() > WORTH_DEFRAGMENTING * quota.bytes()
                    && 2 * space.usedBytes() < space.sizeBytes();
            return isSparse && !space.full() ? EtcdSpace.reclaim(etcd, endpoints) : 0;
        });
        if (freed > 0) {
            LOG.info(
                    "datastore {}: defragmentation freed {} bytes",
                    context.status().store(),
                    freed);
        }
    }
}
