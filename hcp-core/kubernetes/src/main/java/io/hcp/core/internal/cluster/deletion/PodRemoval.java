package io.hcp.core.internal.cluster.deletion;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.rollout.Backoff;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Stops the pods of a tenant. */
public record PodRemoval(TenantNames names, ClusterObjects objects, Time time, ObjectCache cache) {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    /**
     * How long to wait for a pod to end before deleting it again. This is longer than the termination grace period of
     * the pods.
     */
    private static final Duration DELETE_AGAIN_AFTER = Duration.ofSeconds(45);
    /**
     * The termination grace period for killed pods. A short period is safe: no client needs to be served any more, and
     * every acknowledged write is already stored.
     */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /**
     * Deletes the PodDisruptionBudgets. Call this before deleting their workloads, or the under cluster warns about
     * budgets without a workload.
     */
    public void deleteBudgets(Lease lease, Map<String, String> moreLabels) {
        cache.deleteAll(lease, Kind.DISRUPTION_BUDGET, moreLabels);
    }
    /**
     * Kills the control plane pods. Only deleting the Deployment would be slower, because the pods would first drain
     * their connections. That slower way is used if older RBAC roles do not allow deleting ReplicaSets.
     *
     * @param waits whether to wait for the pods to end; false if {@link #killMembers} runs next, which waits for all
     *     pods
     */
    public String stopReplicas(Lease lease, boolean waits) {
        boolean kills = OptionalRequest.run(() -> objects.orphanAll(lease, Kind.REPLICA_SET, names.labels()));
        // Delete the Deployment right away, before it creates another ReplicaSet whose pods would get the full grace
        // period.
        cache.deleteAll(lease, Kind.DEPLOYMENT, Map.of());
        List<ClusterObject> pods = pods();
        List<ClusterObject> replicas =
                pods.stream().filter(pod -> new PodView(pod).isReplica()).toList();
        if (kills) {
            replicas.forEach(pod -> objects.end(lease, pod, GRACE));
        }
        if (kills && !waits) {
            pods.forEach(cache::put);
            return "the replicas were killed";
        }
        // Cache the other pods, so that the step that stops etcd does not have to list them.
        pods.stream().filter(pod -> !replicas.contains(pod)).forEach(cache::put);
        awaitEnd(lease, replicas);
        return "no replica is left";
    }
    /** Stops etcd gracefully, and waits for all pods. */
    public void stopMembers(Lease lease) {
        deleteBudgets(lease, Map.of());
        // Do not orphan the StatefulSet's dependents, because its ControllerRevisions would be left behind.
        cache.deleteAll(lease, Kind.STATEFUL_SET, Map.of());
        awaitAll(lease);
    }
    /** Stops etcd gracefully, and leaves the control plane pods running. */
    public void stopOnlyMembers(Lease lease) {
        deleteBudgets(lease, Map.of(ObjectMetadata.COMPONENT_LABEL, ObjectMetadata.ETCD));
        cache.deleteAll(lease, Kind.STATEFUL_SET, Map.of());
        for (List<ClusterObject> left = members(); !left.isEmpty(); left = members()) {
            awaitEnd(lease, left);
        }
    }

    private List<ClusterObject> members() {
        return pods().stream().filter(pod -> new PodView(pod).isMember()).toList();
    }

    /**
     * Kills the etcd pods that {@link #stopReplicas} has put into the cache, and waits until all of the tenant's pods
     * are gone.
     */
    void killMembers(Lease lease) {
        cache.deleteAll(lease, Kind.STATEFUL_SET, Map.of());
        cache.all(Kind.POD).stream()
                .filter(pod -> new PodView(pod).isMember())
                .forEach(pod -> objects.end(lease, pod, GRACE));
        awaitAll(lease);
    }

    private void awaitAll(Lease lease) {
        awaitEnd(lease, cache.all(Kind.POD));
        for (List<ClusterObject> left = pods(); !left.isEmpty(); left = pods()) {
            // Also wait for pods that were created at the last moment, or that were not in the cache.
            awaitEnd(lease, left);
        }
    }

    private List<ClusterObject> pods() {
        return objects.listMetadata(Kind.POD, names.labels());
    }
    /**
     * Waits until the pods are gone. If a pod takes long, deletes the pod and its workload again, because the pod may
     * have been orphaned or its workload may have been recreated.
     */
    private void awaitEnd(Lease lease, List<ClusterObject> pods) {
        long deadline = time.nanoTime() + LIMIT.toNanos();
        Backoff patience = new Backoff(time, DELETE_AGAIN_AFTER, LIMIT);
        for (ClusterObject pod : pods) {
            while (!objects.awaitEnd(pod, Time.min(patience.period(), time.left(deadline)))) {
                if (time.left(deadline).isZero()) {
                    throw new HcpException(
                            ErrorKind.TIMEOUT,
                            "pod %s did not terminate within %s".formatted(pod.name(), LIMIT),
                            "check its node; if the node is permanently gone, force-delete the pod");
                }
                cache.deleteAll(lease, new PodView(pod).isMember() ? Kind.STATEFUL_SET : Kind.DEPLOYMENT, Map.of());
                objects.delete(lease, pod);
                // Wait longer each time, because pods terminate slowly when many tenants are deleted at once.
                patience.advance();
            }
        }
    }
}
