package io.hcp.api.model;

import java.util.Optional;
import org.immutables.value.Value;

/** A ConfigMap or a Secret whose entries become environment variables. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class EnvironmentSource implements WithEnvironmentSource {
    EnvironmentSource() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return what is put before each name; default nothing} */
    public abstract Optional<String> prefix();

    /** {@return the name of a ConfigMap} */
    public abstract Optional<String> configMapName();

    /** {@return the name of a Secret of type hcp.io/containers} */
    public abstract Optional<String> secretName();

    /** Builds an {@link EnvironmentSource}. Not thread-safe. */
    public static final class Builder extends ImmutableEnvironmentSource.Builder {
        Builder() {}
    }
}
