package io.hcp.core.internal.cluster.plan;

import io.hcp.core.internal.cluster.record.RotationState;
import io.hcp.core.internal.cluster.record.UpgradeState;
import java.time.Instant;
import java.util.Optional;

/**
 * What was asked of a tenant beside its description, and is not over.
 *
 * @param rotation a rotation
 * @param byPolicy whether that is not recorded yet
 * @param upgrade an upgrade, which goes first
 * @param now the time of the under cluster
 */
public record RequestedChanges(
        Optional<RotationState> rotation, boolean byPolicy, Optional<UpgradeState> upgrade, Instant now) {
    /** Nothing was asked for. */
    public static final RequestedChanges NONE =
            new RequestedChanges(Optional.empty(), false, Optional.empty(), Instant.EPOCH);

    /** {@return these with a rotation that is about to be recorded} */
    public RequestedChanges with(RotationState next) {
        return new RequestedChanges(Optional.of(next), false, upgrade, now);
    }

    /** {@return these with an upgrade that is about to be recorded} */
    public RequestedChanges with(UpgradeState next) {
        return new RequestedChanges(rotation, byPolicy, Optional.of(next), now);
    }
}
