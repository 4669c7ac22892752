package io.hcp.core.internal.cluster.failover;

import io.hcp.core.internal.cluster.view.PodView;
import java.util.Optional;
import java.util.stream.Stream;

/** The few fields of a tenant's pod that are kept in memory. */
record WatchedPod(String name, String uid, String tenant, Role role, Optional<String> node, Optional<String> address) {

    enum Role {
        READY_REPLICA,
        UNSCHEDULABLE_MEMBER,
        OTHER
    }

    static WatchedPod of(PodView pod) {
        return new WatchedPod(pod.name(), pod.uid(), pod.tenant(), role(pod), pod.node(), pod.address());
    }

    private static Role role(PodView pod) {
        if (pod.isReplica() && pod.isReady()) {
            return Role.READY_REPLICA;
        }
        return pod.isMember() && pod.whyUnschedulable().isPresent() ? Role.UNSCHEDULABLE_MEMBER : Role.OTHER;
    }

    /** Whether the pod gets the connections to its tenant's Service. */
    boolean serves() {
        return role == Role.READY_REPLICA && node.isPresent() && address.isPresent();
    }

    /** Returns those of the tenant's pods that serve on another node than this pod's. */
    Stream<WatchedPod> servingElsewhere(Stream<WatchedPod> pods) {
        return pods.filter(other -> other.serves() && !other.node().equals(node));
    }
}
