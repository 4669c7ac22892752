package io.hcp.core.internal.cluster.state;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the pods, workloads and PersistentVolumeClaims of a tenant from the API server. Nothing is cached. */
public record TenantWorkloads(TenantNames names, ClusterObjects objects) {
    public List<PodView> pods() {
        return pods(names.labels());
    }

    public List<PodView> members() {
        return pods(names.memberLabels());
    }

    public List<PodView> readyMembers() {
        return members().stream().filter(PodView::isReady).toList();
    }
    /** Returns the pods of the control plane, including terminating ones. */
    public List<PodView> replicas() {
        return pods(names.replicaLabels());
    }

    private List<PodView> pods(Map<String, String> labels) {
        return objects.list(Kind.POD, labels).stream().map(PodView::new).toList();
    }
    /** Returns the metadata of the replicas that are being deleted. They still answer requests. */
    public List<ClusterObject> terminatingReplicas() {
        return objects.listMetadata(Kind.POD, names.replicaLabels()).stream()
                .filter(ClusterObject::isDeleting)
                .toList();
    }

    public Optional<PodView> pod(String name) {
        return objects.get(Kind.POD, name).map(PodView::new);
    }
    /** Waits for a pod to meet a condition. Returns false if it did not in time. */
    public boolean awaitPod(String name, Duration limit, Predicate<PodView> condition) {
        Predicate<Optional<ClusterObject>> isMet =
                pod -> pod.map(PodView::new).filter(condition).isPresent();
        return isMet.test(objects.await(Kind.POD, name, Optional.empty(), limit, isMet));
    }

    public Optional<StatefulSetView> etcd() {
        return objects.get(Kind.STATEFUL_SET, names.etcd()).map(StatefulSetView::new);
    }

    /**
     * Returns the pod template of the replicas. Pods can outlive their Deployment, and keep serving. So if it is
     * missing, the newest replica stands for its template.
     */
    public Optional<PodView> lastTemplate(Optional<ClusterObject> deployment) {
        return deployment
                .map(live -> new DeploymentView(live).template())
                .or(() -> replicas().stream()
                        .filter(pod -> !pod.isTerminated())
                        .max(Comparator.comparing(PodView::createdAt)));
    }

    public Optional<DeploymentView> deployment() {
        return objects.get(Kind.DEPLOYMENT, names.controlPlane()).map(DeploymentView::new);
    }
    /**
     * Returns etcd's PersistentVolumeClaims. They are also filtered by name, because copies of them may have the same
     * labels.
     */
    public List<ClusterObject> claims() {
        return objects.list(Kind.VOLUME_CLAIM, names.labels()).stream()
                .filter(claim -> names.isClaim(claim.name()))
                .toList();
    }

    public Optional<ClusterObject> claimOf(String member) {
        return claims().stream()
                .filter(claim -> claim.name().equals(names.claim(member)))
                .findFirst();
    }

    /**
     * Returns the names of the PersistentVolumeClaims of the etcd members that are ready. A ready member proves that
     * its volume has data.
     */
    public Set<String> readyClaims() {
        return readyMembers().stream().map(pod -> names.claim(pod.name())).collect(Collectors.toSet());
    }
}
