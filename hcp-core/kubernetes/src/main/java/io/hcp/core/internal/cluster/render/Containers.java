package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.hcp.api.model.Component;
import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.ImagePullPolicy;
import io.hcp.api.model.ResourceProfile;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import io.hcp.core.internal.blueprint.Images;
import io.hcp.core.internal.blueprint.PodTopology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Renders the containers of the control plane components.
 *
 * @param profile the control plane's spec, with its defaults resolved
 * @param revision the version of the rendering rules, see
 *     {@link io.hcp.core.internal.blueprint.Blueprint#RENDER_REVISION}
 */
record Containers(ControlPlaneProfile profile, int revision) {
    private static final Duration DEFAULT_STARTUP = Duration.ofMinutes(5);
    private static final String POD_VARIABLE = "POD_NAME";

    /**
     * Returns the common parts of a component's container. The caller adds mounts and ports.
     *
     * @param variables the environment variables from the spec
     */
    ContainerBuilder container(ComponentBlueprint component, ResourceProfile resources, Map<String, String> variables) {
        Component program = component.component();
        ContainerBuilder container = new ContainerBuilder()
                .withName(program.binaryName())
                .withImage(Images.of(profile.registrySettings(), component))
                .withImagePullPolicy(profile.registrySettings()
                        .imagePullPolicy()
                        .orElse(ImagePullPolicy.IF_NOT_PRESENT)
                        .toString())
                .withCommand(command(program))
                .withArgs(
                        component.arguments().stream().map(Containers::escaped).toList())
                .withEnv(environment(component, resources, variables))
                .withResources(requirements(resources))
                .withSecurityContext(security(program))
                // The components log their fatal errors, and write no termination message file.
                .withTerminationMessagePolicy("FallbackToLogsOnError");
        Probes.of(program, profile, revision)
                .add(container, component, profile.startupTimeout().orElse(DEFAULT_STARTUP));
        return container;
    }

    private List<EnvVar> environment(
            ComponentBlueprint component, ResourceProfile resources, Map<String, String> variables) {
        Map<String, String> values =
                GoRuntime.environment(component.component(), resources, PodTopology.performance(profile), revision);
        new TreeMap<>(variables).forEach((name, value) -> values.put(name, value.replace("$", "$$")));
        List<EnvVar> environment = new ArrayList<>();
        values.forEach((name, value) -> environment.add(new EnvVar(name, value, null)));
        if (component.arguments().stream().anyMatch(argument -> argument.contains(PodTopology.POD))) {
            environment.add(new EnvVarBuilder()
                    .withName(POD_VARIABLE)
                    .withNewValueFrom()
                    .withNewFieldRef()
                    .withApiVersion("v1")
                    .withFieldPath("metadata.name")
                    .endFieldRef()
                    .endValueFrom()
                    .build());
        }
        return environment;
    }

    /**
     * Returns the command that starts a component. The Konnectivity server needs an absolute path, because its binary
     * is not on its image's {@code PATH}.
     */
    private static String command(Component program) {
        return program == Component.KONNECTIVITY_SERVER ? "/proxy-server" : program.binaryName();
    }

    Container withPort(ContainerBuilder container, String name, int port) {
        return container
                .addNewPort()
                .withName(name)
                .withContainerPort(port)
                .withProtocol("TCP")
                .endPort()
                .build();
    }

    /**
     * Escapes {@code $} in a container argument, so that the kubelet does not expand variables. Two variables stay
     * unescaped: the pod name and the list of initial etcd members.
     */
    static String escaped(String argument) {
        return argument.replace("$", "$$")
                .replace("$" + PodTopology.POD, PodTopology.POD)
                .replace("$" + PodTopology.FOUNDERS, PodTopology.FOUNDERS);
    }

    static VolumeMount files(Component component) {
        return new VolumeMountBuilder()
                .withName(Volumes.files(component))
                .withMountPath(PodTopology.LAYOUT.root().toString())
                .withReadOnly(true)
                .build();
    }

    static ResourceRequirements requirements(ResourceProfile resources) {
        return new ResourceRequirementsBuilder()
                .withRequests(amounts(resources.requests()))
                .withLimits(amounts(resources.limits()))
                .build();
    }

    private static Map<String, Quantity> amounts(ComputeResources resources) {
        SortedMap<String, Quantity> amounts = new TreeMap<>();
        resources.cpu().ifPresent(cpu -> amounts.put("cpu", new Quantity(cpu.toString())));
        resources.memory().ifPresent(memory -> amounts.put("memory", new Quantity(memory.toString())));
        return amounts;
    }

    /**
     * Returns the restricted security context, plus capability NET_BIND_SERVICE for kube-apiserver. Its released binary
     * has that file capability set, and cannot be executed if the container drops it.
     */
    private static SecurityContext security(Component component) {
        SecurityContextBuilder security = restricted();
        if (component == Component.KUBE_APISERVER) {
            security.editCapabilities().withAdd("NET_BIND_SERVICE").endCapabilities();
        }
        return security.build();
    }

    static SecurityContextBuilder restricted() {
        return new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities();
    }
}
