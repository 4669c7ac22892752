package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** Topology domains that the scheduler prefers or avoids. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class WeightedPodTerm implements WithWeightedPodTerm {
    WeightedPodTerm() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return how much it counts: 1 to 100} */
    public abstract int weight();

    /** {@return the domains} */
    public abstract PodTerm podAffinityTerm();

    /** Builds a {@link WeightedPodTerm}. Not thread-safe. */
    public static final class Builder extends ImmutableWeightedPodTerm.Builder {
        Builder() {}

        /**
         * Sets {@link WeightedPodTerm#podAffinityTerm()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder podAffinityTerm(Consumer<PodTerm.Builder> description) {
            PodTerm.Builder builder = PodTerm.builder();
            description.accept(builder);
            return podAffinityTerm(builder.build());
        }
    }
}
