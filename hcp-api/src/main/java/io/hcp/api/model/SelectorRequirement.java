package io.hcp.api.model;

import java.util.List;
import org.immutables.value.Value;

/** What a label, or a field of a node, has to be. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class SelectorRequirement implements WithSelectorRequirement {
    SelectorRequirement() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the key of the label} */
    public abstract String key();

    /** {@return how it is compared} */
    public abstract SelectorOperator operator();

    /** {@return what it is compared with; none with Exists and DoesNotExist} */
    public abstract List<String> values();

    /** Builds a {@link SelectorRequirement}. Not thread-safe. */
    public static final class Builder extends ImmutableSelectorRequirement.Builder {
        Builder() {}
    }
}
