package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import java.util.Optional;
import org.immutables.value.Value;

/** A request to the pod's own address that has to succeed. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class HttpProbe implements WithHttpProbe {
    HttpProbe() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the number of the port} */
    public abstract Port port();

    /** {@return the path; default /} */
    public abstract Optional<String> path();

    /** {@return how to connect; default HTTP} */
    public abstract Optional<HttpScheme> scheme();

    /** Builds an {@link HttpProbe}. Not thread-safe. */
    public static final class Builder extends ImmutableHttpProbe.Builder {
        Builder() {}

        /**
         * Sets the port from a number.
         *
         * @param number 1 to 65535
         * @return this builder
         * @throws InvalidSpecException if there is no such port
         */
        @CanIgnoreReturnValue
        public Builder port(int number) {
            return port(Texts.one("port", Port::new, number));
        }
    }
}
