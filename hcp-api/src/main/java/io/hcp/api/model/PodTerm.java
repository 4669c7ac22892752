package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** A pod affinity term: the topology domains in which certain pods run. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class PodTerm implements WithPodTerm {
    PodTerm() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the label of nodes whose values are the domains} */
    public abstract String topologyKey();

    /** {@return the pods; unset: none} */
    public abstract Optional<LabelQuery> labelSelector();

    /** {@return their namespaces; without these and namespaceSelector, the tenant's} */
    public abstract List<String> namespaces();

    /** {@return more namespaces, by their labels} */
    public abstract Optional<LabelQuery> namespaceSelector();

    /** {@return labels in which they equal the pod that is scheduled} */
    public abstract List<String> matchLabelKeys();

    /** {@return labels in which they differ from the pod that is scheduled} */
    public abstract List<String> mismatchLabelKeys();

    /** Builds a {@link PodTerm}. Not thread-safe. */
    public static final class Builder extends ImmutablePodTerm.Builder {
        Builder() {}

        /**
         * Sets {@link PodTerm#labelSelector()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder labelSelector(Consumer<LabelQuery.Builder> description) {
            LabelQuery.Builder builder = LabelQuery.builder();
            description.accept(builder);
            return labelSelector(builder.build());
        }

        /**
         * Sets {@link PodTerm#namespaceSelector()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder namespaceSelector(Consumer<LabelQuery.Builder> description) {
            LabelQuery.Builder builder = LabelQuery.builder();
            description.accept(builder);
            return namespaceSelector(builder.build());
        }
    }
}
