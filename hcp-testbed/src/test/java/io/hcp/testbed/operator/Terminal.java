package io.hcp.testbed.operator;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.CondaForge;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Prerequisite;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The shell of an administrator who has {@code kubectl}, {@code helm} and the operator's files. */
public final class Terminal {
    public static final Path TOP =
            Path.of(System.getProperty("hcp.top", "..")).toAbsolutePath().normalize();
    public static final String IMAGE = "registry.example.com/hcp-operator:0.1.0";

    private static final Duration LIMIT = Duration.ofMinutes(16);

    private final Path directory;
    private final Map<String, String> environment = new HashMap<>();

    public Terminal(Path directory, String kubeconfig) throws IOException {
        this.directory = directory;
        Path bin = Files.createDirectory(directory.resolve("bin"));

        export("PATH", bin + ":" + Programs.provide("kubectl").getParent() + ":" + System.getenv("PATH"));
        export("HOME", directory.toString());
        export(
                "KUBECONFIG",
                Files.writeString(directory.resolve("kubeconfig"), kubeconfig).toString());
        export("IMAGE", IMAGE);
        export("SOURCE", TOP.resolve("hcp-operator").toString());
        run("mkdir hcp-operator; cp -r \"$SOURCE\"/{chart,manifests} hcp-operator");
    }

    public Terminal withHelm() {
        CondaForge.provide("kubernetes-helm", "4")
                .ifPresent(bin -> export("PATH", bin + ":" + environment.get("PATH")));
        Prerequisite.needs(
                attempt("command -v helm").exitCode() == 0, "there is no helm. Remedy: install helm, or micromamba");
        return this;
    }

    /** Adds {@code hcp}, which runs from the class path of the tests. */
    public Terminal withCli() throws IOException {
        export("TEST_CLASS_PATH", Jvm.classPath());
        Files.writeString(file("bin/hcp"), """
                #!/bin/sh
                exec '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED -Duser.home="$HOME" -cp "$TEST_CLASS_PATH" io.hcp.cli.Hcp "$@"
                """.formatted(System.getProperty("java.home")));
        run("chmod +x bin/hcp");
        return this;
    }

    /** Builds the archive of {@code hcp}, and adds its launcher. */
    public Terminal withCliArchive() {
        var _ = CommandLine.run(
                        LIMIT, Map.of(), List.of(TOP.resolve("examples/run").toString(), "cli", directory.toString()))
                .orThrow();
        run("ln -s ../hcp/bin/hcp bin/hcp");
        return this;
    }

    public void export(String name, String value) {
        environment.put(name, value);
    }

    public Path file(String name) {
        return directory.resolve(name);
    }

    public CommandLine.Result attempt(String script) {
        return CommandLine.run(
                LIMIT, environment, List.of("env", "--chdir=" + directory, "bash", "-euo", "pipefail", "-c", script));
    }

    @CanIgnoreReturnValue
    public String run(String script) {
        return attempt(script).orThrow();
    }

    /** Creates a namespace with the operator's RoleBinding and label. */
    public void manage(String namespace) {
        run(Guide.commands("getting-started/operator.md", "Give it a namespace")
                .replaceAll("(?<= )tenants\\b", namespace));
    }
}
