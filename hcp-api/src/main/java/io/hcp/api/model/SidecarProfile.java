package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Map;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** The settings of kine or the Konnectivity server, which run beside the API server. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class SidecarProfile implements WithSidecarProfile {
    SidecarProfile() {}

    public static Builder builder() {
        return new Builder();
    }

    /**
     * The container's resource requests and limits. {@link ControlPlaneProfile} lists the defaults of each component.
     * Not supported by the local backend.
     */
    @Value.Default
    public ResourceProfile resources() {
        return ResourceProfile.builder().build();
    }

    /**
     * Additional command-line flags, keyed by name without the leading dashes. Validation rejects flags that the
     * library depends on.
     */
    public abstract Map<String, String> extraArgs();

    /** Additional environment variables; see {@link ComponentProfile#env()}. Not supported by the local backend. */
    public abstract Map<String, String> env();

    /** Builds a {@link SidecarProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableSidecarProfile.Builder {
        Builder() {}

        /** Modifies {@link SidecarProfile#resources()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder resources(Consumer<ResourceProfile.Builder> profile) {
            ResourceProfile.Builder builder = ResourceProfile.builder().from(build().resources());
            profile.accept(builder);
            return resources(builder.build());
        }
    }
}
