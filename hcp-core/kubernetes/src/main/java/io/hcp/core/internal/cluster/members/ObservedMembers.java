package io.hcp.core.internal.cluster.members;

import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import java.util.List;
import java.util.Optional;

/** The state of the etcd members, as derived from their StatefulSet. */
public record ObservedMembers(StatefulSetView set) {
    public static Optional<ObservedMembers> of(ObservedClusterTenant observed, String tenant) {
        return observed.live(Kind.STATEFUL_SET, new TenantNames("", tenant).etcd())
                .map(StatefulSetView::new)
                .map(ObservedMembers::new);
    }
    /**
     * Returns the names of the PersistentVolumeClaims that were recreated, and so have lost their data. The list is
     * empty unless a member is unready while the other members still form a quorum.
     */
    public List<String> lost(VolumeClaims volumes) {
        return set.readyReplicas() < set.replicas() && 2 * set.readyReplicas() > set.replicas()
                ? volumes.renewed()
                : List.of();
    }
    /**
     * Returns whether a user has scaled the StatefulSet down, which stopped members that have data. etcd still counts
     * these members when it computes the quorum that is needed to add a member.
     */
    public boolean isScaledDown(VolumeClaims volumes, int desired) {
        return volumes.preexisting().stream()
                .mapToInt(VolumeClaims::ordinal)
                .anyMatch(ordinal -> ordinal >= set.replicas() && ordinal < desired);
    }
    /** Whether no member is ready, or a recovery may be under way. */
    private boolean mayNeedRecovery() {
        return set.readyReplicas() <= 0 || isJoining() || set.template().mentions(EtcdObjects.FORCED);
    }
    /** Whether members are missing. Also true if all pods exist but the last member may still be a learner. */
    public boolean areFewerThan(int desired) {
        return set.replicas() < desired || isJoining();
    }

    public boolean isJoining() {
        return set.template().containers().stream().anyMatch(container -> container.mentions(EtcdObjects.JOINING));
    }
    /**
     * Returns whether the pod template uses the Secret that allows or forbids members to bootstrap a new etcd cluster.
     */
    public boolean haveBootstrapSecret() {
        return set.template().mentions(PodTopology.FOUNDERS);
    }

    /** Returns whether the StatefulSet has the temporary template that seeds empty volumes, as in a backup. */
    public boolean isSeeded() {
        return isSeeded(set.template());
    }

    public static boolean isSeeded(PodView pod) {
        return pod.initContainers().stream().anyMatch(container -> container.mentions(EtcdObjects.SEEDING));
    }

    public String shortage(int desired) {
        return set.replicas() < desired
                ? "%d of %d members exist".formatted(set.replicas(), desired)
                : "a member may still be a learner";
    }

    /**
     * Returns whether to plan the step that recovers etcd from the volume that the user chose. That volume is used only
     * if etcd has lost its quorum. If all members are ready, the step only removes the user's annotation.
     */
    public static boolean isRecovery(VolumeClaims volumes, Optional<ObservedMembers> members, int desired) {
        return volumes.survivor().isPresent()
                && (volumes.lackQuorum(desired)
                        || members.filter(found -> found.set().isReady() || (desired > 1 && found.mayNeedRecovery()))
                                .isPresent());
    }
}
