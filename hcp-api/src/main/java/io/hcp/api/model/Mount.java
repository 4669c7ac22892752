package io.hcp.api.model;

import java.util.Optional;
import org.immutables.value.Value;

/** Where a container sees an {@link AdditionalVolume}. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class Mount implements WithMount {
    Mount() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the name of one of additionalVolumes} */
    public abstract String name();

    /** {@return the absolute path in the container} */
    public abstract String mountPath();

    /** {@return a path within the volume; default its root} */
    public abstract Optional<String> subPath();

    /** {@return whether writing is refused; default false} */
    @Value.Default
    public boolean readOnly() {
        return false;
    }

    /** Builds a {@link Mount}. Not thread-safe. */
    public static final class Builder extends ImmutableMount.Builder {
        Builder() {}
    }
}
