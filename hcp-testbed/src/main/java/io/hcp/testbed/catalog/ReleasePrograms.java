package io.hcp.testbed.catalog;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.component.Program;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the real binaries of one Kubernetes release and of the matching etcd version. */
final class ReleasePrograms {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String KUBERNETES = "kube-apiserver";

    private final KubernetesVersion kubernetes;
    private final String etcd;
    private final Map<String, Path> files;

    /** Finds, downloads or builds the binaries, and blocks until all are available. */
    ReleasePrograms(KubernetesVersion kubernetes, String etcd) {
        this.kubernetes = kubernetes;
        this.etcd = etcd;
        List<Program> programs = Stream.concat(
                        Stream.of(KUBERNETES, "kube-controller-manager", "kube-scheduler", "kubeadm", "kubectl")
                                .map(name -> new Program(name, kubernetes.toString())),
                        Stream.of(new Program("etcd", etcd)))
                .toList();
        this.files = Programs.provide(programs).entrySet().stream()
                .collect(Collectors.toMap(entry -> entry.getKey().name(), Map.Entry::getValue));
    }

    /** Returns the newest patch release of a Kubernetes minor version that hcp can build from source. */
    static KubernetesVersion newest(String minor) {
        List<KubernetesVersion> versions = Program.buildableVersions(KUBERNETES).stream()
                .map(KubernetesVersion::parse)
                .filter(version -> version.minorVersion().equals(minor))
                .sorted()
                .toList();
        if (versions.isEmpty()) {
            throw new IllegalArgumentException("cannot build Kubernetes " + minor + "; the buildable versions are "
                    + Program.buildableVersions(KUBERNETES) + "; see docs/design/006-release-catalog.md");
        }
        return versions.getLast();
    }

    KubernetesVersion kubernetes() {
        return kubernetes;
    }

    String etcd() {
        return etcd;
    }

    /** Returns a command line that starts with the binary's path. */
    List<String> command(String program, List<String> arguments) {
        Path file = files.get(program);
        if (file == null) {
            throw new IllegalArgumentException("unknown binary: " + program);
        }
        List<String> command = new ArrayList<>(List.of(file.toString()));
        command.addAll(arguments);
        return command;
    }

    /** Runs a binary, and kills it if it has not exited after a minute. */
    CommandLine.Result run(String program, List<String> arguments) {
        return run(program, arguments, Map.of());
    }

    CommandLine.Result run(String program, List<String> arguments, Map<String, String> environment) {
        return CommandLine.run(LIMIT, environment, command(program, arguments));
    }
}
