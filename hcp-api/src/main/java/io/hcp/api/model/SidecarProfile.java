package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Map;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** How a program beside the API server runs. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class SidecarProfile implements WithSidecarProfile {
    SidecarProfile() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return what its container is given of its node; not on the local backend} */
    @Value.Default
    public ResourceProfile resources() {
        return ResourceProfile.builder().build();
    }

    /** {@return more flags of the program, without the leading dashes; those that hcp needs are refused} */
    public abstract Map<String, String> extraArgs();

    /** Builds a {@link SidecarProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableSidecarProfile.Builder {
        Builder() {}

        /**
         * Sets what its container is given of its node.
         *
         * @param profile changes the description that is there, or the default
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder resources(Consumer<ResourceProfile.Builder> profile) {
            ResourceProfile.Builder builder = ResourceProfile.builder().from(build().resources());
            profile.accept(builder);
            return resources(builder.build());
        }
    }
}
