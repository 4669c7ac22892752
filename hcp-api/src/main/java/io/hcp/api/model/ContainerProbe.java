package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** How the kubelet checks a container. It has exactly one of request, port and command. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class ContainerProbe implements WithContainerProbe {
    ContainerProbe() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return a request that has to succeed} */
    public abstract Optional<HttpProbe> httpGet();

    /** {@return the number of a port that has to be open} */
    public abstract Optional<Port> tcpPort();

    /** {@return a program that has to succeed, with its arguments} */
    public abstract List<String> command();

    /** {@return the time before the first check; default 0} */
    public abstract OptionalInt initialDelaySeconds();

    /** {@return the time between checks; default 10} */
    public abstract OptionalInt periodSeconds();

    /** {@return how long a check may take; default 1} */
    public abstract OptionalInt timeoutSeconds();

    /** {@return how many checks in a row have to fail; default 3} */
    public abstract OptionalInt failureThreshold();

    /** Builds a {@link ContainerProbe}. Not thread-safe. */
    public static final class Builder extends ImmutableContainerProbe.Builder {
        Builder() {}

        /**
         * Sets {@link ContainerProbe#httpGet()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder httpGet(Consumer<HttpProbe.Builder> description) {
            HttpProbe.Builder builder = HttpProbe.builder();
            description.accept(builder);
            return httpGet(builder.build());
        }

        /**
         * Sets the port from a number.
         *
         * @param number 1 to 65535
         * @return this builder
         * @throws InvalidSpecException if there is no such port
         */
        @CanIgnoreReturnValue
        public Builder tcpPort(int number) {
            return tcpPort(Texts.one("tcpPort", Port::new, number));
        }
    }
}
