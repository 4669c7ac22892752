package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** How the agents of the tunnel run on the tenant's nodes. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class KonnectivityAgentProfile implements WithKonnectivityAgentProfile {
    KonnectivityAgentProfile() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return more flags of the agents, without the leading dashes; those that hcp needs are refused} */
    public abstract Map<String, String> extraArgs();

    /** {@return requests and limits; default small requests} */
    @Value.Default
    public ResourceProfile resources() {
        return ResourceProfile.builder().build();
    }

    /** {@return the taints that agents tolerate; default all} */
    public abstract List<Toleration> tolerations();

    /** Builds a {@link KonnectivityAgentProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableKonnectivityAgentProfile.Builder {
        Builder() {}

        /**
         * Sets {@link KonnectivityAgentProfile#resources()}.
         *
         * @param description changes the description that is there, or the default
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder resources(Consumer<ResourceProfile.Builder> description) {
            ResourceProfile.Builder builder = ResourceProfile.builder().from(build().resources());
            description.accept(builder);
            return resources(builder.build());
        }

        /**
         * Adds to {@link KonnectivityAgentProfile#tolerations()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addToleration(Consumer<Toleration.Builder> description) {
            Toleration.Builder builder = Toleration.builder();
            description.accept(builder);
            return addToleration(builder.build());
        }
    }
}
