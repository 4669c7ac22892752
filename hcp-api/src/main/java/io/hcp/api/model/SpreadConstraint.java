package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * How evenly pods are spread over topology domains.
 * Immutable and thread-safe.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/">Pod topology spread constraints</a>
 */
@Value.Immutable
@ModelStyle
public abstract class SpreadConstraint implements WithSpreadConstraint {
    SpreadConstraint() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return by how many pods domains may differ: 1 or more} */
    public abstract int maxSkew();

    /** {@return the label of nodes whose values are the domains} */
    public abstract String topologyKey();

    /** {@return what becomes of a pod that cannot meet it} */
    public abstract UnsatisfiableAction whenUnsatisfiable();

    /** {@return the pods that count; unset: those that are described here} */
    public abstract Optional<LabelQuery> labelSelector();

    /** {@return how many domains are expected; only with DoNotSchedule} */
    public abstract OptionalInt minDomains();

    /** {@return labels in which the pods that count equal the one that is scheduled} */
    public abstract List<String> matchLabelKeys();

    /** {@return whether node selector and node affinity limit the nodes that count; default Honor} */
    public abstract Optional<NodeInclusionPolicy> nodeAffinityPolicy();

    /** {@return whether taints limit the nodes that count; default Ignore} */
    public abstract Optional<NodeInclusionPolicy> nodeTaintsPolicy();

    /** Builds a {@link SpreadConstraint}. Not thread-safe. */
    public static final class Builder extends ImmutableSpreadConstraint.Builder {
        Builder() {}

        /**
         * Sets {@link SpreadConstraint#labelSelector()}.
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
    }
}
