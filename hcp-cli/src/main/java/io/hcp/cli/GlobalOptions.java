package io.hcp.cli;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that every command takes. */
final class GlobalOptions {
    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "Namespace of the tenants. Default: that of the manifest, or of the context.")
    Optional<String> namespace = Optional.empty();

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Kubeconfig of the under cluster. Default: as for kubectl.")
    Optional<Path> kubeconfig = Optional.empty();

    @Option(
            names = "--context",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "Context in the kubeconfig.")
    Optional<String> context = Optional.empty();

    @Option(names = "--local", scope = ScopeType.INHERIT, description = "Use local processes instead of a cluster.")
    boolean local;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            scope = ScopeType.INHERIT,
            description = "How long to wait for an operation. Default: 1h; no limit for waves and recover.")
    Optional<Duration> timeout = Optional.empty();

    @Option(
            names = {"-y", "--yes"},
            scope = ScopeType.INHERIT,
            description = "Do not ask before an irreversible step.")
    boolean yes;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    boolean help;
}
