package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.hcp.api.model.Component;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.Mount;
import io.hcp.api.model.ResourceProfile;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.spec.ClusterDefaults;
import io.hcp.core.internal.spec.form.Fingerprints;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Renders the Deployment that runs the API server, controller manager and scheduler, with its PodDisruptionBudget and
 * ServiceAccount.
 *
 * @param profile the control plane's spec, with its defaults resolved
 * @param blueprint the component configs
 */
public record ControlPlaneObjects(
        ObjectMetadata metadata,
        ControlPlaneProfile profile,
        SecretMounts secrets,
        Optional<RouteProxy> routeProxy,
        Blueprint blueprint) {
    /** The default resource requests of kine. They suffice for up to a few hundred requests per second. */
    private static final ResourceProfile KINE = ResourceProfile.builder()
            .requests(amounts -> amounts.cpu("20m").memory("64Mi"))
            .build();

    /** The default resource requests of the Konnectivity server. The memory suffices for a few dozen streams. */
    private static final ResourceProfile KONNECTIVITY = ResourceProfile.builder()
            .requests(amounts -> amounts.cpu("20m").memory("48Mi"))
            .build();

    /**
     * The components that run as native sidecars. The API server needs them to handle requests, so they must start
     * before it and stop after it.
     */
    private static final Set<Component> SIDECARS = EnumSet.of(Component.KINE, Component.KONNECTIVITY_SERVER);

    /** How long a pod tolerates an unready or unreachable node. */
    private static final Duration LEAVING = Duration.ofSeconds(30);

    /**
     * The Deployment's revisionHistoryLimit. Old ReplicaSets are kept only for inspection, because the tenant's spec is
     * the source of truth.
     */
    private static final int REVISIONS = 2;

    private static final String ADDITIONS_ANNOTATION = "hcp.io/additions";

    private static final int LEAST_PROGRESS_SECONDS = 600;
    private static final int PROGRESS_MARGIN_SECONDS = 120;

    /** Renders the Deployment. A rollout starts a new pod before it stops an old one, so capacity never drops. */
    public Deployment deployment() {
        return new DeploymentBuilder()
                .withMetadata(deploymentMetadata())
                .withNewSpec()
                .withPaused(false) // Set explicitly, so that a manual pause is detected as drift and undone.
                .withReplicas(profile.replicas().orElse(1))
                .withRevisionHistoryLimit(REVISIONS)
                .withProgressDeadlineSeconds(progressDeadline())
                .withSelector(pods().selector())
                .withNewStrategy()
                .withType("RollingUpdate")
                .withNewRollingUpdate()
                .withMaxUnavailable(new IntOrString(0))
                .withMaxSurge(new IntOrString(1))
                .endRollingUpdate()
                .endStrategy()
                .withNewTemplate()
                .withMetadata(podMetadata())
                .withSpec(podSpec())
                .endTemplate()
                .endSpec()
                .build();
    }

    /**
     * Renders a PodDisruptionBudget that lets a node drain evict one replica at a time, even if there is only one
     * replica. Unhealthy replicas can always be evicted.
     */
    public PodDisruptionBudget budget() {
        return Budgets.oneAtATime(
                metadata.owned(metadata.names().controlPlane(), ObjectMetadata.CONTROL_PLANE),
                pods().selector(),
                "AlwaysAllow");
    }

    /** Renders the ServiceAccount of all the tenant's pods, which has no permissions and no token. */
    public ServiceAccount serviceAccount() {
        return new ServiceAccountBuilder()
                .withMetadata(metadata.owned(metadata.names().controlPlane(), ObjectMetadata.CONTROL_PLANE))
                .withAutomountServiceAccountToken(false)
                .build();
    }

    /**
     * Returns the config digests of all components, joined in container order. Each digest covers the component's
     * version, arguments and config files, but not the secret values in those files.
     */
    public String digest() {
        return programs().stream().map(ComponentBlueprint::digest).collect(Collectors.joining("-"));
    }

    /** Returns the name of the Secret with the {@link StartupFiles}; empty for an earlier render revision. */
    public Optional<String> startupSecret() {
        return blueprint.revision() < StartupFiles.FIRST_REVISION
                ? Optional.empty()
                : Optional.of(StartupFiles.name(metadata.names(), digest()));
    }

    /** Returns the components in their order in the pod. */
    public List<ComponentBlueprint> programs() {
        return blueprint.components().values().stream()
                .filter(program -> program.component() != Component.ETCD)
                .toList();
    }

    /** Whether a volume of this name holds a user-provided serving certificate. */
    public static boolean isCertificateVolume(String name) {
        return name.matches(Volumes.CERTIFICATE + "\\d+");
    }

    private ObjectMeta deploymentMetadata() {
        return new ObjectMetaBuilder(metadata.owned(metadata.names().controlPlane(), ObjectMetadata.CONTROL_PLANE))
                .withLabels(metadata.labels(ObjectMetadata.CONTROL_PLANE, profile.deploymentLabels()))
                .withAnnotations(new TreeMap<>(profile.deploymentAnnotations()))
                .build();
    }

    private ObjectMeta podMetadata() {
        ObjectMetaBuilder metadata = new ObjectMetaBuilder(pods().metadata(digest()));
        Fingerprints.ofAdditions(profile)
                .ifPresent(fingerprint -> metadata.addToAnnotations(ADDITIONS_ANNOTATION, fingerprint));
        return metadata.build();
    }

    private Pods pods() {
        return new Pods(metadata, ObjectMetadata.CONTROL_PLANE, profile.pods(), blueprint.revision());
    }

    /**
     * Returns the Deployment's progress deadline in seconds. The deadline is longer than the startup timeout, so that a
     * slow start is not reported as a failure.
     */
    private int progressDeadline() {
        long startup = profile.startupTimeout().map(Duration::toSeconds).orElse(0L);
        return (int) Math.max(LEAST_PROGRESS_SECONDS, startup + PROGRESS_MARGIN_SECONDS);
    }

    private PodSpec podSpec() {
        List<Volume> volumes = new ArrayList<>();
        programs().forEach(program -> volumes.add(files(program)));
        if (hasSocketVolume()) {
            volumes.add(Volumes.sockets());
        }
        volumes.addAll(secrets.volumes());
        kms().flatMap(KmsContainer::volume).ifPresent(volumes::add);
        routeProxy.map(RouteProxy::volume).ifPresent(volumes::add);
        profile.additionalVolumes().stream().map(Additions::volume).forEach(volumes::add);
        return pods().spec(profile.registrySettings())
                .withTerminationGracePeriodSeconds(Probes.ENDING_SECONDS)
                .withTolerations(pods().tolerationsLeaving(LEAVING))
                .withTopologySpreadConstraints(pods().spreadOfReplicas())
                .withInitContainers(Additions.containers(profile.additionalInitContainers()))
                .addAllToInitContainers(programs().stream()
                        .filter(program -> SIDECARS.contains(program.component()))
                        .map(program -> new ContainerBuilder(container(program))
                                .withRestartPolicy("Always")
                                .build())
                        .toList())
                .addAllToInitContainers(
                        kms().map(KmsContainer::container).stream().toList())
                .addAllToInitContainers(
                        routeProxy.map(RouteProxy::container).stream().toList())
                .withContainers(programs().stream()
                        .filter(program -> !SIDECARS.contains(program.component()))
                        .map(this::container)
                        .toList())
                .addAllToContainers(Additions.containers(profile.additionalContainers()))
                .withVolumes(volumes)
                .build();
    }

    private Volume files(ComponentBlueprint program) {
        String secret = metadata.names().files(program.component());
        return startupSecret()
                .map(startup -> Volumes.withStartupFiles(program, secret, startup))
                .orElseGet(() -> Volumes.secret(program, secret));
    }

    private Optional<KmsContainer> kms() {
        return profile.kmsPlugin().map(KmsContainer::new);
    }

    private boolean hasSocketVolume() {
        return blueprint.components().keySet().stream().anyMatch(SIDECARS::contains)
                && PodTopology.hasSocketVolume(blueprint.revision());
    }

    private Container container(ComponentBlueprint component) {
        Component program = component.component();
        Containers containers = new Containers(profile, blueprint.revision());
        ContainerBuilder container = containers
                .container(component, resources(program), variables(program))
                .withVolumeMounts(Containers.files(program));
        if (hasSocketVolume() && (SIDECARS.contains(program) || program == Component.KUBE_APISERVER)) {
            container.addToVolumeMounts(Volumes.socketsMount());
        }
        if (program == Component.KUBE_APISERVER) {
            container.addAllToVolumeMounts(secrets.mounts());
        }
        kms().filter(any -> program == Component.KUBE_APISERVER)
                .flatMap(KmsContainer::mount)
                .ifPresent(container::addToVolumeMounts);
        container.addAllToVolumeMounts(Additions.mounts(mounts(program)));
        return containers.withPort(
                container,
                switch (program) {
                    case KUBE_CONTROLLER_MANAGER -> "controller-mgr";
                    case KUBE_SCHEDULER -> "scheduler";
                    case KINE -> "kine-metrics";
                    case KONNECTIVITY_SERVER -> "tunnel";
                    default -> "https";
                },
                PodTopology.PORTS.of(program).get(0));
    }

    private List<Mount> mounts(Component program) {
        return switch (program) {
            case KUBE_APISERVER -> profile.apiServer().volumeMounts();
            case KUBE_CONTROLLER_MANAGER -> profile.controllerManager().volumeMounts();
            case KUBE_SCHEDULER -> profile.scheduler().volumeMounts();
            case ETCD, KINE, KONNECTIVITY_SERVER -> List.of();
        };
    }

    private Map<String, String> variables(Component program) {
        return switch (program) {
            case KINE -> profile.kine().env();
            case KONNECTIVITY_SERVER -> profile.konnectivityServer().env();
            case KUBE_APISERVER -> ProxyVariables.of(profile.apiServer().env(), blueprint);
            case KUBE_CONTROLLER_MANAGER -> profile.controllerManager().env();
            case KUBE_SCHEDULER -> profile.scheduler().env();
            case ETCD -> Map.of();
        };
    }

    private ResourceProfile resources(Component program) {
        return switch (program) {
            case KINE -> ClusterDefaults.sidecar(profile.kine().resources(), KINE);
            case KONNECTIVITY_SERVER ->
                ClusterDefaults.sidecar(profile.konnectivityServer().resources(), KONNECTIVITY);
            case KUBE_APISERVER -> profile.apiServer().resources();
            case KUBE_CONTROLLER_MANAGER -> profile.controllerManager().resources();
            case KUBE_SCHEDULER -> profile.scheduler().resources();
            case ETCD -> throw new IllegalArgumentException("etcd does not run in the control plane pods");
        };
    }
}
