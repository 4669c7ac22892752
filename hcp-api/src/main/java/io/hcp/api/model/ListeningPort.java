package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import java.util.Optional;
import org.immutables.value.Value;

/** A port at which a container listens. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class ListeningPort implements WithListeningPort {
    ListeningPort() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return its number} */
    public abstract Port containerPort();

    /** {@return its name, unique in the pod} */
    public abstract Optional<String> name();

    /** {@return its protocol; default TCP} */
    public abstract Optional<PortProtocol> protocol();

    /** Builds a {@link ListeningPort}. Not thread-safe. */
    public static final class Builder extends ImmutableListeningPort.Builder {
        Builder() {}

        /**
         * Sets the port from a number.
         *
         * @param number 1 to 65535
         * @return this builder
         * @throws InvalidSpecException if there is no such port
         */
        @CanIgnoreReturnValue
        public Builder containerPort(int number) {
            return containerPort(Texts.one("containerPort", Port::new, number));
        }
    }
}
