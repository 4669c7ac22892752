package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** A label selector: all of its requirements have to be met, so an empty one selects everything. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class LabelQuery implements WithLabelQuery {
    LabelQuery() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return labels with the values that they must have} */
    public abstract Map<String, String> matchLabels();

    /** {@return more requirements} */
    public abstract List<SelectorRequirement> matchExpressions();

    /** Builds a {@link LabelQuery}. Not thread-safe. */
    public static final class Builder extends ImmutableLabelQuery.Builder {
        Builder() {}

        /**
         * Adds to {@link LabelQuery#matchExpressions()}.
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
    }
}
