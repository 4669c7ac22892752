package io.hcp.api.model;

import java.util.Optional;
import org.immutables.value.Value;

/** A directory that lives as long as its pod. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class EmptyDirectory implements WithEmptyDirectory {
    EmptyDirectory() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return whether it is in memory; default false: on the disk of the node} */
    @Value.Default
    public boolean inMemory() {
        return false;
    }

    /** {@return how much it may hold; default any amount} */
    public abstract Optional<Quantity> sizeLimit();

    /** Builds an {@link EmptyDirectory}. Not thread-safe. */
    public static final class Builder extends ImmutableEmptyDirectory.Builder {
        Builder() {}
    }
}
