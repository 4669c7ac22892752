package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** Where the images of a tenant's programs come from, etcd's included. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class RegistrySettings implements WithRegistrySettings {
    RegistrySettings() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * The registry, with a path if the images have one there: each is {@code REGISTRY/PROGRAM:vVERSION}.
     *
     * @return for example {@code registry.example.com:5000/mirror}; unset: {@code registry.k8s.io}, chosen at creation
     */
    public abstract Optional<String> registry();

    /**
     * Which content images must have, by name and tag. A registry can move a tag, and not a digest.
     *
     * @return for example {@code kube-apiserver:v1.36.3} → {@code sha256:...}; default none. An upgrade uses other tags, so add their
     *     digests before it
     */
    public abstract Map<String, String> imageDigests();

    /** {@return when nodes fetch images; unset: {@link ImagePullPolicy#IF_NOT_PRESENT}, since a release never changes} */
    public abstract Optional<ImagePullPolicy> imagePullPolicy();

    /** {@return the names of Secrets in the tenant's namespace with which images are fetched; default none} */
    public abstract List<String> imagePullSecrets();

    /** {@return other names for images, by their usual names without registry and tag, such as kube-apiserver or coredns/coredns} */
    public abstract Map<String, ImageOverride> images();

    /** Builds {@link RegistrySettings}. Not thread-safe. */
    public static final class Builder extends ImmutableRegistrySettings.Builder {
        Builder() {}

        /**
         * Adds to {@link RegistrySettings#images()}.
         *
         * @param name the key
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder putImage(String name, Consumer<ImageOverride.Builder> description) {
            ImageOverride.Builder builder = ImageOverride.builder();
            description.accept(builder);
            return putImage(name, builder.build());
        }
    }
}
