package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** The pods beside which, or away from which, pods must or should be scheduled. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class PodAffinityRules implements WithPodAffinityRules {
    PodAffinityRules() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return terms that all have to be met} */
    public abstract List<PodTerm> required();

    /** {@return terms that should be met} */
    public abstract List<WeightedPodTerm> preferred();

    /** Builds a {@link PodAffinityRules}. Not thread-safe. */
    public static final class Builder extends ImmutablePodAffinityRules.Builder {
        Builder() {}

        /**
         * Adds to {@link PodAffinityRules#required()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addRequired(Consumer<PodTerm.Builder> description) {
            PodTerm.Builder builder = PodTerm.builder();
            description.accept(builder);
            return addRequired(builder.build());
        }

        /**
         * Adds to {@link PodAffinityRules#preferred()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addPreferred(Consumer<WeightedPodTerm.Builder> description) {
            WeightedPodTerm.Builder builder = WeightedPodTerm.builder();
            description.accept(builder);
            return addPreferred(builder.build());
        }
    }
}
