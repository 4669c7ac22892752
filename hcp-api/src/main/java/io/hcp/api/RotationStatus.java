package io.hcp.api;

import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.RotationStage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How the present or last rotation of a tenant stands. Immutable.
 *
 * @param number counts the tenant's rotations from 1
 * @param keys what is replaced
 * @param stage how far it is; after it was taken back, how far the way back is
 * @param takenBack whether it goes back to the keys of before, and withdraws the new ones
 * @param paused whether it waits to be resumed
 * @param withdrawalAt when the overlap ends, in stage {@link RotationStage#ISSUED}
 * @param users the nodes and tokens that keep the withdrawal from beginning, each with what to do, in stage {@link
 *     RotationStage#ISSUED}. Kubeconfigs with a certificate are stored nowhere, and so are not among them
 */
public record RotationStatus(
        int number,
        Set<RotatedKey> keys,
        RotationStage stage,
        boolean takenBack,
        boolean paused,
        Optional<Instant> withdrawalAt,
        List<String> users) {
    /** Copies the collections, keeping nothing of the caller's. */
    public RotationStatus {
        keys = Set.copyOf(keys);
        users = List.copyOf(users);
    }
}
