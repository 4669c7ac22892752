package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** A container of your own in the control plane's pods. A pod serves only while all its containers are ready. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class AdditionalContainer implements WithAdditionalContainer {
    AdditionalContainer() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return its name, unique in the pod} */
    public abstract String name();

    /** {@return the whole name of the image} */
    public abstract String image();

    /** {@return when nodes fetch the image; default as in Kubernetes} */
    public abstract Optional<ImagePullPolicy> imagePullPolicy();

    /** {@return the program; default the entrypoint of the image} */
    public abstract List<String> command();

    /** {@return its arguments; no secrets} */
    public abstract List<String> args();

    /** {@return its working directory; default that of the image} */
    public abstract Optional<String> workingDir();

    /** {@return environment variables} */
    public abstract List<EnvironmentVariable> env();

    /** {@return objects whose entries become environment variables} */
    public abstract List<EnvironmentSource> envFrom();

    /** {@return the ports at which it listens} */
    public abstract List<ListeningPort> ports();

    /** {@return requests and limits; default small requests} */
    @Value.Default
    public ResourceProfile resources() {
        return ResourceProfile.builder().build();
    }

    /** {@return where it sees additionalVolumes} */
    public abstract List<Mount> volumeMounts();

    /** {@return its user and rights} */
    @Value.Default
    public ContainerSecurity securityContext() {
        return ContainerSecurity.builder().build();
    }

    /** {@return whether an init container keeps running beside the others, by restartPolicy Always; default false} */
    @Value.Default
    public boolean sidecar() {
        return false;
    }

    /** {@return the check that it has started} */
    public abstract Optional<ContainerProbe> startupProbe();

    /** {@return the check that it is ready} */
    public abstract Optional<ContainerProbe> readinessProbe();

    /** {@return the check that it need not be restarted} */
    public abstract Optional<ContainerProbe> livenessProbe();

    /** Builds an {@link AdditionalContainer}. Not thread-safe. */
    public static final class Builder extends ImmutableAdditionalContainer.Builder {
        Builder() {}

        /**
         * Adds to {@link AdditionalContainer#env()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addEnv(Consumer<EnvironmentVariable.Builder> description) {
            EnvironmentVariable.Builder builder = EnvironmentVariable.builder();
            description.accept(builder);
            return addEnv(builder.build());
        }

        /**
         * Adds to {@link AdditionalContainer#envFrom()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addEnvFrom(Consumer<EnvironmentSource.Builder> description) {
            EnvironmentSource.Builder builder = EnvironmentSource.builder();
            description.accept(builder);
            return addEnvFrom(builder.build());
        }

        /**
         * Adds to {@link AdditionalContainer#ports()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addPort(Consumer<ListeningPort.Builder> description) {
            ListeningPort.Builder builder = ListeningPort.builder();
            description.accept(builder);
            return addPort(builder.build());
        }

        /**
         * Sets {@link AdditionalContainer#resources()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder resources(Consumer<ResourceProfile.Builder> description) {
            ResourceProfile.Builder builder = ResourceProfile.builder();
            description.accept(builder);
            return resources(builder.build());
        }

        /**
         * Adds to {@link AdditionalContainer#volumeMounts()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addVolumeMount(Consumer<Mount.Builder> description) {
            Mount.Builder builder = Mount.builder();
            description.accept(builder);
            return addVolumeMount(builder.build());
        }

        /**
         * Sets {@link AdditionalContainer#securityContext()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder securityContext(Consumer<ContainerSecurity.Builder> description) {
            ContainerSecurity.Builder builder = ContainerSecurity.builder();
            description.accept(builder);
            return securityContext(builder.build());
        }

        /**
         * Sets {@link AdditionalContainer#startupProbe()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder startupProbe(Consumer<ContainerProbe.Builder> description) {
            ContainerProbe.Builder builder = ContainerProbe.builder();
            description.accept(builder);
            return startupProbe(builder.build());
        }

        /**
         * Sets {@link AdditionalContainer#readinessProbe()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder readinessProbe(Consumer<ContainerProbe.Builder> description) {
            ContainerProbe.Builder builder = ContainerProbe.builder();
            description.accept(builder);
            return readinessProbe(builder.build());
        }

        /**
         * Sets {@link AdditionalContainer#livenessProbe()}.
         *
         * @param description fills in a new description
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder livenessProbe(Consumer<ContainerProbe.Builder> description) {
            ContainerProbe.Builder builder = ContainerProbe.builder();
            description.accept(builder);
            return livenessProbe(builder.build());
        }
    }
}
