package io.hcp.e2e.nightly.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.ControlPlane;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.UnderClusterExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "creation-burst",
        method = "Creates ten tenants at once, then ten more, and writes to each while the others still start")
class CreationBurstE2E {
    private static final int BURST = 10;
    private static final int WRITES = 25;
    private static final List<String> NAMESPACES = List.of("east", "west");
    private static final Duration LIMIT = Duration.ofMinutes(25);

    @RegisterExtension
    static final UnderClusterExtension UNDER =
            UnderClusterExtension.shared(options -> options.nodes(3).volumesPerNode(BURST * NAMESPACES.size()));

    @Test
    void apply_tenTenantsAtOnce_eachAcceptsWritesOnceReady(@TempDir Path directory, TestReporter reporter)
            throws IOException {
        Path objects = Files.writeString(directory.resolve("objects.yaml"), configMaps());
        int running = 0;
        for (String namespace : NAMESPACES) {
            Tenants.createNamespace(UNDER.cluster().client(), namespace);
            try (Tenants tenants = new Tenants(UNDER.cluster(), namespace, namespace)) {
                tenants.hcp().install();
                long begun = System.nanoTime();
                List<ControlPlane> created = IntStream.range(0, BURST)
                        .mapToObj(number -> tenants.hcp().apply(spec(namespace + number)))
                        .toList();
                for (ControlPlane plane : created) {
                    CommandLine.Result written = write(plane.awaitReady(LIMIT), objects);
                    assertThat(written.exitCode())
                            .as("writing to %s: %s", plane.spec().name(), written.output())
                            .isZero();
                }
                long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
                Figure.publish(
                        reporter,
                        "with %d tenants already running, %d new ones were ready and had accepted writes after %d s"
                                .formatted(running, BURST, seconds));
            }
            running += BURST;
        }
    }

    private static TenantControlPlane spec(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .controlPlane(plane -> plane.replicas(1))
                .build();
    }

    private static String configMaps() {
        return IntStream.range(0, WRITES)
                .mapToObj("---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: object-%d}}\n"::formatted)
                .collect(Collectors.joining());
    }

    private static CommandLine.Result write(ControlPlane plane, Path objects) {
        try (Kubectl kubectl = new Kubectl(plane.kubeconfig(k -> k.user("jane")))) {
            return kubectl.run(LIMIT, "create", "--validate=false", "-f", objects.toString());
        }
    }
}
