package io.hcp.e2e.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.cluster.UnderApi;
import io.hcp.testbed.operator.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "cli-start",
        method =
                "Times `hcp get` and `hcp --help` from the archive, alternating with `kubectl get` of the same 20 tenants on a local API server. Medians of 11 runs")
class CliStartE2E {
    private static final int RUNS = 11;
    private static final int TENANTS = 20;
    private static final List<String> COMMANDS =
            List.of("hcp get", "kubectl get tenantcontrolplanes.hcp.io", "hcp --help");

    @Test
    void get_inATerminal_isTimed(@TempDir Path directory, TestReporter reporter) throws IOException {
        try (UnderApi under = new UnderApi()) {
            Terminal terminal = new Terminal(directory, under.kubeconfig()).withCliArchive();
            terminal.run("""
                    kubectl apply --server-side -f hcp-operator/chart/crds
                    kubectl wait crd --all --for=condition=Established
                    for i in $(seq %d); do
                      echo "---"; echo "apiVersion: hcp.io/v1alpha1"; echo "kind: TenantControlPlane"
                      echo "metadata: {name: tenant-$i}"; echo "spec: {kubernetes: {version: 1.36.3}}"
                    done | kubectl create -f -
                    """.formatted(TENANTS));
            double first = seconds(terminal, "hcp get");
            // The program script provides a pseudo-terminal.
            String screen = terminal.run("script -qec 'hcp --help; hcp get' /dev/null");
            System.out.print(screen.indent(4));
            assertThat(screen).contains("support-bundle", "tenant-" + TENANTS);

            double[][] times = new double[COMMANDS.size()][RUNS];
            for (int run = 0; run < RUNS; run++) {
                for (int command = 0; command < COMMANDS.size(); command++) {
                    times[command][run] = seconds(terminal, COMMANDS.get(command));
                }
            }
            double[] medians = Stream.of(times)
                    .mapToDouble(all -> DoubleStream.of(all).sorted().toArray()[RUNS / 2])
                    .toArray();
            Figure.publish(
                    reporter,
                    String.format(
                            Locale.ROOT,
                            "`hcp get` takes %.2f s, %.1f times as long as `kubectl get`, and %.1f s the first time; `hcp --help` takes %.2f s",
                            medians[0],
                            medians[0] / medians[1],
                            first,
                            medians[2]));
            Figure.goalAtMost(reporter, "cli-start.goal-get-seconds", medians[0]);
        }
    }

    /** Uses the shell's clock, so that the test's own polling does not count. */
    private static double seconds(Terminal terminal, String command) {
        return Double.parseDouble(terminal.run(
                                "start=$(date +%s%N); " + command + " > /dev/null; echo $(($(date +%s%N) - start))")
                        .strip())
                / 1e9;
    }
}
