package io.hcp.core.internal.cluster.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hcp.core.HostedControlPlanes;
import io.hcp.testbed.CommandLine.Result;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.Kstatus;
import io.hcp.testbed.maintain.StandInCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tenants that the real kubectl applies from a file, on a real API server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GitOpsIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final StandInCluster cluster = new StandInCluster();
    private final HostedControlPlanes hcp = cluster.open();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @BeforeAll
    void maintain() {
        hcp.maintain();
    }

    @AfterAll
    void close() {
        hcp.close();
        cluster.close();
    }

    /** Records each status that a tool watching the tenant sees, without repetitions. */
    private final class SeenStatuses implements Watcher<GenericKubernetesResource>, AutoCloseable {
        private final KubernetesSerialization json = new KubernetesSerialization();
        private final List<String> seen = new CopyOnWriteArrayList<>();
        private final AutoCloseable watch;

        SeenStatuses(String name) {
            watch = cluster.client()
                    .genericKubernetesResources("hcp.io/v1alpha1", "TenantControlPlane")
                    .inNamespace(StandInCluster.NAMESPACE)
                    .withName(name)
                    .watch(this);
        }

        @Override
        @SuppressWarnings("unchecked")
        public void eventReceived(Action action, GenericKubernetesResource object) {
            String status = Kstatus.of(json.unmarshal(json.asJson(object), Map.class));
            if (seen.isEmpty() || !seen.getLast().equals(status)) {
                seen.add(status);
            }
        }

        @Override
        public void onClose(WatcherException cause) {}

        List<String> untilCurrent() {
            await().atMost(LIMIT).until(() -> !seen.isEmpty() && seen.getLast().equals("Current"));
            return List.copyOf(seen);
        }

        @Override
        public void close() {
            try {
                watch.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Durations, quantities and lists are deliberately not in the library's canonical form. */
    private static String file(String name, int level) {
        return """
            apiVersion: hcp.io/v1alpha1
            kind: TenantControlPlane
            metadata:
              name: %s
              namespace: tenants
              labels: {team: a}
            spec:
              kubernetes:
                version: %s
                admissionPlugins:
                  enabled: [PodNodeSelector, AlwaysPullImages]
              networkProfile:
                exposure: ClusterIP
                certSANs: [z.acme.example, a.acme.example]
              controlPlane:
                replicas: 1
                apiServer:
                  extraArgs: {v: "%d", event-ttl: 90m}
                  resources:
                    requests: {memory: 1024Mi, cpu: 1000m}
              pki: {leafValidity: 8760h}
            """.formatted(name, Programs.KUBERNETES_VERSION, level);
    }

    private Result kubectl(String verb, String file, List<String> flags) {
        try {
            List<String> words = new ArrayList<>(List.of(verb));
            words.addAll(flags);
            words.add("--filename=" + Files.writeString(directory.resolve("tenant.yaml"), file));
            return cluster.kubectl().run(words.toArray(String[]::new));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private void awaitCondition(String name, String condition) {
        var _ = cluster.kubectl()
                .run(
                        LIMIT,
                        "wait",
                        "tcp/" + name,
                        "--namespace=" + StandInCluster.NAMESPACE,
                        "--for=condition=" + condition,
                        "--timeout=" + LIMIT.toSeconds() + "s")
                .orThrow();
    }

    private String runningLevel(String name) {
        return cluster.kubectl()
                .run("get", "deployment", name, "--namespace=" + StandInCluster.NAMESPACE, "--output=yaml")
                .orThrow()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("- --v="))
                .findFirst()
                .orElse("");
    }

    private void assertApplies(String name, List<String> flags) {
        try (SeenStatuses statuses = new SeenStatuses(name)) {
            var _ = kubectl("apply", file(name, 2), flags).orThrow();
            awaitCondition(name, "Ready");
            assertThat(statuses.untilCurrent()).containsExactly("InProgress", "Current");
        }
        assertIsUnchanged(file(name, 2), flags);

        try (SeenStatuses statuses = new SeenStatuses(name)) {
            await().until(() -> !statuses.seen.isEmpty());
            var _ = kubectl("apply", file(name, 3), flags).orThrow();
            awaitCondition(name, "Ready");
            assertThat(runningLevel(name)).isEqualTo("- --v=3");
            assertThat(statuses.untilCurrent()).containsExactly("Current", "InProgress", "Current");
        }
        assertIsUnchanged(file(name, 3), flags);
    }

    private void assertIsUnchanged(String file, List<String> flags) {
        for (String verb : List.of("diff", "apply", "diff")) {
            Result result = kubectl(verb, file, flags);
            assertThat(result.exitCode())
                    .as("kubectl %s: %s", verb, result.output())
                    .isZero();
        }
    }

    @Test
    void serverSideApply_ofAFile_isReconciledAndLeftAsItIs() {
        assertApplies("acme", List.of("--server-side"));
    }

    @Test
    void clientSideApply_ofAFile_isReconciledAndLeftAsItIs() {
        assertApplies("beta", List.of());
    }
}
