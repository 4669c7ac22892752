package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** Nodes that the scheduler prefers. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class WeightedNodeTerm implements WithWeightedNodeTerm {
    WeightedNodeTerm() {}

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

    /** {@return the nodes} */
    public abstract NodeTerm preference();

    /** Builds a {@link WeightedNodeTerm}. Not thread-safe. */
    public static final class Builder extends ImmutableWeightedNodeTerm.Builder {
        Builder() {}

        /**
         * Sets {@link WeightedNodeTerm#preference()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder preference(Consumer<NodeTerm.Builder> description) {
            NodeTerm.Builder builder = NodeTerm.builder();
            description.accept(builder);
            return preference(builder.build());
        }
    }
}
