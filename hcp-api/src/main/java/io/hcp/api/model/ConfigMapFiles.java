package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** A ConfigMap in the tenant's namespace as a volume. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class ConfigMapFiles implements WithConfigMapFiles {
    ConfigMapFiles() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the name of the ConfigMap} */
    public abstract String name();

    /** {@return the entries to use; default all, named by their keys} */
    public abstract List<KeyPath> items();

    /** {@return the permissions of the files: 0 to 511; default 420, which is octal 644} */
    public abstract OptionalInt defaultMode();

    /** {@return whether pods start without it; default false} */
    @Value.Default
    public boolean optional() {
        return false;
    }

    /** Builds a {@link ConfigMapFiles}. Not thread-safe. */
    public static final class Builder extends ImmutableConfigMapFiles.Builder {
        Builder() {}

        /**
         * Adds to {@link ConfigMapFiles#items()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addItem(Consumer<KeyPath.Builder> description) {
            KeyPath.Builder builder = KeyPath.builder();
            description.accept(builder);
            return addItem(builder.build());
        }
    }
}
