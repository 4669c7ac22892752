package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** A Secret in the tenant's namespace as a volume. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class SecretFiles implements WithSecretFiles {
    SecretFiles() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the name of a Secret of type hcp.io/containers} */
    public abstract String secretName();

    /** {@return the entries to use; default all, named by their keys} */
    public abstract List<KeyPath> items();

    /** {@return the permissions of the files: 0 to 511; default 420, which is octal 644} */
    public abstract OptionalInt defaultMode();

    /** Builds a {@link SecretFiles}. Not thread-safe. */
    public static final class Builder extends ImmutableSecretFiles.Builder {
        Builder() {}

        /**
         * Adds to {@link SecretFiles#items()}.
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
