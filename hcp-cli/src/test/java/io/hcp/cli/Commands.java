package io.hcp.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.OperatorClient;
import io.hcp.testbed.fake.FakeCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;

/** Base class for tests that run commands against a simulated cluster. */
abstract class Commands {
    static final String ACME = manifest("acme", "");

    final FakeCluster cluster = FakeCluster.start("tenants", "other");

    /** What the user types after a question; empty if there is no terminal. */
    Optional<String> answer = Optional.empty();

    record Result(int exitCode, String out, String err) {
        @CanIgnoreReturnValue
        String succeeded() {
            assertThat(exitCode).as(err).isZero();
            return out;
        }

        void failed(int expected, String message) {
            assertThat(err).contains("error: ", message).doesNotContain("\tat ");
            assertThat(exitCode).isEqualTo(expected);
        }
    }

    static String manifest(String name, String spec) {
        return """
                ---
                apiVersion: hcp.io/v1alpha1
                kind: TenantControlPlane
                metadata: {name: %s, labels: {team: %s}}
                spec: {kubernetes: {version: 1.35.4}, %s}
                """.formatted(name, name, spec);
    }

    Result hcp(String arguments) {
        return hcp(arguments, "");
    }

    Result hcp(String arguments, String input) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                question -> answer);
        GlobalOptions options = new GlobalOptions();
        int exitCode;
        try (Session session = new Session(terminal, options, SimulatedClusters::new)) {
            exitCode = Hcp.commandLine(session, options)
                    .execute(arguments.isEmpty() ? new String[0] : arguments.split(" ", -1));
        }
        return new Result(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private final class SimulatedClusters implements Clusters {
        @Override
        public String defaultNamespace() {
            return "tenants";
        }

        @Override
        public HostedControlPlanes library(String namespace, HcpListener listener) {
            return HostedControlPlanes.on(cluster.namespace(namespace).backend(), listener);
        }

        @Override
        public OperatorClient client(String namespace) {
            return OperatorClient.on(List.of(cluster.namespace(namespace).backend()));
        }

        @Override
        public Optional<KubernetesClient> kubernetes() {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }

    @AfterEach
    void close() {
        cluster.close();
    }
}
