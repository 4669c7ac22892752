package io.hcp.api.model;

import org.immutables.value.Value;

/** An entry of a ConfigMap or Secret in the tenant's namespace. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class KeyReference implements WithKeyReference {
    KeyReference() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the name of the object} */
    public abstract String name();

    /** {@return the key of the entry} */
    public abstract String key();

    /** Builds a {@link KeyReference}. Not thread-safe. */
    public static final class Builder extends ImmutableKeyReference.Builder {
        Builder() {}
    }
}
