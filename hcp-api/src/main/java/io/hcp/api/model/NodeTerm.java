package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** A node selector term: all of its requirements have to be met. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class NodeTerm implements WithNodeTerm {
    NodeTerm() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return requirements of the node's labels} */
    public abstract List<SelectorRequirement> matchExpressions();

    /** {@return requirements of the node's field metadata.name} */
    public abstract List<SelectorRequirement> matchFields();

    /** Builds a {@link NodeTerm}. Not thread-safe. */
    public static final class Builder extends ImmutableNodeTerm.Builder {
        Builder() {}

        /**
         * Adds to {@link NodeTerm#matchExpressions()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addMatchExpression(Consumer<SelectorRequirement.Builder> description) {
            SelectorRequirement.Builder builder = SelectorRequirement.builder();
            description.accept(builder);
            return addMatchExpression(builder.build());
        }

        /**
         * Adds to {@link NodeTerm#matchFields()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addMatchField(Consumer<SelectorRequirement.Builder> description) {
            SelectorRequirement.Builder builder = SelectorRequirement.builder();
            description.accept(builder);
            return addMatchField(builder.build());
        }
    }
}
