package io.hcp.core.internal.cluster.failover;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.Endpoints;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one replica on a silent node out of its Service, by setting the pod's condition {@code Ready} to false. That is
 * what Kubernetes' node controller does later. The pod keeps its labels and its owner, and its kubelet makes it ready
 * again within 10 s of the node's return.
 */
record ReplicaWithdrawal(UnderCluster cluster, Time time) {

    private static final String REASON = "NodeSilent";
    private static final Duration RECHECK_LIMIT = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaWithdrawal.class);

    enum Outcome {
        DONE,
        TRY_AGAIN
    }

    boolean isSilent(WatchedPod pod) {
        return handshake(pod) == Endpoints.Handshake.SILENT;
    }

    /** Asks {@code stillDue} right before the write, because the requests before it can take long. */
    Outcome attempt(WatchedPod pod, BooleanSupplier stillDue) {
        try {
            return withdraw(pod, stillDue);
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.BLOCKED) {
                LOG.debug("cannot mark pod {} as not ready yet", pod.name(), e);
                return Outcome.TRY_AGAIN;
            }
            LOG.warn("cannot mark pod {} on a silent node as not ready: {}", pod.name(), e.getMessage());
            return Outcome.DONE;
        }
    }

    private Outcome withdraw(WatchedPod pod, BooleanSupplier stillDue) {
        TenantWorkloads workloads =
                new TenantWorkloads(new TenantNames(cluster.namespace(), pod.tenant()), cluster.objects());
        List<PodView> replicas = workloads.replicas();
        Optional<PodView> current = replicas.stream()
                .filter(one -> one.uid().equals(pod.uid()) && one.isReady())
                .findFirst();
        if (current.isEmpty()) {
            return Outcome.DONE; // Another process was faster.
        }
        if (servingElsewhere(pod, replicas).noneMatch(other -> handshake(other) == Endpoints.Handshake.COMPLETED)
                || !stillDue.getAsBoolean()) {
            return Outcome.TRY_AGAIN;
        }
        ClusterObject marked = current.get().markedUnready(REASON, message(pod), cluster.serverTime(time.instant()));
        try {
            cluster.objects().replacePodStatus(marked);
        } catch (HcpException e) {
            if (isTransient(e)) {
                undoIfLast(pod, workloads, current.get()); // The write may have taken effect.
            }
            throw e;
        }
        LOG.warn("took pod {} in namespace {} out of its Service: {}", pod.name(), cluster.namespace(), message(pod));
        undoIfLast(pod, workloads, current.get());
        return Outcome.DONE;
    }

    private static String message(WatchedPod pod) {
        return "node " + pod.node().orElseThrow() + " does not answer, while all other nodes do";
    }

    private static boolean isTransient(HcpException failure) {
        return failure.retryable() && failure.kind() != ErrorKind.CONFLICT;
    }

    /**
     * Across a partition, another process may have marked the other replicas at the same moment. Each process checks
     * after its own write, so at least one of them notices that.
     */
    private void undoIfLast(WatchedPod pod, TenantWorkloads workloads, PodView before) {
        long deadline = time.nanoTime() + RECHECK_LIMIT.toNanos();
        boolean undone = Poller.every(time, Duration.ofSeconds(1))
                .before(deadline)
                .retry(
                        () -> restoreIfLast(pod, workloads.replicas(), before),
                        failure -> isTransient(failure) && !time.left(deadline).isZero());
        if (undone) {
            LOG.warn("put pod {} back into its Service, because no other replica is ready", pod.name());
        }
    }

    private boolean restoreIfLast(WatchedPod pod, List<PodView> replicas, PodView before) {
        if (servingElsewhere(pod, replicas).findAny().isPresent()) {
            return false;
        }
        Optional<ClusterObject> withdrawn = replicas.stream()
                .filter(one -> one.uid().equals(pod.uid()))
                .map(PodView::object)
                .filter(one -> one.conditionMessage("Ready", "False").equals(Optional.of(message(pod))))
                .findFirst();
        withdrawn.ifPresent(one ->
                cluster.objects().replacePodStatus(one.with(before.object().object("status"), "status")));
        return withdrawn.isPresent();
    }

    private static Stream<WatchedPod> servingElsewhere(WatchedPod pod, List<PodView> replicas) {
        return pod.servingElsewhere(replicas.stream().map(WatchedPod::of));
    }

    private Endpoints.Handshake handshake(WatchedPod pod) {
        return cluster.endpoints().handshake(pod.address().orElseThrow(), NodeContacts.TIMEOUT);
    }
}
