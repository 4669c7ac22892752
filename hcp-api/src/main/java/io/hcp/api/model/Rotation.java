package io.hcp.api.model;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.immutables.value.Value;

/**
 * A request to replace keys of a tenant, stage by stage and while it serves. Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class Rotation implements WithRotation {
    Rotation() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return a rotation of all keys, with the defaults} */
    public static Rotation ofEverything() {
        return builder().build();
    }

    /**
     * Describes the short way after a leak, see {@link #revoke()}.
     *
     * @param keys what has leaked; none stands for all. A kubeconfig with a certificate is revoked with {@link
     *     RotatedKey#CLUSTER_AUTHORITY}
     * @return the rotation
     */
    public static Rotation revoking(RotatedKey... keys) {
        return builder().addKeys(keys).revoke(true).build();
    }

    /** {@return what is replaced; default all that the tenant has, except authorities that its description provides} */
    public abstract Set<RotatedKey> keys();

    /**
     * How long the old cluster authority and service-account key are still accepted after the new ones sign: the time in which users
     * fetch new kubeconfigs and tokens.
     *
     * @return at most 365 days; unset: 24 hours
     */
    public abstract Optional<Duration> overlap();

    /** {@return whether privileged Jobs may update the nodes; otherwise they are named with a command; unset: true} */
    public abstract Optional<Boolean> nodeJobs();

    /** {@return whether the old keys are withdrawn without an overlap, whoever still uses them; default false} */
    @Value.Default
    public boolean revoke() {
        return false;
    }

    /** {@return the stage at which it waits until it is resumed: Requested, Distributed or Issued; default none} */
    public abstract Optional<RotationStage> pauseAt();

    /** Builds a {@link Rotation}. Not thread-safe. */
    public static final class Builder extends ImmutableRotation.Builder {
        Builder() {}
    }
}
