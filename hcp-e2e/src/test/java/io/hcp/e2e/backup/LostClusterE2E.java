package io.hcp.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.api.ControlPlane;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.SnapshotBucket;
import io.hcp.core.SnapshotKey;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.datastore.s3.S3Bucket;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.bucket.ObjectStore;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.UnderClusterExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(name = "lost-cluster", method = "Recovers 20 tenants from an S3 bucket into an empty under cluster")
class LostClusterE2E {
    private static final int TENANTS = Integer.getInteger("hcp.tenants", 20);
    private static final int WRITES = 25;
    private static final List<String> NAMESPACES = List.of("east", "west");
    private static final Duration LIMIT = Duration.ofMinutes(25);
    private static final SnapshotKey KEY = SnapshotKey.generate();

    @RegisterExtension
    static final UnderClusterExtension UNDER =
            UnderClusterExtension.shared(options -> options.nodes(3).volumesPerNode(TENANTS));

    private record Known(String namespace, String name, String kubeconfig) {}

    private static HostedControlPlanes open(UnderCluster cluster, String namespace) {
        return HostedControlPlanes.on(
                KubernetesBackend.using(cluster.client()).inNamespace(namespace).etcd(new GrpcEtcdConnector()));
    }

    private static String hostname(String tenant) {
        return tenant + ".tenants.example.com";
    }

    /**
     * The host name does not resolve, so kubectl connects to the IP address and verifies the certificate against the
     * name.
     */
    private static String kubectl(Known tenant, HostedControlPlanes hcp, String... arguments) {
        NetworkProfile network = hcp.get(tenant.name()).orElseThrow().spec().networkProfile();
        try (Kubectl kubectl = new Kubectl(tenant.kubeconfig())) {
            Stream<String> place = Stream.of(
                    "--server=https://" + network.address().orElseThrow() + ":6443",
                    "--tls-server-name=" + hostname(tenant.name()));
            return kubectl.run(LIMIT, Stream.concat(place, Stream.of(arguments)).toArray(String[]::new))
                    .orThrow();
        }
    }

    @Test
    void recover_emptyUnderCluster_hasAllTenantsWithTheirData(@TempDir Path directory, TestReporter reporter)
            throws IOException {
        try (ObjectStore store = new ObjectStore("127.0.0.1");
                S3Bucket bucket =
                        store.folder(ObjectStore.BUCKET + "/site", store.url()).build()) {
            UnderCluster lost = UNDER.cluster();
            try (HostedControlPlanes installer = open(lost, "default")) {
                installer.install();
            }
            CompletableFuture<Void> deleted = CompletableFuture.runAsync(
                    () -> snapshotRestoreAndDelete(lost, bucket.folder("default"), directory.resolve("default")),
                    Thread.ofPlatform()::start);
            List<Known> tenants = createTenants(lost, bucket, directory);
            deleted.join();
            UNDER.stop();
            UnderCluster empty = UNDER.cluster();
            Map<String, String> environment = new HashMap<>(store.environment());
            environment.put("KUBECONFIG", empty.kubeconfigFile().toString());
            List<String> command = List.of(
                    System.getProperty("java.home") + "/bin/java",
                    "-XX:TieredStopAtLevel=1",
                    "--enable-native-access=ALL-UNNAMED",
                    "-Djava.io.tmpdir=" + directory,
                    "-cp",
                    Jvm.classPath(),
                    "io.hcp.operator.Main",
                    "recover",
                    "--bucket=s3://" + ObjectStore.BUCKET + "/site",
                    "--bucket-endpoint=" + store.url(),
                    "--identity=" + Files.writeString(directory.resolve("key.txt"), KEY.identity() + "\n"));

            long begun = System.nanoTime();
            String output = CommandLine.run(LIMIT, environment, command).orThrow();
            long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();

            output.lines().filter(line -> !line.startsWith("[")).forEach(line -> System.out.println("  " + line));
            assertThat(output).contains("{RESTORED=" + TENANTS + ", DELETED=1}");
            for (Known tenant : tenants) {
                try (HostedControlPlanes hcp = open(empty, tenant.namespace())) {
                    assertThat(kubectl(tenant, hcp, "get", "configmaps", "-o", "name")
                                    .lines())
                            .filteredOn(name -> name.contains("/" + tenant.name() + "-"))
                            .hasSize(WRITES);
                }
            }
            assertThat(CommandLine.run(LIMIT, environment, command).orThrow())
                    .contains("{PRESENT=" + TENANTS + ", DELETED=1}");
            Figure.publish(
                    reporter,
                    "%d tenants in %d namespaces were ready at new addresses %d s after one `recover` command; their old kubeconfigs read all %d acknowledged objects; a deleted tenant was skipped; a second run changed nothing"
                            .formatted(TENANTS, NAMESPACES.size(), seconds, TENANTS * WRITES));
        }
    }

