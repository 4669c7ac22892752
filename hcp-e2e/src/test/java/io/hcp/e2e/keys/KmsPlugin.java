package io.hcp.e2e.keys;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.hcp.api.ControlPlane;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.snapshot.SnapshotEntry;
import io.hcp.core.internal.snapshot.SnapshotReader;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.image.Image;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A real KMS v2 plugin with one key, built from {@code kms-plugin.go}. */
final class KmsPlugin {
    static final String IMAGE = "example.com/kms-plugin:1";
    static final String SOCKET = "/var/run/kms/kms.sock";
    static final String UNENCRYPTED = "unencrypted";
    private static final Pattern PREFIX = Pattern.compile("k8s:enc:\\w+:v\\d:([-\\w]+):");
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private KmsPlugin() {}

    /** Imports the image into the nodes, and creates the Secret {@code kms} with the plugin's key. */
    static void provide(UnderCluster cluster, String namespace, Path directory) throws IOException {
        cluster.importImage(Image.of(IMAGE, build(directory), "kms-plugin"));
        cluster.client()
                .secrets()
                .inNamespace(namespace)
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("kms")
                        .endMetadata()
                        .withType("hcp.io/kms")
                        .addToStringData("KEY", UUID.randomUUID().toString())
                        .build())
                .create();
    }

    /** Counts the values in etcd whose key contains {@code path}, grouped by the name of their encryption key. */
    static Map<String, Long> countByKey(ControlPlane tenant, String path) throws IOException {
        SnapshotKey key = SnapshotKey.generate();
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        tenant.snapshot(snapshot, key.recipient());
        Map<String, Long> counts = new TreeMap<>();
        try (SnapshotReader reader = new SnapshotReader(new SnapshotSource(
                "snapshot",
                () -> Channels.newChannel(new ByteArrayInputStream(snapshot.toByteArray())),
                key.identity()))) {
            for (Optional<SnapshotEntry> entry = reader.next(); entry.isPresent(); entry = reader.next()) {
                Matcher prefix = PREFIX.matcher(entry.get().value().text());
                if (entry.get().key().text().contains(path)) {
                    counts.merge(prefix.lookingAt() ? prefix.group(1) : UNENCRYPTED, 1L, Long::sum);
                }
            }
        }
        return counts;
    }

    /** Builds the plugin with the dependencies and flags of the Kubernetes release, to reuse its compiled packages. */
    private static Path build(Path directory) throws IOException {
        for (String file : List.of("go.mod", "go.sum")) {
            copy(
                    "/io/hcp/core/internal/component/kubernetes-" + Programs.KUBERNETES_VERSION + "/" + file,
                    directory.resolve(file));
        }
        copy("kms-plugin.go", directory.resolve("main.go"));
        Path program = directory.resolve("kms-plugin");
        var _ = CommandLine.run(
                        LIMIT,
                        Map.of("CGO_ENABLED", "0"),
                        List.of(
                                "go",
                                "build",
                                "-C",
                                directory.toString(),
                                "-trimpath",
                                "-gcflags=all=-dwarf=false",
                                "-o",
                                program.toString(),
                                "."))
                .orThrow();
        return program;
    }

    private static void copy(String resource, Path target) throws IOException {
        try (InputStream in = Objects.requireNonNull(KmsPlugin.class.getResourceAsStream(resource), resource)) {
            Files.copy(in, target);
        }
    }
}
