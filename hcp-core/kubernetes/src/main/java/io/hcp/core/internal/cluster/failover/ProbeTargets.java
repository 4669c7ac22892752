package io.hcp.core.internal.cluster.failover;

import java.util.List;

/**
 * Selects the replica through which one node is probed. It stays with a replica that answers. After a miss, it
 * alternates between the other replicas in turn and the one that answered last. So neither replicas that hang or are
 * isolated, nor a short outage, keep the node looking lost. Thread-safe.
 */
final class ProbeTargets {
    private String lastAnswered = "";
    private boolean lastAnsweredIsNext;
    /** The name after which the turn of the replicas continues. */
    private String position = "";

    /** Returns one of the replicas, which must be sorted by name and not be empty. */
    synchronized WatchedPod next(List<WatchedPod> replicas) {
        return replicas.stream()
                .filter(pod -> lastAnsweredIsNext && pod.name().equals(lastAnswered))
                .findFirst()
                .or(() -> replicas.stream()
                        .filter(pod -> pod.name().compareTo(position) > 0)
                        .findFirst())
                .orElse(replicas.get(0));
    }

    synchronized void answered(WatchedPod pod) {
        lastAnswered = pod.name();
        position = pod.name();
        lastAnsweredIsNext = true;
    }

    synchronized void missed(WatchedPod pod) {
        boolean wasInTurn = !lastAnsweredIsNext || !pod.name().equals(lastAnswered);
        if (wasInTurn) {
            position = pod.name();
        }
        lastAnsweredIsNext = wasInTurn;
    }
}
