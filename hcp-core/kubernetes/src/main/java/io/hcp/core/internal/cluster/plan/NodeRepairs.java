package io.hcp.core.internal.cluster.plan;

import java.util.Optional;

/**
 * The pods to replace or move after a node was lost or has returned.
 *
 * @param unscheduled the etcd member that fits on no node, if all other members are ready
 * @param move a replica that shares its node, and could move to a free one
 */
public record NodeRepairs(Optional<UnscheduledMember> unscheduled, Optional<Move> move) {

    public static final NodeRepairs NONE = new NodeRepairs(Optional.empty(), Optional.empty());

    /** An etcd member without a node. It is stranded if its volume is tied to a node that will not return. */
    public record UnscheduledMember(String name, boolean stranded) {}

    public record Move(String replica, String node) {}

    public Optional<String> strandedMember() {
        return unscheduled.filter(UnscheduledMember::stranded).map(UnscheduledMember::name);
    }
}
