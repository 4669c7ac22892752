package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.hcp.api.model.KmsPlugin;
import io.hcp.api.model.ResourceProfile;
import io.hcp.core.internal.spec.ClusterDefaults;
import java.util.List;
import java.util.Optional;

/** Renders the KMS plugin's sidecar in the API server's pod. */
public record KmsContainer(KmsPlugin plugin) {
    public static final String NAME = "kms-plugin";

    private static final String VOLUME = "kms-socket";

    /**
     * A directory that the containers of a pod already share. A socket in this directory needs no emptyDir volume,
     * which would block node drains.
     */
    private static final String SHARED_MEMORY = "/dev/shm";

    private static final ResourceProfile RESOURCES = ResourceProfile.builder()
            .requests(amounts -> amounts.cpu("10m").memory("32Mi"))
            .build();

    /** Renders a native sidecar, which starts before the API server and stops after it. */
    Container container() {
        ContainerBuilder container = new ContainerBuilder()
                .withName(NAME)
                .withImage(plugin.image())
                .withCommand(escaped(plugin.command()))
                .withArgs(escaped(plugin.args()))
                .withRestartPolicy("Always")
                .withResources(Containers.requirements(ClusterDefaults.sidecar(plugin.resources(), RESOURCES)))
                .withSecurityContext(Containers.restricted().build())
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withVolumeMounts(mount().stream().toList())
                .addAllToVolumeMounts(Additions.mounts(plugin.volumeMounts()))
                .withLivenessProbe(plugin.livenessProbe().map(Additions::probe).orElse(null));
        plugin.secretName()
                .ifPresent(name ->
                        container.addNewEnvFrom().withNewSecretRef(name, false).endEnvFrom());
        return container.build();
    }

    /** Escapes {@code $}, so that the kubelet does not expand variables. */
    private static List<String> escaped(List<String> words) {
        return words.stream().map(word -> word.replace("$", "$$")).toList();
    }

    /**
     * Returns the volume mount through which the plugin and the API server share the socket's directory. Returns empty
     * if the socket is in {@code /dev/shm}, which needs no volume.
     */
    Optional<VolumeMount> mount() {
        return Optional.of(plugin.socket().substring(0, plugin.socket().lastIndexOf('/')))
                .filter(directory -> !directory.equals(SHARED_MEMORY))
                .map(directory -> new VolumeMountBuilder()
                        .withName(VOLUME)
                        .withMountPath(directory)
                        .build());
    }

    Optional<Volume> volume() {
        return mount().map(any -> new VolumeBuilder()
                .withName(VOLUME)
                .withNewEmptyDir()
                .withMedium("Memory")
                .endEmptyDir()
                .build());
    }
}
