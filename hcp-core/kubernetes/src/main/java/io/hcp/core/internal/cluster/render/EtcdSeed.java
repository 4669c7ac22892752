package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Initializes etcd members with an empty database whose revision is higher than any revision that clients have seen. An
 * init container restores that database with {@code etcdutl} from the etcd image.
 */
record EtcdSeed(ObjectMetadata metadata, ComponentBlueprint etcd) {
    /**
     * The classpath resource with the empty database. It was created by running {@code etcdctl snapshot save} against
     * an etcd 3.6 that was never written to.
     */
    private static final String DATABASE = "empty-etcd.db.gz";

    private static final String VOLUME = "seed";
    private static final String PATH = "/seed";
    private static final String FILE = "db";
    private static final int MODE = 0440;

    private String name() {
        return metadata.names().etcd() + "-seed";
    }

    Secret secret() {
        try (InputStream packed = Objects.requireNonNull(EtcdSeed.class.getResourceAsStream(DATABASE));
                InputStream database = new GZIPInputStream(packed)) {
            return new SecretBuilder()
                    .withMetadata(metadata.owned(name(), ObjectMetadata.ETCD))
                    .withData(Map.of(FILE, Base64.getEncoder().encodeToString(database.readAllBytes())))
                    .build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Volume volume() {
        return new VolumeBuilder()
                .withName(VOLUME)
                .withNewSecret()
                .withSecretName(name())
                .withDefaultMode(MODE)
                .endSecret()
                .build();
    }

    /** Renders the init container, with the member's image, security context and volumes. */
    Container container(Container member, long first) {
        List<String> arguments = new ArrayList<>(List.of("snapshot", "restore", PATH + "/" + FILE));
        Stream.of("name", "data-dir", "initial-cluster", "initial-cluster-token", "initial-advertise-peer-urls")
                .map(flag -> Containers.escaped("--" + flag + "=" + etcd.flags().get(flag)))
                .forEach(arguments::add);
        arguments.addAll(List.of(EtcdObjects.SEEDING + first, "--mark-compacted"));
        VolumeMount seed = new VolumeMountBuilder()
                .withName(VOLUME)
                .withMountPath(PATH)
                .withReadOnly(true)
                .build();
        return new ContainerBuilder()
                .withName(VOLUME)
                .withImage(member.getImage())
                .withImagePullPolicy(member.getImagePullPolicy())
                .withCommand("etcdutl")
                .withArgs(arguments)
                .withEnv(member.getEnv())
                .withResources(member.getResources())
                .withSecurityContext(member.getSecurityContext())
                .withTerminationMessagePolicy(member.getTerminationMessagePolicy())
                .withVolumeMounts(member.getVolumeMounts())
                .addToVolumeMounts(seed)
                .build();
    }
}
