package io.hcp.testbed.postgresql;

import io.hcp.testbed.CommandLine;
import io.hcp.testbed.CondaForge;
import io.hcp.testbed.Prerequisite;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Provides the PostgreSQL binaries: from conda-forge if a conda client is available, otherwise from Debian's package.
 */
final class PostgresPrograms {
    private static final String MAJOR = "18";
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** Lets only one process install at a time. */
    private static final String LOCKED = """
            mkdir -p CACHE
            exec 9> CACHE/postgresql.lock
            flock 9
            """;

    /** Installs the package without the server that it would start by default. */
    private static final String INSTALL = """
            none=/etc/postgresql-common/createcluster.d/none.conf
            mkdir -p "$(dirname $none)"
            trap 'rm $none' EXIT
            echo 'create_main_cluster = false' > $none
            apt-get update -qq
            apt-get install -y -qq --no-install-recommends postgresql""";

    private PostgresPrograms() {}

    /**
     * Returns the directory with {@code initdb} and {@code postgres}. If there is none, the test is skipped, or fails
     * in CI.
     */
    static Path provide() {
        return CondaForge.provide("postgresql", System.getProperty("hcp.postgresql", MAJOR))
                .orElseGet(PostgresPrograms::ofMachine);
    }

    /** Returns the binaries of a specific major version, which only conda-forge provides. */
    static Path provide(int major) {
        Optional<Path> programs = CondaForge.provide("postgresql", Integer.toString(major));
        Prerequisite.needs(programs.isPresent(), "there is no PostgreSQL " + major + ". Remedy: install micromamba");
        return programs.orElseThrow();
    }

    private static Path ofMachine() {
        if (newest().isEmpty()) {
            Prerequisite.needs(
                    System.getProperty("user.name", "").equals("root") && Files.exists(Path.of("/usr/bin/apt-get")),
                    "there is no PostgreSQL. Remedy: install Debian's package postgresql, or micromamba");
            System.out.println("  installing Debian's package postgresql");
            var _ = bash(LOCKED + INSTALL);
        }
        return newest().orElseThrow();
    }

    private static Optional<Path> newest() {
        if (!Files.isDirectory(DEBIAN)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Files.list(DEBIAN)) {
            return versions.filter(version -> version.getFileName().toString().matches("\\d+"))
                    .filter(version -> Files.isExecutable(version.resolve("bin/initdb")))
                    .max(Comparator.comparingInt(
                            version -> Integer.parseInt(version.getFileName().toString())))
                    .map(version -> version.resolve("bin"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String bash(String script) {
        Map<String, String> environment = Map.of("LC_ALL", "C", "DEBIAN_FRONTEND", "noninteractive");
        String known = script.replace("CACHE", "'" + Programs.cache() + "'");
        return CommandLine.run(LIMIT, environment, List.of("bash", "-euc", known))
                .orThrow();
    }
}