    /**
     * Snapshots, restores and deletes an extra tenant through the bucket, as the operator does. Recovery must skip it.
     */
    private static void snapshotRestoreAndDelete(UnderCluster cluster, S3Bucket folder, Path spool) {
        try (HostedControlPlanes hcp = open(cluster, "default");
                Kubectl under = new Kubectl(cluster.kubeconfig())) {
            hcp.maintain(SnapshotBucket.in(folder, spool));
            hcp.apply(TenantControlPlane.builder()
                            .name("gone")
                            .kubernetesVersion(Programs.KUBERNETES_VERSION)
                            .controlPlane(plane -> plane.replicas(1))
                            .build())
                    .awaitReady(LIMIT);
            new NamespaceSecrets(cluster.client(), "default").write("opener", "identity", KEY.identity());
            Map<String, String> requests = new LinkedHashMap<>();
            requests.put("TenantSnapshot", "recipient: " + KEY.recipient());
            requests.put("TenantOperation", "restore: {snapshot: one, identity: {secretName: opener}}");
            requests.forEach((kind, spec) -> {
                under.apply(
                                "---\n{apiVersion: hcp.io/v1alpha1, kind: %s, metadata: {name: one}, spec: {tenant: gone, %s}}"
                                        .formatted(kind, spec))
                        .orThrow();
                under.run(LIMIT, "wait", kind + "/one", "--for=jsonpath={.status.phase}=Done", "--timeout=15m")
                        .orThrow();
            });
            hcp.delete("gone").await(LIMIT);
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> folder.list("gone-").stream().anyMatch(name -> name.endsWith(".deleted")));
        }
    }

    /** Creates tenants with load balancer addresses from a range that the second under cluster does not have. */
    private static List<Known> createTenants(UnderCluster cluster, S3Bucket bucket, Path directory) throws IOException {
        List<Known> tenants = new ArrayList<>();
        for (String namespace : NAMESPACES) {
            Tenants.createNamespace(cluster.client(), namespace);
            if (tenants.isEmpty()) {
                cluster.addLoadBalancers("10.100.203.0/24", namespace);
            }
            try (HostedControlPlanes hcp = open(cluster, namespace)) {
                SnapshotBucket snapshots = SnapshotBucket.in(bucket.folder(namespace), directory.resolve(namespace));
                List<ControlPlane> created = IntStream.range(0, TENANTS / NAMESPACES.size())
                        .mapToObj(number -> namespace + number)
                        .map(name -> hcp.apply(TenantControlPlane.builder()
                                .name(name)
                                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                                .controlPlane(plane -> plane.replicas(1))
                                .networkProfile(network -> network.hostname(hostname(name)))
                                .build()))
                        .toList();
                for (ControlPlane plane : created) {
                    Known tenant = new Known(
                            namespace,
                            plane.spec().name(),
                            plane.awaitReady(LIMIT).kubeconfig(k -> k.user("jane")));
                    String objects = IntStream.range(0, WRITES)
                            .mapToObj(number -> "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: %s-%d}}\n"
                                    .formatted(tenant.name(), number))
                            .collect(Collectors.joining());
                    var _ = kubectl(
                            tenant,
                            hcp,
                            "create",
                            "--validate=false",
                            "-f",
                            Files.writeString(directory.resolve("objects.yaml"), objects)
                                    .toString());
                    System.out.println("  " + snapshots.take(plane, KEY.recipient()));
                    tenants.add(tenant);
                }
            }
        }
        return tenants;
    }
}
