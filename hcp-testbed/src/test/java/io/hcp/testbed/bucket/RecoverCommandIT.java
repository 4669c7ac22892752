package io.hcp.testbed.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Secret;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.CrdStatus;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.SnapshotBucket;
import io.hcp.core.SnapshotKey;
import io.hcp.datastore.s3.S3Bucket;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.UnderApi;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code hcp-operator recover} as a process against a real S3 server and a real API server. The snapshots come from a
 * simulated cluster. The API server has no nodes, so a restore stops where it needs pods; the end-to-end tests cover the rest.
 */
@Tag("data-safety")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class RecoverCommandIT {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final SnapshotKey KEY = SnapshotKey.generate();
    private static final String SITE = ObjectStore.BUCKET + "/site";

    private final ObjectStore store = new ObjectStore("127.0.0.1");
    private final UnderApi under = new UnderApi();
    private final UnderWorld lost = new UnderWorld();
    private final Map<String, String> environment = new HashMap<>(store.environment());

    private Path directory;
    private String olderSnapshot;
    private String newerSnapshot;
    private Instant betweenSnapshots;
    private TenantControlPlane acme;

    /** Namespace east has the tenant acme and the deleted tenant gone; namespace west has globe. */
    @BeforeAll
    void fillBucket(@TempDir Path temporary) throws IOException {
        directory = temporary;
        environment.put(
                "KUBECONFIG",
                Files.writeString(directory.resolve("kubeconfig"), under.kubeconfig())
                        .toString());
        try (HostedControlPlanes hcp = InMemoryPods.on(lost.open());
                S3Bucket site = store.folder(SITE, store.url()).build()) {
            SnapshotBucket east = SnapshotBucket.in(site.folder("east"), directory.resolve("east"));
            ControlPlane tenant = create(hcp, "acme");
            acme = tenant.spec();
            olderSnapshot = east.take(tenant, KEY.recipient());
            betweenSnapshots = advanceClock();
            var _ = advanceClock();
            newerSnapshot = east.take(tenant, KEY.recipient());
            var _ = east.take(create(hcp, "gone"), KEY.recipient());
            DateTimeFormatter time =
                    DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
            site.folder("east").mark("gone-" + time.format(advanceClock()) + ".deleted");
            var _ = SnapshotBucket.in(site.folder("west"), directory.resolve("west"))
                    .take(create(hcp, "globe"), KEY.recipient());
        }
    }

    @AfterAll
    void stop() {
        under.close();
        store.close();
    }

    private Instant advanceClock() {
        lost.time().pause(Duration.ofMinutes(1));
        return lost.time().instant();
    }

    private static ControlPlane create(HostedControlPlanes hcp, String name) {
        return hcp.apply(TenantControlPlane.builder()
                        .name(name)
                        .kubernetesVersion(Programs.KUBERNETES_VERSION)
                        .networkProfile(network -> network.exposure(ExposureType.CLUSTER_IP))
                        .build())
                .awaitReady(LIMIT);
    }

    private List<String> command(SnapshotKey key, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                Objects.requireNonNull(System.getProperty("java.class.path")),
                "io.hcp.operator.Main",
                "recover",
                "--bucket=s3://" + SITE,
                "--bucket-endpoint=" + store.url(),
                "--identity=" + Files.writeString(directory.resolve("key.txt"), key.identity() + "\n")));
        command.addAll(List.of(arguments));
        return command;
    }

    private CommandLine.Result recover(SnapshotKey key, String... arguments) throws IOException {
        return CommandLine.run(LIMIT, environment, command(key, arguments));
    }

    private List<String> namespaces() {
        return under.client().namespaces().list().getItems().stream()
                .map(namespace -> namespace.getMetadata().getName())
                .toList();
    }

    private KubernetesBackend backend(String namespace) {
        return KubernetesBackend.using(under.client()).inNamespace(namespace);
    }

    @Test
    void dryRun_wholeBucket_listsTheNewestSnapshotsAndCreatesNoNamespace() throws IOException {
        List<String> before = namespaces();

        assertThat(recover(KEY, "--dry-run").orThrow())
                .contains(
                        "Tenants of namespace east: 2",
                        "PLANNED  acme  " + newerSnapshot,
                        "DELETED  gone",
                        "Tenants of namespace west: 1",
                        "{PLANNED=2, DELETED=1}");
        assertThat(namespaces()).isEqualTo(before);
    }

    private String hcp(String arguments) throws IOException {
        List<String> command = new ArrayList<>(command(KEY));
        command.subList(command.indexOf("io.hcp.operator.Main"), command.size()).clear();
        command.addAll(List.of("-Duser.home=" + directory, "io.hcp.cli.Hcp", "--namespace=east"));
        command.addAll(List.of(arguments.split(" ", -1)));
        command.addAll(List.of("--bucket=s3://" + SITE, "--bucket-endpoint=" + store.url()));
        return CommandLine.run(LIMIT, environment, command).orThrow();
    }

    @Test
    void hcp_bucketOfTheOperator_listsVerifiesAndPlansItsSnapshots() throws IOException {
        String identity = " --identity=" + directory.resolve("key.txt");

        assertThat(hcp("snapshot list acme").lines()).containsExactly(olderSnapshot, newerSnapshot);
        assertThat(hcp("snapshot verify " + olderSnapshot + identity)).contains("The snapshot is intact");
        assertThat(hcp("recover --dry-run" + identity)).contains("PLANNED  acme  " + newerSnapshot, "DELETED  gone");
    }

    @Test
    void dryRun_before_choosesTheEarlierSnapshot() throws IOException {
        assertThat(recover(KEY, "--dry-run", "--before=" + betweenSnapshots, "east")
                        .orThrow())
                .contains("PLANNED  acme  " + olderSnapshot, "{PLANNED=1}");
    }

    @Test
    void dryRun_deletedTenantIsNamed_plansOnlyThatTenant() throws IOException {
        assertThat(recover(KEY, "--dry-run", "east/gone").orThrow()).contains("PLANNED  gone", "{PLANNED=1}");
    }

    @Test
    void recover_namespaceWithoutSnapshots_failsAndDoesNotCreateIt() throws IOException {
        CommandLine.Result result = recover(KEY, "north");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("has no snapshots of these namespaces");
        assertThat(namespaces()).doesNotContain("north");
    }

    @Test
    void recover_wrongKey_failsWithoutCreatingTheTenantOrShowingTheKey() throws IOException {
        SnapshotKey wrong = SnapshotKey.generate();

        CommandLine.Result result = recover(wrong, "west");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("FAILED   globe", "{FAILED=1}").doesNotContain(wrong.identity());
        try (HostedControlPlanes hcp = HostedControlPlanes.on(backend("west"))) {
            assertThat(hcp.list()).isEmpty();
        }
    }

    @Test
    void recover_emptyCluster_createsCrdsNamespaceAndTheTenantWithItsIdAndCa() throws IOException {
        Path log = directory.resolve("recover.log");
        ProcessBuilder builder = new ProcessBuilder(command(KEY, "--new-addresses", "east"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        Process recover = builder.start();
        try {
            await().atMost(LIMIT).until(() -> restoredCa() != null || !recover.isAlive());
        } finally {
            recover.destroyForcibly().onExit().join();
        }

        Map<String, String> ca =
                Objects.requireNonNull(restoredCa(), Files.readString(log)).getData();
        assertThat(ca).containsKeys("tls.crt", "tls.key");
        assertThat(ca)
                .isEqualTo(Objects.requireNonNull(lost.objects().get("Secret acme-ca"))
                        .object("data"));
        assertThat(backend("east").checkCrds()).isNotEmpty().allMatch(crd -> crd.state() == CrdStatus.State.CURRENT);
        assertThat(under.client()
                        .namespaces()
                        .withName("east")
                        .require()
                        .getMetadata()
                        .getLabels())
                .containsEntry("hcp.io/tenants", "true");
        try (HostedControlPlanes hcp = HostedControlPlanes.on(backend("east"))) {
            assertThat(hcp.list())
                    .extracting(tenant -> tenant.spec().tenantId())
                    .containsExactly(acme.tenantId());
        }
    }

    private @Nullable Secret restoredCa() {
        return under.client().secrets().inNamespace("east").withName("acme-ca").get();
    }
}
