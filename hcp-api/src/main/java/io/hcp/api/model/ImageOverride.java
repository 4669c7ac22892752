package io.hcp.api.model;

import java.util.Optional;
import org.immutables.value.Value;

/** Another name for one of the images of a tenant. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class ImageOverride implements WithImageOverride {
    ImageOverride() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the whole name without a tag, for example registry.example.com/k8s/apiserver; default the usual one in the registry} */
    public abstract Optional<String> repository();

    /** {@return what follows the version in the tag, for example -fips; default nothing} */
    public abstract Optional<String> tagSuffix();

    /** {@return the whole tag; only for images whose version hcp does not rely on} */
    public abstract Optional<String> tag();

    /** Builds an {@link ImageOverride}. Not thread-safe. */
    public static final class Builder extends ImmutableImageOverride.Builder {
        Builder() {}
    }
}
