package io.hcp.api.model;

import java.util.List;
import org.immutables.value.Value;

/**
 * A request to bring a tenant to a later version of Kubernetes, through every minor in between. Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class Upgrade implements WithUpgrade {
    Upgrade() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Describes an upgrade with the defaults.
     *
     * @param version for example {@code 1.37.2}
     * @return the upgrade
     * @throws io.hcp.api.error.InvalidSpecException if that is no version
     */
    public static Upgrade to(String version) {
        return builder().version(KubernetesVersion.parse(version)).build();
    }

    /** {@return the version at the end} */
    public abstract KubernetesVersion version();

    /** {@return the releases of minors in between; default those that this library was tested with} */
    public abstract List<KubernetesVersion> via();

    /** {@return whether to go on although APIs were requested that the version no longer serves; default false} */
    @Value.Default
    public boolean ignoreRemovedApis() {
        return false;
    }

    /** Builds an {@link Upgrade}. Not thread-safe. */
    public static final class Builder extends ImmutableUpgrade.Builder {
        Builder() {}
    }
}
