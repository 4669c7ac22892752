package io.hcp.core.internal.component;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A recipe for building the binaries of one release: a {@code go.mod} and {@code go.sum} that pin every dependency. */
record Recipe(Family family, String version) {
    private static final String CLOUDNATIVE_PG = "github.com/cloudnative-pg/cloudnative-pg";
    private static final String VERSION_PACKAGE = "k8s.io/component-base/version.";

    /** The linker drops the debug information ({@code -w}), so the compiler need not spend time on it. */
    private static final String NO_DEBUG_INFO = "-gcflags=all=-dwarf=false";

    static Optional<Recipe> of(Program program) {
        Family family = program.family();
        return family.recipeVersions().contains(program.version())
                ? Optional.of(new Recipe(family, program.version()))
                : Optional.empty();
    }

    String name() {
        return family.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + version;
    }

    /** Returns the minimum Go version, from {@code go.mod}. */
    String goVersion() {
        try (InputStream in = resource("go.mod")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("go "))
                    .map(line -> line.substring(3).strip())
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new IllegalStateException("recipe " + name() + " is not readable", e);
        }
    }

    void copyTo(Path directory) throws IOException {
        for (String file : List.of("go.mod", "go.sum")) {
            try (InputStream in = resource(file)) {
                Files.copy(in, directory.resolve(file));
            }
        }
    }

    /** Returns the {@code go} arguments that build the binaries into {@code output}. */
    List<String> arguments(Path output, Collection<Program> programs) {
        String target = output + "/";
        Stream<String> options = Stream.of(
                "build", "-v", "-mod=readonly", "-trimpath", NO_DEBUG_INFO, "-ldflags", linkerFlags(), "-o", target);
        return Stream.concat(options, programs.stream().map(Recipe::goPackage)).toList();
    }

    /**
     * Returns the file name that {@code go build} produces: the last element of the package path, ignoring a version
     * suffix.
     */
    static String builtName(Program program) {
        return switch (program.name()) {
            case "etcd" -> "server";
            case "konnectivity-server" -> "server";
            case "konnectivity-agent" -> "agent";
            case "metallb-controller" -> "controller";
            case "metallb-speaker" -> "speaker";
            case "cloudnative-pg", "barman-cloud" -> "manager";
            case "capi-core" -> "core";
            case "capi-kubeadm" -> "kubeadm";
            default -> program.name();
        };
    }

    private String linkerFlags() {
        if (family == Family.KINE) {
            return "-s -w -X github.com/k3s-io/kine/pkg/version.Version=v" + version;
        }
        if (family == Family.CLOUDNATIVE_PG) {
            return "-s -w -X " + CLOUDNATIVE_PG + "/pkg/versions.buildVersion=" + version;
        }
        if (family != Family.KUBERNETES) {
            return "-s -w";
        }
        String[] numbers = version.split("\\.", -1);
        return "-s -w -X %1$sgitVersion=v%2$s -X %1$sgitMajor=%3$s -X %1$sgitMinor=%4$s -X %1$sgitTreeState=clean"
                .formatted(VERSION_PACKAGE, version, numbers[0], numbers[1]);
    }

    private static String goPackage(Program program) {
        return switch (program.family()) {
            case KUBERNETES -> "k8s.io/kubernetes/cmd/" + program.name();
            case ETCD -> "go.etcd.io/etcd/" + builtName(program) + "/v3";
            case KINE -> "github.com/k3s-io/kine";
            case KONNECTIVITY -> "sigs.k8s.io/apiserver-network-proxy/cmd/" + builtName(program);
            case COREDNS -> "github.com/coredns/coredns";
            case METRICS_SERVER -> "sigs.k8s.io/metrics-server/cmd/metrics-server";
            case METALLB -> "go.universe.tf/metallb/" + builtName(program);
            case KUBE_ROUTER -> "github.com/cloudnativelabs/kube-router/v2/cmd/kube-router";
            case CLOUDNATIVE_PG -> CLOUDNATIVE_PG + "/cmd/" + builtName(program);
            case BARMAN_CLOUD -> "github.com/cloudnative-pg/plugin-barman-cloud/cmd/" + builtName(program);
            case VERSITYGW -> "github.com/versity/versitygw/cmd/versitygw";
            case CLUSTER_API ->
                "sigs.k8s.io/cluster-api/"
                        + switch (program.name()) {
                            case "capi-core" -> "core";
                            case "capi-kubeadm" -> "bootstrap/kubeadm";
                            default -> "cmd/clusterctl";
                        };
        };
    }

    private InputStream resource(String file) throws IOException {
        InputStream in = Recipe.class.getResourceAsStream(name() + "/" + file);
        if (in == null) {
            throw new IOException("recipe " + name() + " lacks " + file);
        }
        return in;
    }
}
