package io.hcp.api.model;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.immutables.value.Value;

/**
 * Has a {@link Rotation} begin by itself, within the {@link MaintenanceWindow} if there is one. Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class RotationPolicy implements WithRotationPolicy {
    RotationPolicy() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the age at which a key is replaced: 24 hours to 10 years} */
    public abstract Duration interval();

    /** {@return as {@link Rotation#keys()}} */
    public abstract Set<RotatedKey> keys();

    /** {@return as {@link Rotation#overlap()}} */
    public abstract Optional<Duration> overlap();

    /** {@return as {@link Rotation#nodeJobs()}} */
    public abstract Optional<Boolean> nodeJobs();

    /** Builds a {@link RotationPolicy}. Not thread-safe. */
    public static final class Builder extends ImmutableRotationPolicy.Builder {
        Builder() {}
    }
}
