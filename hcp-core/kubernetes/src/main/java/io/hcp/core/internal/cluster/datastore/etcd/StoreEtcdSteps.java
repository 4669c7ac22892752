package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.members.EtcdRoll;
import io.hcp.core.internal.cluster.members.MemberConnections;
import io.hcp.core.internal.cluster.members.MemberJoin;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.members.QuorumRecovery;
import io.hcp.core.internal.cluster.members.VolumeGrowth;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.datastore.EtcdSpace;
import io.hcp.core.internal.spec.value.EtcdQuota;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the changes of a DataStore's etcd that has served. */
record StoreEtcdSteps(
        StoreMembers context, MemberConnections connections, EtcdRoll roll, MemberJoin join, QuorumRecovery recovery) {
    /** The fraction of the quota from which a database file is defragmented, if most of it is unused. */
    private static final double WORTH_DEFRAGMENTING = 0.5;

    private static final Logger LOG = LoggerFactory.getLogger(StoreEtcdSteps.class);

    /** Makes the change that is due, and then brings all members to the spec. */
    void converge() {
        openToTenants();
        StoreEtcdPlanner planner = observe();
        StoreEtcdPlanner.Change change = planner.next();
        String done = switch (change) {
            case RECOVER -> recover(planner.volumes().survivor().orElseThrow());
            case START -> start(planner.volumes().members());
            case REPLACE -> join.replace(context);
            case ADD -> add();
            case UPDATE -> "";
        };
        report(done);
        growVolumes();
        update();
    }

    /**
     * Lets the tenants return, and leaves all other problems to the next check. A restore that was reported as failed would be
     * repeated, which discards the writes since then.
     */
    void finishRestore() {
        openToTenants();
        if (context.workloads().readyMembers().size() == context.members()) {
            try {
                converge();
            } catch (HcpException e) {
                LOG.warn(
                        "datastore {} is restored, but needs a repair: {}",
                        context.status().store(),
                        e.getMessage());
            }
        }
    }

    /** Replaces the pods that have started a new etcd. No tenant can use them, so they all restart at once. */
    private void openToTenants() {
        List<PodView> closed = context.workloads().members().stream()
                .filter(ObservedMembers::isSeeded)
                .toList();
        if (!closed.isEmpty()) {
            ClusterObject statefulSet = context.statefulSet();
            context.apply(statefulSet);
            roll.watch()
                    .awaitEtcd(
                            statefulSet,
                            StatefulSetView::isObserved,
                            roll.watch().deadline());
            closed.forEach(pod -> roll.deletePod(context.lease(), pod));
            closed.forEach(pod -> context.workloads().objects().awaitEnd(pod.object(), WorkloadWatch.LIMIT));
            EmptyStore.awaitMembers(roll.watch(), statefulSet);
        }
    }

    private void report(String done) {
        if (!done.isEmpty()) {
            LOG.info("datastore {}: {}", context.status().store(), done);
        }
    }

    StoreEtcdPlanner observe() {
        TenantWorkloads workloads = context.workloads();
        ClusterObject store = context.status().read();
        return new StoreEtcdPlanner(
                workloads.names(),
                workloads.etcd().map(ObservedMembers::new),
                VolumeClaims.of(workloads.claims(), context.recordedVolumes())
                        .choosing(store.annotation(TenantResource.RECOVER_FROM)),
                context.members());
    }

    private String recover(String claim) {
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
    private String start(int withVolumes) {
        context.apply(context.etcd(Math.min(withVolumes, context.members())).statefulSet());
        roll.watch()
                .awaitEtcd(
                        context.statefulSet(),
                        StatefulSetView::hasQuorum,
                        roll.watch().deadline());
        return "started etcd; " + add();
    }

    private String add() {
        String done = join.add(context, context::recordVolumes);
        context.recordVolumes();
        return done;
    }

    private void growVolumes() {
        TenantWorkloads workloads = context.workloads();
        ClusterObject statefulSet = context.statefulSet();
        VolumeGrowth growth = new VolumeGrowth(workloads, roll.time(), "spec.managedEtcd.storage.size");
        VolumeGrowth.Work work = growth.observe(
                new StatefulSetView(statefulSet).volumeSize().orElseThrow(), workloads.etcd(), workloads.claims());
        work.refusal().filter(any -> work.outdatedSet()).ifPresent(refusal -> {
            throw new HcpException(ErrorKind.BLOCKED, refusal.problem(), refusal.remedy());
        });
        if (!work.isEmpty()) {
            var callbacks = new VolumeGrowth.Callbacks(context.status()::waitingFor, () -> {}, context::apply);
            report("the volumes have grown to " + growth.run(context.lease(), work, statefulSet, callbacks));
        }
    }

    private void update() {
        ClusterObject statefulSet = context.statefulSet();
        context.apply(statefulSet);
        roll.run(context.lease(), statefulSet).ifPresent(this::report);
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
        long freed = connections.holding(context.lease()).withAllMembers((etcd, endpoints) -> {
            EtcdSpace space = EtcdSpace.of(etcd, endpoints, quota);
            boolean isSparse = space.sizeBytes() > WORTH_DEFRAGMENTING * quota.bytes()
                    && 2 * space.usedBytes() < space.sizeBytes();
            return isSparse && !space.full() ? EtcdSpace.reclaim(etcd, endpoints) : 0;
        });
        report(freed > 0 ? "defragmentation freed " + freed + " bytes" : "");
    }
}
