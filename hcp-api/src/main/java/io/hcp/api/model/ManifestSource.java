package io.hcp.api.model;

import java.util.Optional;
import org.immutables.value.Value;

/**
 * Manifests to apply in a tenant, such as a network plugin, policies or roles. They are the entries of a ConfigMap or of a Secret in
 * the tenant's namespace of the under cluster. Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class ManifestSource implements WithManifestSource {
    ManifestSource() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the name of the ConfigMap; set this or the name of a Secret} */
    public abstract Optional<String> configMapName();

    /** {@return the name of the Secret, whose type has to be <code>hcp.io/manifests</code>} */
    public abstract Optional<String> secretName();

    /** {@return what happens after the objects were applied; unset: they are applied once} */
    public abstract Optional<ManifestPolicy> policy();

    /** Builds a {@link ManifestSource}. Not thread-safe. */
    public static final class Builder extends ImmutableManifestSource.Builder {
        Builder() {}
    }
}
