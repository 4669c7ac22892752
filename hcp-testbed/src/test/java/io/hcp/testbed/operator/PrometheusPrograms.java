package io.hcp.testbed.operator;

import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Prerequisite;
import io.hcp.testbed.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Provides {@code prometheus} and {@code promtool}: from the PATH, or else unpacked from Debian's package. */
public final class PrometheusPrograms {
    /** Does not install the package, because that would start a server. Prints the directory of the binaries last. */
    private static final String FIND = """
            if command -v promtool > /dev/null && found=$(command -v prometheus); then dirname "$found"; exit; fi
            command -v apt-get > /dev/null || exit 0
            mkdir -p "$(dirname "$TARGET")"
            exec 9> "$TARGET.lock"
            flock 9
            if [ ! -d "$TARGET" ]; then
              rm -rf "$TARGET.new" && mkdir "$TARGET.new" && cd "$TARGET.new"
              apt-get download -qq prometheus || { apt-get update -qq && apt-get download -qq prometheus; }
              if apt-cache show promtool 2> /dev/null | grep -q ^Filename; then apt-get download -qq promtool; fi
              for package in *.deb; do dpkg --extract "$package" .; done
              mv "$TARGET.new" "$TARGET"
            fi
            echo "$TARGET/usr/bin"
            """;

    private PrometheusPrograms() {}

    /** Returns the directory of the binaries. If there is none, the test is skipped, or fails in CI. */
    public static Path provide() {
        Optional<Path> directory = CommandLine.run(
                        Duration.ofMinutes(10),
                        Map.of("TARGET", Programs.cache().resolve("prometheus").toString()),
                        List.of("bash", "-euc", FIND))
                .orThrow()
                .lines()
                .reduce((earlier, last) -> last)
                .map(Path::of);
        Prerequisite.needs(
                directory.isPresent(), "there is no Prometheus. Remedy: put prometheus and promtool on the PATH");
        return directory.orElseThrow();
    }
}
