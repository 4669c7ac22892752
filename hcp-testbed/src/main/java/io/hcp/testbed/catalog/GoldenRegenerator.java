package io.hcp.testbed.catalog;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.testbed.CommandLine;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Regenerates the golden file of kubeadm's output for one Kubernetes minor version. */
public final class GoldenRegenerator {

    private GoldenRegenerator() {}

    /**
     * Writes the golden file into the source tree, with the flags, certificates, kubeconfigs and defaults that the real
     * kubeadm generates. Missing binaries are built. The output is reproducible for the same kubeadm.
     *
     * @param top the root of the source tree
     * @param minor for example {@code 1.36}
     * @param out receives the changed lines
     * @throws IOException if a file cannot be written
     */
    public static void regenerate(Path top, String minor, PrintStream out) throws IOException {
        KubernetesVersion version = ReleasePrograms.newest(minor);
        ReleasePrograms programs = new ReleasePrograms(version, CatalogRegenerator.knownEtcd(version));
        Path directory = Files.createTempDirectory("hcp-golden-").toRealPath();
        try {
            String header = "# What kubeadm " + version
                    + " makes of one control plane; by examples/run regenerate-goldens " + minor + "\n\n";
            SourceText.replace(
                    top.resolve(
                            "hcp-testbed/src/test/resources/io/hcp/testbed/catalog/kubeadm-%s.txt".formatted(minor)),
                    header + KubeadmFacts.collect(programs, directory),
                    out);
        } finally {
            CommandLine.run(Duration.ofMinutes(1), Map.of(), List.of("rm", "-rf", directory.toString()))
                    .orThrow();
        }
    }
}
