package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * The deployment settings of the control plane components: replicas, flags, resources, placement and images. Immutable
 * and thread-safe.
 *
 * <pre>{@code
 * spec = spec.withControlPlane(c -> c.replicas(3)
 *         .apiServer(a -> a.resources(r -> r.requests(q -> q.cpu("500m").memory("1Gi")))));
 * }</pre>
 */
@Value.Immutable
@ModelStyle
public abstract class ControlPlaneProfile implements WithControlPlaneProfile {
    ControlPlaneProfile() {}

    public static Builder builder() {
        return new Builder();
    }

    /**
     * The number of replicas of the API server, controller manager and scheduler, from 1 to 9. Default at creation: 2
     * on the Kubernetes backend, and otherwise 1. The local backend supports only 1.
     */
    public abstract OptionalInt replicas();

    /**
     * Tunes the Go runtime, the probes and some flags of all components, including etcd. Default at creation:
     * {@code Standard}. A tenant that was stored without a profile runs as with {@code Compact}. A change restarts all
     * pods. A tenant that is created with {@code Large} gets larger default requests. Not supported by the local backend.
     */
    public abstract Optional<PerformanceProfile> performanceProfile();

    /**
     * Whether to move a replica that shares its node with another replica to a node that has returned or was added.
     * Default: {@link TenantControlPlane#highAvailability()}. Not supported by the local backend.
     */
    public abstract Optional<Boolean> rebalance();

    /**
     * The settings of kube-apiserver. Default at creation: requests of 100m CPU and 384Mi memory, and a memory limit of
     * 3840Mi; see {@link ResourceProfile#limits()}.
     */
    @Value.Default
    public ComponentProfile apiServer() {
        return ComponentProfile.builder().build();
    }

    /**
     * The settings of kube-controller-manager. Default at creation: requests of 50m CPU and 160Mi memory, and a memory
     * limit of 1600Mi; see {@link ResourceProfile#limits()}.
     */
    @Value.Default
    public ComponentProfile controllerManager() {
        return ComponentProfile.builder().build();
    }

    /**
     * The settings of kube-scheduler. Default at creation: requests of 20m CPU and 96Mi memory, and a memory limit of
     * 960Mi; see {@link ResourceProfile#limits()}.
     */
    @Value.Default
    public ComponentProfile scheduler() {
        return ComponentProfile.builder().build();
    }

    /**
     * The settings of kine, which runs beside each API server if the datastore is PostgreSQL. Default: requests of 20m
     * CPU and 64Mi memory, and no limits.
     */
    @Value.Default
    public SidecarProfile kine() {
        return SidecarProfile.builder().build();
    }

    /**
     * The settings of the Konnectivity server, which runs beside each API server if
     * {@link AddonsProfile#konnectivity()} is enabled. Default: requests of 20m CPU and 48Mi memory, and no limits.
     */
    @Value.Default
    public SidecarProfile konnectivityServer() {
        return SidecarProfile.builder().build();
    }

    /** The KMS plugin for {@link EncryptionAtRest#kms()}. Default: none. Not supported by the local backend. */
    public abstract Optional<KmsPlugin> kmsPlugin();

    /** The placement, labels and annotations of the control plane pods. Not supported by the local backend. */
    @Value.Default
    public PodProfile pods() {
        return PodProfile.builder().build();
    }

    /**
     * The registry and image settings, which also apply to etcd. The local backend runs no images, and rejects the pull
     * policy and pull Secrets.
     */
    @Value.Default
    public RegistrySettings registrySettings() {
        return RegistrySettings.builder().build();
    }

    /**
     * How long a component, including etcd, may take to start before its container is restarted: whole seconds, from 1
     * minute to 1 hour. Default at creation: 5 minutes. Not supported by the local backend.
     */
    public abstract Optional<Duration> startupTimeout();

    /** Your own containers to add to each control plane pod. Not supported by the local backend. */
    public abstract List<AdditionalContainer> additionalContainers();

    /** Your own init containers, which start before the components. Not supported by the local backend. */
    public abstract List<AdditionalContainer> additionalInitContainers();

