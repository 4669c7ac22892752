package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** The nodes on which pods must or should be scheduled. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class NodeAffinityRules implements WithNodeAffinityRules {
    NodeAffinityRules() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return terms of which a node has to match one} */
    public abstract List<NodeTerm> required();

    /** {@return terms that a node should match} */
    public abstract List<WeightedNodeTerm> preferred();

    /** Builds a {@link NodeAffinityRules}. Not thread-safe. */
    public static final class Builder extends ImmutableNodeAffinityRules.Builder {
        Builder() {}

        /**
         * Adds to {@link NodeAffinityRules#required()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addRequired(Consumer<NodeTerm.Builder> description) {
            NodeTerm.Builder builder = NodeTerm.builder();
            description.accept(builder);
            return addRequired(builder.build());
        }

        /**
         * Adds to {@link NodeAffinityRules#preferred()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addPreferred(Consumer<WeightedNodeTerm.Builder> description) {
            WeightedNodeTerm.Builder builder = WeightedNodeTerm.builder();
            description.accept(builder);
            return addPreferred(builder.build());
        }
    }
}
