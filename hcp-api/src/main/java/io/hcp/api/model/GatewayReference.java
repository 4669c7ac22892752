package io.hcp.api.model;

import java.util.Optional;
import org.immutables.value.Value;

/** A Gateway of the Gateway API, with a TLS listener in mode {@code Passthrough}. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class GatewayReference implements WithGatewayReference {
    GatewayReference() {}

    /** Returns a new builder. {@code name} is required. */
    public static Builder builder() {
        return new Builder();
    }

    /** The name of the Gateway. */
    public abstract String name();

    /** The namespace of the Gateway. Default: the tenant's namespace. */
    public abstract Optional<String> namespace();

    /** The name of the listener. Default: all listeners that accept the tenant's names. */
    public abstract Optional<String> sectionName();

    /** Builds a {@link GatewayReference}. Not thread-safe. */
    public static final class Builder extends ImmutableGatewayReference.Builder {
        Builder() {}
    }
}