    /** Your own volumes to add to each control plane pod. Not supported by the local backend. */
    public abstract List<AdditionalVolume> additionalVolumes();

    /** Additional labels for the Deployment itself, not for its pods. Not supported by the local backend. */
    public abstract Map<String, String> deploymentLabels();

    /** Additional annotations for the Deployment itself, not for its pods. Not supported by the local backend. */
    public abstract Map<String, String> deploymentAnnotations();

    /** Builds a {@link ControlPlaneProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableControlPlaneProfile.Builder {
        Builder() {}

        /** Modifies {@link ControlPlaneProfile#pods()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder pods(Consumer<PodProfile.Builder> profile) {
            PodProfile.Builder builder = PodProfile.builder().from(build().pods());
            profile.accept(builder);
            return pods(builder.build());
        }

        /** Modifies {@link ControlPlaneProfile#registrySettings()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder registrySettings(Consumer<RegistrySettings.Builder> profile) {
            RegistrySettings.Builder builder = RegistrySettings.builder().from(build().registrySettings());
            profile.accept(builder);
            return registrySettings(builder.build());
        }

        /** Modifies {@link ControlPlaneProfile#apiServer()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder apiServer(Consumer<ComponentProfile.Builder> profile) {
            ComponentProfile.Builder builder = ComponentProfile.builder().from(build().apiServer());
            profile.accept(builder);
            return apiServer(builder.build());
        }

        /** Modifies {@link ControlPlaneProfile#controllerManager()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder controllerManager(Consumer<ComponentProfile.Builder> profile) {
            ComponentProfile.Builder builder = ComponentProfile.builder().from(build().controllerManager());
            profile.accept(builder);
            return controllerManager(builder.build());
        }

        /** Modifies {@link ControlPlaneProfile#scheduler()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder scheduler(Consumer<ComponentProfile.Builder> profile) {
            ComponentProfile.Builder builder = ComponentProfile.builder().from(build().scheduler());
            profile.accept(builder);
            return scheduler(builder.build());
        }

        /** Modifies {@link ControlPlaneProfile#kine()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder kine(Consumer<SidecarProfile.Builder> profile) {
            SidecarProfile.Builder builder = SidecarProfile.builder().from(build().kine());
            profile.accept(builder);
            return kine(builder.build());
        }

        /** Modifies {@link ControlPlaneProfile#konnectivityServer()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder konnectivityServer(Consumer<SidecarProfile.Builder> profile) {
            SidecarProfile.Builder builder = SidecarProfile.builder().from(build().konnectivityServer());
            profile.accept(builder);
            return konnectivityServer(builder.build());
        }

        /** Sets {@link ControlPlaneProfile#kmsPlugin()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder kmsPlugin(Consumer<KmsPlugin.Builder> kmsPlugin) {
            KmsPlugin.Builder builder = KmsPlugin.builder();
            kmsPlugin.accept(builder);
            return kmsPlugin(builder.build());
        }

        /** Builds an element and appends it to {@link ControlPlaneProfile#additionalContainers()}. */
        @CanIgnoreReturnValue
        public Builder addAdditionalContainer(Consumer<AdditionalContainer.Builder> description) {
            AdditionalContainer.Builder builder = AdditionalContainer.builder();
            description.accept(builder);
            return addAdditionalContainer(builder.build());
        }

        /** Builds an element and appends it to {@link ControlPlaneProfile#additionalInitContainers()}. */
        @CanIgnoreReturnValue
        public Builder addAdditionalInitContainer(Consumer<AdditionalContainer.Builder> description) {
            AdditionalContainer.Builder builder = AdditionalContainer.builder();
            description.accept(builder);
            return addAdditionalInitContainer(builder.build());
        }

        /** Builds an element and appends it to {@link ControlPlaneProfile#additionalVolumes()}. */
        @CanIgnoreReturnValue
        public Builder addAdditionalVolume(Consumer<AdditionalVolume.Builder> description) {
            AdditionalVolume.Builder builder = AdditionalVolume.builder();
            description.accept(builder);
            return addAdditionalVolume(builder.build());
        }
    }
}
