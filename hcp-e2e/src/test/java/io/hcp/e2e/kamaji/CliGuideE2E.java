package io.hcp.e2e.kamaji;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.operator.OperatorCluster;
import io.hcp.testbed.operator.Bundles;
import io.hcp.testbed.operator.Guide;
import io.hcp.testbed.operator.Terminal;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.image.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "cli-guide",
        method =
                "Runs the commands of `docs/getting-started/cli.md` with the archive of `hcp`, and searches the support bundles for every secret of the run. Needs `HCP_KAMAJI_FILES`")
class CliGuideE2E {
    @Test
    void guide_onAnEmptyCluster_works(@TempDir Path directory, TestReporter reporter) throws IOException {
        try (UnderCluster cluster = OperatorCluster.start(2, images())) {
            Terminal terminal =
                    new Terminal(directory, cluster.kubeconfig()).withHelm().withCliArchive();
            assertThat(terminal.attempt("hcp doctor").output()).containsPattern("PROBLEM +CRDs");
            Guide guide = new Guide("getting-started/cli.md", terminal);
            operate(guide);
            assertThat(terminal.run("kubectl -n hcp-system exec deployment/hcp-operator -- hcp -n tenants get"))
                    .containsPattern("shop +1.36.3 ");
            try (RecordedTenant recorded =
                    new RecordedTenant(cluster, Files.createDirectory(directory.resolve("kamaji")))) {
                Set<String> secrets = Bundles.secretsOf(
                        cluster.client().secrets().inAnyNamespace().list().getItems());
                guide.run("Convert a tenant of Kamaji");
                assertThat(guide.run("Adopt it")).contains("tenant/acme adopted", "tenant/acme confirmed");
                assertThat(recorded.serving()).containsExactly("hcp", "hcp");
                Files.writeString(terminal.file("kamaji.kubeconfig"), recorded.kubeconfig());
                terminal.run("kubectl --kubeconfig kamaji.kubeconfig -n shop get configmap/prices secret/card");
                secrets.addAll(issueCredentials(terminal));
                guide.run("Collect a support bundle");
                terminal.run("hcp -n kam support-bundle --file kam.zip");
                secrets.addAll(Bundles.secretsOf(
                        cluster.client().secrets().inAnyNamespace().list().getItems()));
                // Kamaji keeps the tenant's key prefix in a Secret, but it is no credential: hcp has it in the spec.
                secrets.remove(recorded.secret("acme-datastore-config", "DB_SCHEMA"));
                Figure.publish(reporter, "all commands worked; " + search(terminal, secrets));
            }
            guide.run("Delete the tenant");
            guide.assertFinished();
        }
    }

    static List<Image> images() {
        return Stream.concat(
                        Image.ofKubernetes(OperatorCluster.EARLIER_MINOR).stream(), Stream.of(Image.ofTunnelServer()))
                .toList();
    }

    private static void operate(Guide guide) {
        guide.run("Install the operator");
        assertThat(guide.run("Check the cluster")).contains("a new Service got an address", "accept a pod");
        assertThat(guide.run("Create a tenant")).contains("tenant/shop created", "/readyz says ok");
        assertThat(guide.run("Preview a change")).contains("spec.controlPlane.replicas");
        assertThat(guide.run("Upgrade")).contains("Server Version: v1.36.3");
        assertThat(guide.run("Take and verify a snapshot")).contains("The snapshot is intact");
        assertThat(guide.run("Restore it").strip()).endsWith("42");
    }

    /** Returns the credentials that are in files of the user, and not in Secrets. */
    private static Set<String> issueCredentials(Terminal terminal) {
        Set<String> secrets = new HashSet<>(Bundles.secretsIn(
                terminal.run("cat kubeconfig shop.kubeconfig snapshots.key; hcp kubeconfig shop --role view")));
        secrets.add(terminal.run("hcp join-command shop").replaceFirst("(?s).*--token[ =](\\S+).*", "$1"));
        return secrets;
    }

    private static String search(Terminal terminal, Set<String> secrets) throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (String name : List.of("tenants.zip", "kam.zip")) {
            Map<String, String> bundle = Bundles.read(terminal.file(name));
            assertThat(bundle.get("missing.txt")).isEmpty();
            assertThat(bundle.keySet())
                    .anyMatch(file -> file.endsWith(".kube-apiserver.log"))
                    .anyMatch(file -> file.endsWith(".operator.log"));
            bundle.forEach((file, text) -> files.put(name + "/" + file, text));
        }
        Bundles.assertHasNone(files, secrets);
        return "the %d files of two support bundles have none of the run's %d secrets"
                .formatted(files.size(), secrets.size());
    }
}
