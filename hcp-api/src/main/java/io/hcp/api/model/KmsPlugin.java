package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * A KMS v2 plugin that runs beside each API server, for {@link EncryptionAtRest#kms()}. Keep the plugin in the spec as
 * long as any stored object may still be encrypted with KMS. Immutable and thread-safe.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/administer-cluster/kms-provider/">Using a KMS provider for data
 *     encryption</a>
 */
@Value.Immutable
@ModelStyle
public abstract class KmsPlugin implements WithKmsPlugin {
    KmsPlugin() {}

    /** Returns a new builder. {@code image} and {@code socket} are required. */
    public static Builder builder() {
        return new Builder();
    }

    /** The full image reference. The image's entrypoint runs as a non-root user. */
    public abstract String image();

    /** The command to run. Default: the image's entrypoint. */
    public abstract List<String> command();

    /** The command's arguments. Do not put secrets here; use {@link #secretName()}. */
    public abstract List<String> args();

    /** The absolute path of the Unix socket on which the plugin listens, for example {@code /dev/shm/kms.sock}. */
    public abstract String socket();

    /**
     * The name of a Secret with the plugin's credentials, whose entries become environment variables. It must be in the
     * tenant's namespace and have type {@code hcp.io/kms}. Default: none.
     */
    public abstract Optional<String> secretName();

    /** The resource requests and limits. Default: requests of 10m CPU and 32Mi memory, and no limits. */
    @Value.Default
    public ResourceProfile resources() {
        return ResourceProfile.builder().build();
    }

    /** The mounts of {@link ControlPlaneProfile#additionalVolumes()}, for configuration files and credentials. */
    public abstract List<Mount> volumeMounts();

    /** The probe after whose failure the kubelet restarts the plugin. Default: none. */
    public abstract Optional<ContainerProbe> livenessProbe();

    /** Builds a {@link KmsPlugin}. Not thread-safe. */
    public static final class Builder extends ImmutableKmsPlugin.Builder {
        Builder() {}

        /** Builds an element and appends it to {@link KmsPlugin#volumeMounts()}. */
        @CanIgnoreReturnValue
        public Builder addVolumeMount(Consumer<Mount.Builder> description) {
            Mount.Builder builder = Mount.builder();
            description.accept(builder);
            return addVolumeMount(builder.build());
        }

        /** Sets {@link KmsPlugin#livenessProbe()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder livenessProbe(Consumer<ContainerProbe.Builder> description) {
            ContainerProbe.Builder builder = ContainerProbe.builder();
            description.accept(builder);
            return livenessProbe(builder.build());
        }
    }
}
