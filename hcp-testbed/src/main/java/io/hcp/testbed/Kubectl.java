package io.hcp.testbed;

import io.hcp.core.internal.files.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the real kubectl with one kubeconfig.
 *
 * <pre>{@code
 * // By default, a kubeconfig has the role cluster-admin.
 * try (Kubectl kubectl = new Kubectl(controlPlane.kubeconfig(k -> k.user("ops")))) {
 *     String namespaces = kubectl.run("get", "namespaces").orThrow();
 * }
 * }</pre>
 */
public final class Kubectl implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Path program = Programs.provide("kubectl");

    /** Has the kubeconfig and kubectl's discovery cache, which would mislead it in the next cluster at this address. */
    private final Path home;

    private final Path kubeconfig;

    /** Writes {@code kubeconfig}, which is YAML text, to a temporary file. */
    public Kubectl(String kubeconfig) {
        try {
            this.home = Files.createTempDirectory("hcp-kubectl-");
            this.kubeconfig = Files.writeString(home.resolve("kubeconfig"), kubeconfig);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs kubectl, and kills it after 60 seconds. */
    public CommandLine.Result run(String... arguments) {
        return run(LIMIT, arguments);
    }

    /** Runs kubectl, and kills it after {@code limit}. */
    public CommandLine.Result run(Duration limit, String... arguments) {
        List<String> command = new ArrayList<>(List.of(program.toString(), "--kubeconfig=" + kubeconfig));
        command.addAll(List.of(arguments));
        return CommandLine.run(limit, Map.of("HOME", home.toString()), command);
    }

    /** Runs {@code kubectl apply} on YAML or JSON text. */
    public CommandLine.Result apply(String manifest) {
        try {
            Path file = Files.writeString(Files.createTempFile("hcp-", ".manifest"), manifest);
            try {
                return run("apply", "--filename=" + file);
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes the kubeconfig file and the cache. */
    @Override
    public void close() {
        try {
            FileTree.delete(home);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
