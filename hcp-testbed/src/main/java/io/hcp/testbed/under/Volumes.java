package io.hcp.testbed.under;

import io.fabric8.kubernetes.api.model.NodeSelectorRequirementBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.hcp.testbed.under.host.Names;
import io.hcp.testbed.under.host.Shell;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Provides local PersistentVolumes backed by directories of the nodes. A released volume is emptied and made available
 * again.
 */
final class Volumes implements AutoCloseable {
    private static final String LABEL = "hcp.io/under";

    private final KubernetesClient client;
    private final int perNode;
    private final SharedIndexInformer<PersistentVolume> informer;

    Volumes(KubernetesClient client, int perNode) {
        this.client = client;
        this.perNode = perNode;
        this.informer = client.persistentVolumes().withLabel(LABEL).inform(new VolumeRecycler(client, Volumes::empty));
    }

    /** Creates a node's volumes. */
    void create(UnderNode node) {
        for (int number = 1; number <= perNode; number++) {
            String name = node.name() + "-volume-" + number;
            Shell.script("install -d -m 0777 " + directory(node.name(), name));
            client.resource(volume(node.name(), name)).create();
        }
    }

    private static PersistentVolume volume(String node, String name) {
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels(LABEL, node)
                .endMetadata()
                .withNewSpec()
                .addToCapacity("storage", new Quantity("10Gi"))
                .withAccessModes("ReadWriteOnce")
                .withPersistentVolumeReclaimPolicy("Retain")
                .withStorageClassName("local")
                .withNewLocal()
                .withPath("/var/lib/volumes/" + name)
                .endLocal()
                .withNewNodeAffinity()
                .withNewRequired()
                .addNewNodeSelectorTerm()
                .addToMatchExpressions(new NodeSelectorRequirementBuilder()
                        .withKey("kubernetes.io/hostname")
                        .withOperator("In")
                        .withValues(node)
                        .build())
                .endNodeSelectorTerm()
                .endRequired()
                .endNodeAffinity()
                .endSpec()
                .build();
    }

    private static Path directory(String node, String volume) {
        return Names.DIRECTORY
                .resolve("nodes")
                .resolve(node)
                .resolve("lib/volumes")
                .resolve(volume);
    }

    /**
     * Replaces a volume's directory with an empty one. A container can outlive its pod object and keep writing through
     * its bind mount, so the old directory is moved away first. If it cannot be deleted yet, it is deleted with the cluster.
     */
    private static void empty(PersistentVolume volume) {
        String node = Objects.requireNonNull(volume.getMetadata().getLabels().get(LABEL));
        Shell.script("""
                install -d %1$s && old=$(mktemp -d %1$s.XXXXXX) && mv -T %1$s $old &&
                install -d -m 0777 %1$s && { rm -rf $old || true; }""".formatted(directory(node, volume.getMetadata().getName())));
    }

    @Override
    public void close() {
        informer.close();
        informer.stopped().toCompletableFuture().exceptionally(ended -> null).join();
    }
}
