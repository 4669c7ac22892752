package io.hcp.api.model;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.immutables.value.Value;

/** What can be chosen of a security context within the Pod Security Standard {@code restricted}. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class ContainerSecurity implements WithContainerSecurity {
    ContainerSecurity() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the user, not 0; default that of the pod} */
    public abstract OptionalLong runAsUser();

    /** {@return the group; default that of the pod} */
    public abstract OptionalLong runAsGroup();

    /** {@return whether the image's files are read-only; default true} */
    public abstract Optional<Boolean> readOnlyRootFilesystem();

    /** {@return the capabilities that it keeps: NET_BIND_SERVICE, or none} */
    public abstract List<String> addedCapabilities();

    /** Builds a {@link ContainerSecurity}. Not thread-safe. */
    public static final class Builder extends ImmutableContainerSecurity.Builder {
        Builder() {}
    }
}
