package io.hcp.core.internal.component;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A group of binaries that are released together, with their version commands and buildable versions. */
enum Family {
    KUBERNETES(
            List.of(
                    "kube-apiserver",
                    "kube-controller-manager",
                    "kube-scheduler",
                    "kubeadm",
                    "kubectl",
                    "kubelet",
                    "kube-proxy"),
            List.of("1.33.13", "1.34.4", "1.35.4", "1.36.3", "1.37.2")),
    ETCD(List.of("etcd", "etcdctl", "etcdutl"), List.of("3.6.16", "3.7.3")),
    KINE(List.of("kine"), List.of("0.17.6")),
    KONNECTIVITY(List.of("konnectivity-server", "konnectivity-agent"), List.of("0.36.0")),
    COREDNS(List.of("coredns"), List.of("1.14.7")),
    METRICS_SERVER(List.of("metrics-server"), List.of("0.9.0")),
    METALLB(List.of("metallb-controller", "metallb-speaker"), List.of("0.16.1")),
    KUBE_ROUTER(List.of("kube-router"), List.of("2.1.0")),
    CLOUDNATIVE_PG(List.of("cloudnative-pg"), List.of("1.30.2")),
    BARMAN_CLOUD(List.of("barman-cloud"), List.of("0.15.0")),
    VERSITYGW(List.of("versitygw"), List.of("1.8.0")),
    CLUSTER_API(List.of("capi-core", "capi-kubeadm", "clusterctl"), List.of("1.14.2"));

    /**
     * Matches version output such as {@code Kubernetes v1.36.3}, {@code Client Version: v1.36.3}, {@code etcd Version:
     * 3.6.16}, {@code etcdutl version: 3.6.16}, {@code v1.36.3}, {@code CoreDNS-1.14.7} and {@code kine version v0.17.6
     * (1a2b3c4)}.
     */
    private static final Pattern VERSION = Pattern.compile(
            "^(?:(?:Kubernetes|Client Version:|etcd Version:|etcd[cu]tl version:) |CoreDNS-|kine version )?v?(\\d+\\.\\d+\\.\\d+\\S*)",
            Pattern.MULTILINE);

    @SuppressWarnings("ImmutableEnumChecker") // The list is immutable.
    private final List<String> names;

    @SuppressWarnings("ImmutableEnumChecker") // The list is immutable.
    private final List<String> recipeVersions;

    Family(List<String> names, List<String> recipeVersions) {
        this.names = names;
        this.recipeVersions = recipeVersions;
    }

    static Optional<Family> find(String programName) {
        return Arrays.stream(values())
                .filter(family -> family.names.contains(programName))
                .findFirst();
    }

    static String allNames() {
        return Arrays.stream(values()).flatMap(family -> family.names.stream()).collect(Collectors.joining(", "));
    }

    static Optional<String> versionIn(String output) {
        Matcher matcher = VERSION.matcher(output);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    static List<String> versionArguments(String programName) {
        return switch (programName) {
            case "kubeadm" -> List.of("version", "-o", "short");
            case "kubectl" -> List.of("version", "--client");
            case "coredns" -> List.of("-version");
            case "etcdctl", "etcdutl" -> List.of("version");
            default -> List.of("--version");
        };
    }

    /** Returns whether downloading official releases is supported. MetalLB, for example, publishes only images. */
    boolean downloadable() {
        return this == KUBERNETES || this == ETCD;
    }

    /**
     * Returns whether the binaries have a version command. The others print their version only in their log, or never.
     */
    boolean printsVersion() {
        return this == KUBERNETES || this == ETCD || this == KINE || this == COREDNS;
    }

    /** The versions that can be built, oldest first. */
    List<String> recipeVersions() {
        return recipeVersions;
    }

    /**
     * Returns whether a binary's actual version satisfies the requested version. For etcd, a later patch release of the
     * same minor version is accepted, because the data format is the same. All other binaries must match exactly.
     */
    boolean satisfies(String actual, String requested) {
        if (this != ETCD) {
            return actual.equals(requested);
        }
        int actualDot = actual.lastIndexOf('.');
        int requestedDot = requested.lastIndexOf('.');
        String patch = actual.substring(actualDot + 1);
        return actual.substring(0, actualDot).equals(requested.substring(0, requestedDot))
                && patch.matches("\\d{1,9}")
                && Integer.parseInt(patch) >= Integer.parseInt(requested.substring(requestedDot + 1));
    }
}
