package io.hcp.testbed;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Programs from conda-forge, downloaded once for each user. */
public final class CondaForge {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** Runs under a file lock; an interrupted installation starts over. */
    private static final String CREATE = """
            client=$(command -v micromamba mamba conda | head -n 1)
            [ -n "$client" ] || exit 0
            mkdir -p "$(dirname "$PREFIX")"
            exec 9> "$PREFIX.lock"
            flock 9
            [ ! -e "$PREFIX/complete" ] || exit 0
            rm -rf "$PREFIX"
            "$client" create --quiet --yes --prefix "$PREFIX" --override-channels --channel conda-forge "$PACKAGE"
            touch "$PREFIX/complete"
            """;

    private CondaForge() {}

    /** Returns the directory with a package's binaries; empty if no conda client is installed. */
    public static Optional<Path> provide(String name, String version) {
        Path directory = Programs.cache().resolve(name + "-" + version);
        Path complete = directory.resolve("complete");
        if (!Files.exists(complete)) {
            System.out.println("  looking for " + name + " " + version + " in conda-forge");
            var _ = CommandLine.run(
                            LIMIT,
                            Map.of("PREFIX", directory.toString(), "PACKAGE", name + "=" + version),
                            List.of("bash", "-euc", CREATE))
                    .orThrow();
        }
        return Optional.of(directory.resolve("bin")).filter(any -> Files.exists(complete));
    }
}
