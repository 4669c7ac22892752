package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** A volume of your own in the control plane's pods. It has exactly one source. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class AdditionalVolume implements WithAdditionalVolume {
    AdditionalVolume() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the name by which it is mounted} */
    public abstract String name();

    /** {@return a ConfigMap as its source} */
    public abstract Optional<ConfigMapFiles> configMap();

    /** {@return a Secret as its source} */
    public abstract Optional<SecretFiles> secret();

    /** {@return an empty directory as its source} */
    public abstract Optional<EmptyDirectory> emptyDir();

    /** Builds an {@link AdditionalVolume}. Not thread-safe. */
    public static final class Builder extends ImmutableAdditionalVolume.Builder {
        Builder() {}

        /**
         * Sets {@link AdditionalVolume#configMap()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder configMap(Consumer<ConfigMapFiles.Builder> description) {
            ConfigMapFiles.Builder builder = ConfigMapFiles.builder();
            description.accept(builder);
            return configMap(builder.build());
        }

        /**
         * Sets {@link AdditionalVolume#secret()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder secret(Consumer<SecretFiles.Builder> description) {
            SecretFiles.Builder builder = SecretFiles.builder();
            description.accept(builder);
            return secret(builder.build());
        }

        /**
         * Sets {@link AdditionalVolume#emptyDir()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder emptyDir(Consumer<EmptyDirectory.Builder> description) {
            EmptyDirectory.Builder builder = EmptyDirectory.builder();
            description.accept(builder);
            return emptyDir(builder.build());
        }
    }
}
