package io.hcp.api.model;

import java.util.List;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * A KMS v2 plugin that runs beside each API server, for {@link EncryptionAtRest#kms()}. It has to stay as long as objects may be
 * encrypted with it. Immutable and thread-safe.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/administer-cluster/kms-provider/">Using a KMS provider for data encryption</a>
 */
@Value.Immutable
@ModelStyle
public abstract class KmsPlugin implements WithKmsPlugin {
    KmsPlugin() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the whole name of the image; its entrypoint is started as a user other than root} */
    public abstract String image();

    /** {@return the arguments; no secrets} */
    public abstract List<String> args();

    /** {@return the absolute path of the socket on which it listens, for example {@code /dev/shm/kms.sock}} */
    public abstract String socket();

    /** {@return a Secret of type {@code hcp.io/kms} in the tenant's namespace, whose entries become environment variables, for credentials; default none} */
    public abstract Optional<String> secretName();

    /** {@return requests and limits; default small requests} */
    @Value.Default
    public ResourceProfile resources() {
        return ResourceProfile.builder().build();
    }

    /** Builds a {@link KmsPlugin}. Not thread-safe. */
    public static final class Builder extends ImmutableKmsPlugin.Builder {
        Builder() {}
    }
}
