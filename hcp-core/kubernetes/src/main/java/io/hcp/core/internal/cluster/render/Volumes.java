package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.VolumeProjectionBuilder;
import io.hcp.api.model.Component;
import io.hcp.api.model.StorageProfile;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import io.hcp.core.internal.blueprint.PodTopology;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Renders the volumes and mounts of pods. */
final class Volumes {
    /** The name of an etcd member's data volume. */
    static final String DATA = "data";

    private static final String SOCKETS = "sockets";
    static final String CERTIFICATE = "certificate-";

    /** The mode of mounted Secret files, which only the pod's user and group may read. */
    private static final int MODE = 0440;

    private Volumes() {}

    static String files(Component component) {
        return component.binaryName() + "-files";
    }

    /**
     * Returns the emptyDir volume for the Unix sockets that the containers of a pod share. Only pod templates before
     * version 5 use this volume.
     */
    static Volume sockets() {
        return new VolumeBuilder()
                .withName(SOCKETS)
                .withNewEmptyDir()
                .endEmptyDir()
                .build();
    }

    static VolumeMount socketsMount() {
        return new VolumeMountBuilder()
                .withName(SOCKETS)
                .withMountPath(PodTopology.SOCKET_VOLUME.toString())
                .build();
    }

    /** Returns a volume with all keys of a user's Secret. */
    static Volume wholeSecret(String name, String secret) {
        return new VolumeBuilder()
                .withName(name)
                .withNewSecret()
                .withSecretName(secret)
                .withDefaultMode(MODE)
                .endSecret()
                .build();
    }

    static VolumeMount readOnly(String name, Path directory) {
        return new VolumeMountBuilder()
                .withName(name)
                .withMountPath(directory.toString())
                .withReadOnly(true)
                .build();
    }

    /** Returns the volume with the files of one component. */
    static Volume secret(ComponentBlueprint component, String secret) {
        return new VolumeBuilder()
                .withName(files(component.component()))
                .withNewSecret()
                .withSecretName(secret)
                .withDefaultMode(MODE)
                .withItems(items(component, ""))
                .endSecret()
                .build();
    }

    /** Like {@link #secret}, but takes the {@link StartupFiles} from Secret {@code startup}. */
    static Volume withStartupFiles(ComponentBlueprint component, String secret, String startup) {
        Set<String> fixed = StartupFiles.of(component);
        List<KeyToPath> reloaded = items(component, "").stream()
                .filter(item -> !fixed.contains(item.getPath()))
                .toList();
        List<KeyToPath> atStart = fixed.stream()
                .map(file -> new KeyToPathBuilder()
                        .withKey(StartupFiles.key(component.component(), file))
                        .withPath(file)
                        .build())
                .toList();
        return projected(
                component.component(),
                Stream.of(source(secret, reloaded), source(startup, atStart))
                        .filter(source ->
                                !source.getSecret().getItems().isEmpty()) // Without items, all keys would be mounted.
                        .toList());
    }

    /**
     * Returns a volume with the certificates and keys of all etcd members, in one directory per member.
     *
     * <p>A member cannot mount only its own directory, because all members share a pod template and the kubelet never
     * updates a {@code subPath} mount. Access to the other members' keys is no additional risk, because every member
     * has all data and is trusted by the others.
     */
    static Volume members(ComponentBlueprint etcd, TenantNames names, int members) {
        List<VolumeProjection> sources = IntStream.range(0, members)
                .mapToObj(names::member)
                .map(member -> source(member, items(etcd, member + "/")))
                .toList();
        return projected(Component.ETCD, sources);
    }

    private static VolumeProjection source(String secret, List<KeyToPath> items) {
        return new VolumeProjectionBuilder()
                .withNewSecret()
                .withName(secret)
                .withItems(items)
                .endSecret()
                .build();
    }

    private static Volume projected(Component component, List<VolumeProjection> sources) {
        return new VolumeBuilder()
                .withName(files(component))
                .withNewProjected()
                .withDefaultMode(MODE)
                .withSources(sources)
                .endProjected()
                .build();
    }

    private static List<KeyToPath> items(ComponentBlueprint component, String directory) {
        return ContainerFiles.of(component).stream()
                .map(file -> new KeyToPathBuilder()
                        .withKey(ContainerFiles.key(file))
                        .withPath(directory + file)
                        .build())
                .toList();
    }

    static PersistentVolumeClaim data(ObjectMetadata metadata, StorageProfile storage) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(DATA)
                .withLabels(metadata.labels(ObjectMetadata.ETCD, Map.of()))
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(storage.storageClassName().orElse(null))
                .withNewResources()
                .withRequests(Map.of(
                        "storage",
                        new Quantity(storage.size().map(Object::toString).orElse("8Gi"))))
                .endResources()
                .endSpec()
                .build();
    }
}
