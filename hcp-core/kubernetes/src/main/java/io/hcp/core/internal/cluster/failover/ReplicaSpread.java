package io.hcp.core.internal.cluster.failover;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.NodeRepairs;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.rollout.ImageTrial;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.status.RedundancyCondition;
import io.hcp.core.internal.cluster.status.StatusWriter;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.NodeView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Moves a replica that shares its node to a node that has returned, and publishes condition {@code HighlyAvailable}. */
public record ReplicaSpread(
        UnderCluster cluster,
        Time time,
        TenantResourceClient resource,
        TenantWorkloads workloads,
        StatusWriter status,
        ImageTrial trial) {

    /** How long a node must have been ready, so that no replica moves to a node that keeps failing. */
    private static final Duration STEADY = Duration.ofMinutes(1);

    /** Returns the replica to move. Sends no request unless the spec asks for that. */
    public Optional<NodeRepairs.Move> find(StoredTenant stored, TenantControlPlane spec) {
        if (!spec.controlPlane().rebalance().orElse(spec.highAvailability())
                || stored.deployment().filter(DeploymentView::isRolledOut).isEmpty()) {
            return Optional.empty();
        }
        List<PodView> replicas =
                workloads.replicas().stream().filter(pod -> !pod.isTerminated()).toList();
        List<String> taken =
                replicas.stream().flatMap(pod -> pod.node().stream()).toList();
        return replicas.stream()
                .filter(pod -> pod.node()
                        .filter(node -> Collections.frequency(taken, node) > 1)
                        .isPresent())
                .max(Comparator.comparing(PodView::createdAt))
                .filter(pod -> replicas.stream().allMatch(PodView::isReady))
                .flatMap(pod -> newFreeNode(pod, replicas).map(node -> new NodeRepairs.Move(pod.name(), node)));
    }

    /**
     * Returns a free node that has become ready since the pod was created. The scheduler has already rejected the nodes that
     * were ready before, so the pod would be evicted again and again for them.
     */
    private Optional<String> newFreeNode(PodView pod, List<PodView> replicas) {
        Instant steadySince = cluster.serverTime(time.instant()).minus(STEADY);
        return nodes().stream()
                .map(NodeView::new)
                .filter(node -> node.isFreeFor(pod, replicas))
                .filter(node -> node.readySince()
                        .filter(since -> since.isAfter(pod.createdAt()) && since.isBefore(steadySince))
                        .isPresent())
                .map(NodeView::name)
                .findFirst();
    }

    /** Returns no nodes if they cannot be listed, since that must not fail the tenant's other changes. */
    private List<ClusterObject> nodes() {
        try {
            return cluster.objects().list(Kind.NODE, Map.of());
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.CANCELLED) {
                throw e;
            }
            return List.of();
        }
    }

    /** Adds the eviction to a plan that has nothing else to do. A rollout spreads the replicas anyway. */
    public void plan(ClusterPlanBuilder plan) {
        plan.observed()
                .repairs()
                .move()
                .filter(any -> plan.isEmpty())
                .ifPresent(move -> plan.add(
                        move(move),
                        "pod " + move.replica() + " shares its node with another replica, and node " + move.node()
                                + " is free"));
    }

    /** Tests the free node first. The spread constraint allows the new pod no other node, so it could stay pending. */
    private ClusterStep move(NodeRepairs.Move move) {
        return ClusterStep.of(
                "move replica",
                Duration.ofSeconds(3),
                context -> trial.problemOn(context, move.node())
                        .map(Finding::problem)
                        .or(() -> workloads
                                .pod(move.replica())
                                .flatMap(pod -> workloads.objects().evict(context.lease(), pod.object())))
                        .map(why -> "pod " + move.replica() + " stays for now: " + why)
                        .orElse("evicted pod " + move.replica()));
    }

    /** Updates the condition before an operation, unless the tenant has never served or hibernates. */
    public void update(Lease lease) {
        if (resource.known().filter(TenantResource::isBootstrapped).isPresent() && !resource.isAsleep()) {
            publish(lease);
        }
    }

    /** Publishes the condition. Lists the pods only if the spec has no single point of failure. */
    public void publish(Lease lease) {
        resource.known()
                .flatMap(tenant -> RedundancyCondition.of(tenant.object(), workloads::pods))
                .ifPresent(condition -> status.setCondition(lease, condition));
    }
}
