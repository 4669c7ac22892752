package io.hcp.testbed.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.snapshot.SnapshotEntry;
import io.hcp.core.internal.snapshot.SnapshotReader;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.proof.Figure;
import io.hcp.testbed.proof.Proof;
import io.hcp.testbed.under.UnderClusterExtension;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Proof(
        name = "kms",
        shows = "all objects move to a KMS v2 plugin beside the API server, and back",
        minutes = 20,
        programs = {"kubelet", "kube-proxy", "coredns", "metallb-controller", "metallb-speaker", "kubectl"},
        root = true)
class KmsProof {
    private static final String NAMESPACE = "tenants";
    private static final String IMAGE = "example.com/kms-plugin:1";
    private static final String SOCKET = "/var/run/kms/kms.sock";
    private static final Pattern PREFIX = Pattern.compile("k8s:enc:\\w+:v\\d:([-\\w]+):");
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Rotation KEYS =
            Rotation.builder().addKey(RotatedKey.ENCRYPTION_KEYS).build();
    private static final TenantControlPlane LOCAL = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion(Programs.KUBERNETES_VERSION)
            .controlPlane(c -> c.replicas(1))
            .kubernetes(k -> k.encryptionAtRest(e -> e.addResource("*.*")))
            .build();
    private static final TenantControlPlane BESIDE = LOCAL.withControlPlane(
            c -> c.kmsPlugin(p -> p.image(IMAGE).addArg(SOCKET).socket(SOCKET).secretName("kms")));
    private static final TenantControlPlane KMS =
            BESIDE.withKubernetes(k -> k.encryptionAtRest(e -> e.kms(true).addResource("*.*")));
    private static final String DEFINITION = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: widgets.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {plural: widgets, kind: Widget}
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
            """;

    @RegisterExtension
    static final UnderClusterExtension UNDER = UnderClusterExtension.shared(o -> o.nodes(1));

    @Test
    void allObjects_movedToKmsAndBack_areRead(@TempDir Path directory, TestReporter reporter) throws IOException {
        UNDER.cluster().importImage(Image.of(IMAGE, build(directory), "kms-plugin"));
        Tenants.createNamespace(UNDER.cluster().client(), NAMESPACE);
        UNDER.cluster()
                .client()
                .secrets()
                .inNamespace(NAMESPACE)
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("kms")
                        .endMetadata()
                        .withType("hcp.io/kms")
                        .addToStringData("KEY", UUID.randomUUID().toString())
                        .build())
                .create();
        try (Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, "kms")) {
            HostedControlPlanes hcp = tenants.hcp();
            hcp.install();
            ControlPlane tenant = hcp.apply(LOCAL).awaitReady(LIMIT);
            try (Kubectl kubectl = new Kubectl(tenant.kubeconfig(k -> {}))) {
                String unused = kubectl.apply(DEFINITION).orThrow()
                        + kubectl.run("wait", "crd/widgets.example.com", "--for=condition=Established")
                                .orThrow()
                        + kubectl.apply("{apiVersion: example.com/v1, kind: Widget, metadata: {name: one}}")
                                .orThrow();

                hcp.apply(KMS).awaitReady(LIMIT);
                hcp.rotations().start("acme", KEYS).await(LIMIT);
                Map<String, Long> inKms = stored(tenant);
                hcp.apply(BESIDE).awaitReady(LIMIT);
                hcp.rotations().start("acme", KEYS).await(LIMIT);
                hcp.apply(LOCAL).awaitReady(LIMIT);
                Map<String, Long> back = stored(tenant);

                assertThat(inKms).containsOnlyKeys("kms-1");
                assertThat(back).containsOnlyKeys("secretbox-3");
                assertThat(kubectl.run("get", "widgets", "--output=name").orThrow())
                        .contains("one");
                Figure.publish(
                        reporter,
                        "encrypted objects in etcd by key: " + inKms + ", then " + back + "; read without the plugin");
            }
        }
    }

    /** Counts the values in etcd by the key that has encrypted them. */
    private static Map<String, Long> stored(ControlPlane tenant) throws IOException {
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
                if (prefix.lookingAt()) {
                    counts.merge(prefix.group(1), 1L, Long::sum);
                }
            }
        }
        return counts;
    }

    /** With the dependencies of the Kubernetes release. */
    private static Path build(Path directory) throws IOException {
        for (String file : List.of("go.mod", "go.sum")) {
            copy(
                    "/io/hcp/core/internal/component/kubernetes-" + Programs.KUBERNETES_VERSION + "/" + file,
                    directory.resolve(file));
        }
        copy("kms-plugin.go", directory.resolve("main.go"));
        Path program = directory.resolve("kms-plugin");
        String unused = CommandLine.run(
                        LIMIT,
                        Map.of("CGO_ENABLED", "0"),
                        List.of("go", "build", "-C", directory.toString(), "-trimpath", "-o", program.toString(), "."))
                .orThrow();
        return program;
    }

    private static void copy(String resource, Path target) throws IOException {
        try (InputStream in = Objects.requireNonNull(KmsProof.class.getResourceAsStream(resource), resource)) {
            Files.copy(in, target);
        }
    }
}
