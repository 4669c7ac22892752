package io.hcp.e2e.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.ControlPlane;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.catalog.Release;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.component.Program;
import io.hcp.core.internal.worker.Addons;
import io.hcp.core.internal.worker.KubeadmJoinResources;
import io.hcp.e2e.runner.Checkout;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the objects that the library writes for nodes with those that kubeadm of the same minor writes.
 * {@code kubeadm-differences-MINOR.txt} lists the expected differences, and {@code -Dhcp.goldens=write} regenerates it.
 */
@EndToEnd(
        name = "kubeadm-objects",
        method = "Compares the objects that joining nodes read with those that kubeadm writes")
class KubeadmObjectsE2E {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Set<String> NOTHING = Set.of("null", "false", "0", "0s");
    private static final Path LISTS = Checkout.TOP.resolve("hcp-e2e/src/test/resources/io/hcp/e2e/workers");

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = Programs.KUBERNETES_VERSION)
    void objects_kubeadm_writesTheSame(String version, TestReporter reporter) throws IOException {
        Release release =
                ReleaseCatalog.bundled().find(KubernetesVersion.parse(version)).orElseThrow();
        try (HostedControlPlanes hcp = HostedControlPlanes.local(o -> o.dataDirectory(directory.resolve("hcp")))) {
            ControlPlane made = hcp.apply(TenantControlPlane.builder()
                            .name("acme")
                            .kubernetesVersion(version)
                            .build())
                    .awaitReady(LIMIT);
            Path config = Files.writeString(directory.resolve("admin.conf"), made.kubeconfig(k -> k.user("jane")));
            List<TenantObject> objects = objects(hcp.get("acme").orElseThrow(), release);
            SortedMap<String, String> ours = new TreeMap<>();
            SortedMap<String, String> theirs = new TreeMap<>();
            try (Kubectl kubectl = new Kubectl(Files.readString(config))) {
                made.joinToken(Duration.ofHours(1));
                for (TenantObject object : objects) {
                    var _ = kubectl.apply(object.json()).orThrow();
                }
                objects.forEach(object -> ours.putAll(Fields.of(kubectl, object)));
                objects.stream()
                        .filter(object -> !object.collection().endsWith("/services"))
                        .forEach(object ->
                                kubectl.run("delete", "--raw", object.path()).orThrow());
                kubeadm(version, config, made.endpoint().getPort());
                objects.forEach(object -> theirs.putAll(Fields.of(kubectl, object)));
            } finally {
                hcp.delete("acme").await(LIMIT);
            }
            List<String> differences = differences(ours, theirs);
            differences.forEach(line -> System.out.println("  " + line));
            Path list = LISTS.resolve("kubeadm-differences-" + release.minor() + ".txt");
            if (System.getProperty("hcp.goldens", "").equals("write")) {
                Files.createDirectories(LISTS);
                Files.write(list, differences);
            }
            assertThat(differences).containsExactlyElementsOf(Files.readAllLines(list));
            Figure.publish(
                    reporter,
                    "with kubeadm %s, %d fields of %d objects were compared; all %d differences are in the expected list"
                            .formatted(version, ours.size(), objects.size(), differences.size()));
        }
    }

    private static List<TenantObject> objects(ControlPlane made, Release release) {
        TenantControlPlane tenant =
                made.spec().withAddons(addons -> addons.coreDns(true).kubeProxy(true));
        List<TenantObject> objects = new ArrayList<>(
                new KubeadmJoinResources(tenant, release, made.endpoint()).objects("compared by who joins"));
        objects.removeIf(object -> object.name().equals("cluster-info"));
        new Addons(tenant, release, made.endpoint(), Blueprint.RENDER_REVISION)
                .objects(Optional.empty()).stream()
                        .filter(object ->
                                objects.stream().noneMatch(known -> known.path().equals(object.path())))
                        .forEach(objects::add);
        return objects;
    }

    private void kubeadm(String version, Path config, int port) throws IOException {
        Program program = new Program("kubeadm", version);
        String kubeadm = Programs.provide(List.of(program)).get(program) + "";
        Path specified = Files.writeString(directory.resolve("kubeadm.yaml"), kubeadmConfiguration(version, port));
        for (String phase : List.of("upload-config all", "bootstrap-token", "addon all")) {
            List<String> words = new ArrayList<>(List.of(kubeadm, "init", "phase"));
            words.addAll(List.of(phase.split(" ")));
            words.addAll(List.of("--config=" + specified, "--kubeconfig=" + config));
            CommandLine.Result output = CommandLine.run(LIMIT, Map.of(), words);
            // Ignore the exit code: kubeadm's last action is to mark this machine's Node, which does not exist.
            assertThat(output.output()).as(phase).doesNotContain("unknown flag");
            output.output().lines().filter(line -> line.contains("rror")).forEach(System.out::println);
        }
    }

    private static String kubeadmConfiguration(String version, int port) {
        return """
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: InitConfiguration
            localAPIEndpoint: {advertiseAddress: 192.0.2.1, bindPort: %2$d}
            nodeRegistration: {criSocket: "unix:///run/containerd/containerd.sock"}
            ---
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            kubernetesVersion: v%1$s
            controlPlaneEndpoint: "127.0.0.1:%2$d"
            networking: {podSubnet: 10.244.0.0/16}
            """.formatted(version, port);
    }

    private static List<String> differences(SortedMap<String, String> ours, SortedMap<String, String> theirs) {
        TreeSet<String> paths = new TreeSet<>(ours.keySet());
        paths.addAll(theirs.keySet());
        Set<String> known =
                theirs.keySet().stream().map(KubeadmObjectsE2E::object).collect(Collectors.toSet());
        return paths.stream()
                .filter(path -> !said(ours.get(path)).equals(said(theirs.get(path))))
                .map(path -> known.contains(object(path))
                        ? path + ": " + shown(ours.get(path)) + ", kubeadm " + shown(theirs.get(path))
                        : object(path) + ": kubeadm has none")
                .distinct()
                .toList();
    }

    private static String object(String path) {
        return path.substring(0, path.indexOf('.'));
    }

    /** Treats null, false and zero as unset. */
    private static String said(@Nullable String value) {
        return value == null || NOTHING.contains(value) ? "" : value;
    }

    private static String shown(@Nullable String value) {
        return value == null
                ? "unset"
                : value.lines().findFirst().orElse("\"\"").replaceFirst("(https://127\\.0\\.0\\.1):\\d+", "$1:PORT");
    }
}
