package io.hcp.api.model;

import org.immutables.value.Value;

/** An entry of a ConfigMap or Secret as a file in a volume. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class KeyPath implements WithKeyPath {
    KeyPath() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the key of the entry} */
    public abstract String key();

    /** {@return the path of the file within the volume} */
    public abstract String path();

    /** Builds a {@link KeyPath}. Not thread-safe. */
    public static final class Builder extends ImmutableKeyPath.Builder {
        Builder() {}
    }
}
