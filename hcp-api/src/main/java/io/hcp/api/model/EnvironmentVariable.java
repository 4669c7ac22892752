package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** An environment variable of a container. It has at most one source. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class EnvironmentVariable implements WithEnvironmentVariable {
    EnvironmentVariable() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return its name} */
    public abstract String name();

    /** {@return its value; no secrets} */
    public abstract Optional<String> value();

    /** {@return a field of the pod, for example metadata.name} */
    public abstract Optional<String> fieldPath();

    /** {@return an entry of a ConfigMap} */
    public abstract Optional<KeyReference> configMapKeyRef();

    /** {@return an entry of a Secret of type hcp.io/containers} */
    public abstract Optional<KeyReference> secretKeyRef();

    /** Builds an {@link EnvironmentVariable}. Not thread-safe. */
    public static final class Builder extends ImmutableEnvironmentVariable.Builder {
        Builder() {}

        /**
         * Sets {@link EnvironmentVariable#configMapKeyRef()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder configMapKeyRef(Consumer<KeyReference.Builder> description) {
            KeyReference.Builder builder = KeyReference.builder();
            description.accept(builder);
            return configMapKeyRef(builder.build());
        }

        /**
         * Sets {@link EnvironmentVariable#secretKeyRef()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder secretKeyRef(Consumer<KeyReference.Builder> description) {
            KeyReference.Builder builder = KeyReference.builder();
            description.accept(builder);
            return secretKeyRef(builder.build());
        }
    }
}
