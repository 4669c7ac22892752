package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.members.MemberConnections;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.datastore.EtcdFounding;
import io.hcp.core.internal.gateway.Lease;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Starts an empty etcd for a DataStore, in place of any earlier one. The new etcd refuses tenants until its pods get
 * their normal template. After an interruption, all of this is repeated.
 */
record EmptyStore(StoreMembers context, WorkloadWatch watch, MemberConnections connections, Clock clock) {
    private static final Duration STRAGGLERS = Duration.ofMinutes(2);
    private static final String STUCK =
            "check its finalizers; if its node is switched off, run kubectl delete pod --force for the etcd pod on that node; then try again";

    /** Starts etcd, enables authentication, lets {@code fill} write to it, and then records that it has data.
     *
     * @param done is recorded in the same write
     */
    void start(Consumer<EtcdClient> fill, UnaryOperator<EtcdState> done) {
        removeMembers(context.workloads(), context.lease());
        context.replaceVolumes(List.of());
        EtcdObjects closed = context.rendered().closed();
        context.apply(closed.seed());
        long first = EtcdFounding.firstRevision(clock.instant());
        ClusterObject seeded = Models.tree(closed.seeded(first));
        context.apply(seeded);
        awaitMembers(watch, seeded);
        connections.holding(context.lease()).withAllMembers((etcd, endpoints) -> {
            EtcdFounding.enableAuthentication(etcd.auth());
            fill.accept(etcd);
            return true;
        });
        Set<String> ready = context.workloads().readyClaims();
        context.replaceVolumes(context.workloads().claims().stream()
                .filter(claim -> ready.contains(claim.name()))
                .toList());
        context.record(state -> done.apply(state)
                .withDataId(String.valueOf(first))
                .serving(context.rendered().spec()));
    }

    /** Waits for a quorum, and briefly for the other members. A restore must not fail because a node is lost. */
    static void awaitMembers(WorkloadWatch watch, ClusterObject statefulSet) {
        watch.awaitEtcd(statefulSet, StatefulSetView::hasQuorum, watch.deadline());
        var _ = watch.cluster()
                .objects()
                .await(
                        Kind.STATEFUL_SET,
                        statefulSet.name(),
                        Optional.empty(),
                        STRAGGLERS,
                        set -> set.map(StatefulSetView::new)
                                .filter(StatefulSetView::isReady)
                                .isPresent());
    }

    /**
     * Throws if a pod does not terminate, as on a lost node. That pod would stop a restore after the other members are gone. An
     * unready pod is deleted to find out, unless its volume would be deleted with it.
     */
    static void requireRemovable(TenantWorkloads workloads, Lease lease) {
        for (PodView pod : workloads.members()) {
            boolean isSuspect = !pod.isReady()
                    && workloads
                            .claimOf(pod.name())
                            .filter(ClusterObject::isDeleting)
                            .isEmpty();
            if (isSuspect) {
                workloads.objects().delete(lease, pod.object());
            }
            if ((isSuspect || pod.isDeleting()) && !workloads.objects().awaitEnd(pod.object(), STRAGGLERS)) {
                throw new HcpException(ErrorKind.BLOCKED, "pod " + pod.name() + " does not terminate", STUCK);
            }
        }
    }

    /** Deletes the members, and only when all of them are gone their volumes. */
    static void removeMembers(TenantWorkloads workloads, Lease lease) {
        ClusterObjects objects = workloads.objects();
        objects.deleteAll(lease, Kind.STATEFUL_SET, workloads.names().labels());
        remove(objects, lease, workloads.members().stream().map(PodView::object).toList());
        remove(objects, lease, workloads.claims());
    }

    private static void remove(ClusterObjects objects, Lease lease, List<ClusterObject> doomed) {
        doomed.forEach(object -> objects.delete(lease, object));
        for (ClusterObject object : doomed) {
            if (!objects.awaitEnd(object, WorkloadWatch.LIMIT)) {
                throw new HcpException(ErrorKind.TIMEOUT, object + " still exists after " + WorkloadWatch.LIMIT, STUCK);
            }
        }
    }
}
