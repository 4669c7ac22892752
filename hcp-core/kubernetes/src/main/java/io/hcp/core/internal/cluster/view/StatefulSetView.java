package io.hcp.core.internal.cluster.view;

import io.hcp.api.model.Quantity;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** A typed view of the StatefulSet of etcd. */
public record StatefulSetView(ClusterObject object) implements WorkloadView {
    public boolean isReady() {
        return isObserved() && readyReplicas() >= replicas();
    }

    public boolean hasQuorum() {
        return isObserved() && readyReplicas() > replicas() / 2;
    }

    /**
     * Whether a member is ready, which implies that etcd has a quorum. Unlike {@link #hasQuorum}, this also holds while
     * the other pods are learners or have not joined.
     */
    public boolean hasReadyMember() {
        return isObserved() && readyReplicas() > 0;
    }

    public boolean lacksPods() {
        return isObserved() && currentPods() < replicas();
    }
    /**
     * Returns the pods that do not run the latest pod template. Returns all pods if the StatefulSet controller has not
     * yet observed the latest spec.
     */
    public List<PodView> stale(List<PodView> pods) {
        if (!isObserved()) {
            return pods;
        }
        String revision = object.text("status", "updateRevision").orElse("");
        return pods.stream()
                .filter(pod -> !pod.object()
                        .label("controller-revision-hash")
                        .orElse("")
                        .equals(revision))
                .toList();
    }
    /** Returns the name of the first member that has no pod. */
    public Optional<String> firstMissing(List<PodView> pods) {
        Set<String> names = pods.stream().map(PodView::name).collect(Collectors.toSet());
        return LongStream.range(0, replicas())
                .mapToObj(ordinal -> name() + "-" + ordinal)
                .filter(name -> !names.contains(name))
                .findFirst();
    }
    /** Returns the name of the first member that is missing, unready or being deleted. */
    public Optional<String> firstUnready(List<PodView> pods) {
        return firstMissing(pods.stream().filter(PodView::isReady).toList());
    }

    /** Returns the template of the members' PersistentVolumeClaims. */
    public Optional<ClaimView> claimTemplate() {
        return object.objects("spec", "volumeClaimTemplates").stream()
                .findFirst()
                .map(tree -> new ClaimView(new ClusterObject(Kind.VOLUME_CLAIM, tree)));
    }

    /** Returns the size that a new member's volume gets. */
    public Optional<Quantity> volumeSize() {
        return claimTemplate().flatMap(ClaimView::request);
    }

    public ClusterObject withVolumeSize(Quantity size) {
        return claimTemplate()
                .filter(template -> !template.request().equals(Optional.of(size)))
                .map(template -> template.object().with(size.toString(), "spec", "resources", "requests", "storage"))
                .map(template -> object.with(List.of(template.tree()), "spec", "volumeClaimTemplates"))
                .orElse(object);
    }

    /**
     * Returns the fields to apply to a live object. A StatefulSet keeps its volume size, because the API server would
     * refuse the whole update otherwise. Only creating the StatefulSet again changes that size.
     */
    public static ClusterObject keepingVolumeSize(ClusterObject fields, ClusterObject live) {
        return new StatefulSetView(live)
                .volumeSize()
                .map(new StatefulSetView(fields)::withVolumeSize)
                .orElse(fields);
    }
}
