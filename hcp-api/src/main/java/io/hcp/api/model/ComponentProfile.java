package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** The settings of kube-apiserver, kube-controller-manager or kube-scheduler. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class ComponentProfile implements WithComponentProfile {
    ComponentProfile() {}

    public static Builder builder() {
        return new Builder();
    }

    /**
     * Additional command-line flags, keyed by name without the leading dashes: for example
     * {@code putExtraArg("max-requests-inflight", "800")}. Default: none.
     *
     * <p>Validation rejects flags that have their own spec field, flags that tenant isolation depends on, and flags
     * that do not exist in the tenant's Kubernetes minor version.
     */
    public abstract Map<String, String> extraArgs();

    /**
     * Additional environment variables, for example {@code putEnv("GOGC", "200")}. They override those of the
     * {@link PerformanceProfile}. The values are stored in the spec, so they must not contain secrets. Validation
     * rejects variables that would set flags. Not supported by the local backend.
     */
    public abstract Map<String, String> env();

    /**
     * The container's resource requests and limits. {@link ControlPlaneProfile} lists the defaults of each component.
     * Not supported by the local backend.
     */
    @Value.Default
    public ResourceProfile resources() {
        return ResourceProfile.builder().build();
    }

    /**
     * The mounts of {@link ControlPlaneProfile#additionalVolumes()} in the component's container. Not supported by the
     * local backend.
     */
    public abstract List<Mount> volumeMounts();

    /** Builds a {@link ComponentProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableComponentProfile.Builder {
        Builder() {}

        /** Modifies {@link ComponentProfile#resources()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder resources(Consumer<ResourceProfile.Builder> profile) {
            ResourceProfile.Builder builder = ResourceProfile.builder().from(build().resources());
            profile.accept(builder);
            return resources(builder.build());
        }

        /** Builds an element and appends it to {@link ComponentProfile#volumeMounts()}. */
        @CanIgnoreReturnValue
        public Builder addVolumeMount(Consumer<Mount.Builder> description) {
            Mount.Builder builder = Mount.builder();
            description.accept(builder);
            return addVolumeMount(builder.build());
        }
    }
}
