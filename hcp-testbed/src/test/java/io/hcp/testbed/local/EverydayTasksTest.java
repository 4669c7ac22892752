package io.hcp.testbed.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hcp.api.TenantSummary;
import io.hcp.api.model.DataStore;
import io.hcp.core.OperatorClient;
import io.hcp.core.SnapshotDirectory;
import io.hcp.testbed.fake.FakeCluster;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the examples of the guide "Everyday tasks", and runs them in order on a simulated cluster. */
class EverydayTasksTest {
    private static final Path GUIDE = Path.of("../docs/java/everyday-tasks.md");

    private static List<String> blocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(GUIDE))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    @Test
    void examples_haveAtMostFiveLines() throws IOException {
        assertThat(blocks("java"))
                .hasSizeGreaterThan(15)
                .allSatisfy(example -> assertThat(example.lines()).hasSizeLessThanOrEqualTo(5));
    }

    @Test
    void examples_inOrder_doWhatTheGuideSays(@TempDir Path classes, @TempDir Path snapshots) throws Exception {
        String examples = blocks("java").stream()
                .map(example -> example.replace(
                                "KubernetesBackend.using(client).inNamespace(\"tenants\")", "cluster.backend()")
                        .replace(
                                "OperatorClient.using(client, \"tenants\", \"more-tenants\")",
                                "OperatorClient.on(cluster.backends())"))
                .collect(Collectors.joining("}\n{\n", "{\n", "}\n"));
        assertThat(Compilation.messages("Tasks", program(examples), classes)).isEmpty();

        try (FakeCluster cluster = FakeCluster.start("tenants", "more-tenants");
                URLClassLoader loader = new URLClassLoader(
                        new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
                OperatorClient client = OperatorClient.on(cluster.backends())) {
            DataStore store = cluster.namespace("tenants").addSharedEtcd("shared");

            loader.loadClass("Tasks")
                    .getMethod("run", FakeCluster.class, Path.class, String.class, DataStore.class)
                    .invoke(null, cluster, snapshots, blocks("yaml").get(0), store);

            assertThat(client.summaries(""))
                    .extracting(
                            TenantSummary::name,
                            tenant -> tenant.version().orElseThrow().toString(),
                            TenantSummary::readyReplicas)
                    .containsExactly(tuple("globex", "1.36.3", 2), tuple("acme", "1.37.2", 3));
            assertThat(SnapshotDirectory.at(snapshots).list("acme")).hasSize(1);
        }
    }

    /** The objects that the guide takes for granted. A local variable of an example may hide them. */
    private static String program(String examples) {
        return """
            import io.hcp.api.*;
            import io.hcp.api.client.*;
            import io.hcp.api.model.*;
            import io.hcp.api.plan.*;
            import io.hcp.core.*;
            import io.hcp.testbed.fake.*;
            import java.nio.file.Path;
            import java.time.Duration;
            import java.util.*;

            public class Tasks {
                static HostedControlPlanes hcp;
                static OperatorClient operator;
                static SnapshotKey key = SnapshotKey.generate();
                static TenantControlPlane acme = TenantControlPlane.builder().name("acme").kubernetesVersion("1.36.3").build();

                public static void run(FakeCluster cluster, Path path, String yaml, DataStore dataStore) throws Exception {
                    try (var library = HostedControlPlanes.on(cluster.backend()); var client = OperatorClient.on(cluster.backends())) {
                        hcp = library;
                        operator = client;
                        %s
                    }
                }
            }
            """.formatted(examples);
    }
}
