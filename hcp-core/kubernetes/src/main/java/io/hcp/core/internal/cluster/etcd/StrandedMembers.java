package io.hcp.core.internal.cluster.etcd;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.NodeRepairs;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.ClaimView;
import io.hcp.core.internal.cluster.view.NodeView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.cluster.view.VolumeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds an etcd member that cannot start again, because its volume is tied to a node that was deleted or is tainted
 * {@code out-of-service}. A node that is only unreachable may return with the data, so its member is never replaced.
 */
public record StrandedMembers(UnderCluster cluster, TenantResourceClient resource, TenantWorkloads workloads) {

    /** Returns the member that fits on no node. Sends no request unless exactly one of several members is unready. */
    public Optional<NodeRepairs.UnscheduledMember> find(StoredTenant stored) {
        return stored.etcd()
                .filter(set -> set.replicas() > 2 && set.readyReplicas() == set.replicas() - 1)
                .flatMap(set -> find(set, stored.claims()));
    }

    /** Reads the pods, claims and volume again, right before the member's claim is deleted. */
    boolean isStranded(String member) {
        return workloads
                .etcd()
                .flatMap(set -> find(set, workloads.claims()))
                .equals(Optional.of(new NodeRepairs.UnscheduledMember(member, true)));
    }

    private Optional<NodeRepairs.UnscheduledMember> find(StatefulSetView set, List<ClusterObject> claims) {
        List<PodView> members = workloads.members();
        return members.stream()
                .filter(pod -> pod.whyUnschedulable().isPresent())
                .findFirst()
                .map(pod -> new NodeRepairs.UnscheduledMember(
                        pod.name(),
                        cluster.connectors().etcd().isPresent()
                                && othersAreSafe(set, members, claims)
                                && OptionalRequest.orElse(false, () -> isStrandedWithFreeNode(pod, members, claims))));
    }

    /** Whether all other members are ready, and all claims are the recorded ones and are not being deleted. */
    private boolean othersAreSafe(StatefulSetView set, List<PodView> members, List<ClusterObject> claims) {
        VolumeClaims volumes = VolumeClaims.of(
                claims, resource.known().map(TenantResource::volumes).orElse(List.of()));
        return members.stream().filter(PodView::isReady).count() == set.replicas() - 1
                && !volumes.recorded().isEmpty()
                && volumes.deleted().isEmpty()
                && volumes.preexisting().size() == set.replicas();
    }

    /** Whether the member's volume is stranded, and another node could run the member. */
    private boolean isStrandedWithFreeNode(PodView member, List<PodView> members, List<ClusterObject> claims) {
        List<NodeView> nodes = cluster.objects().list(Kind.NODE, Map.of()).stream()
                .map(NodeView::new)
                .toList();
        return nodes.stream().anyMatch(node -> node.isFreeFor(member, members))
                && claims.stream()
                        .filter(claim -> claim.name().equals(workloads.names().claim(member.name())))
                        .flatMap(claim -> new ClaimView(claim).volume().stream())
                        .flatMap(name -> cluster.objects().get(Kind.VOLUME, name).stream())
                        .anyMatch(volume -> new VolumeView(volume).isStranded(nodes));
    }
}
