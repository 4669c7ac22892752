package io.hcp.core.internal.cluster;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import java.util.List;
import java.util.Optional;

/** Looks for what keeps the pods of a tenant from being ready. */
record ObstacleSearch(TenantCache cache, UnderCluster cluster) {
    /**
     * Looks at pods, and at events if etcd lacks one.
     *
     * @param etcd the StatefulSet of the tenant's own etcd, if it has one
     * @param workload what is waited for; empty if it is gone
     */
    Optional<Finding> look(Optional<ClusterObject> etcd, Optional<ClusterObject> workload) {
        List<ClusterObject> pods = cluster.objects().list(Kind.POD, cache.labels());
        List<ClusterObject> events = etcd.filter(set -> Diagnosis.lacksMember(pods, set))
                .map(this::events)
                .orElse(List.of());
        return Diagnosis.of(pods, etcd, events, workload);
    }

    /** Tells why the under cluster creates no pod for a member of etcd; empty if there is one, or if nothing is known. */
    Optional<Finding> refusal(ClusterObject etcd, String member) {
        return cluster.objects().get(Kind.POD, member).isPresent()
                ? Optional.empty()
                : PodRefusal.ofMember(etcd, member, events(etcd));
    }

    private List<ClusterObject> events(ClusterObject set) {
        return OptionalRequest.orElse(List.of(), () -> cluster.objects().events(set.kind(), set.name()));
    }
}
