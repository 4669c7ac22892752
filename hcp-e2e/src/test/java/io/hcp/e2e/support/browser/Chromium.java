package io.hcp.e2e.support.browser;

import io.hcp.testbed.CommandLine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Provides a headless Chromium: the one on {@code PATH}, or else Debian's package. */
public final class Chromium {
    private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(10);
    private static final String INSTALL = """
            command -v chromium > /dev/null && exit
            apt-get update -qq && apt-get install -y -qq --no-install-recommends chromium || {
              echo "this scenario needs chromium: put it on PATH, or run as root on Debian"
              exit 1
            }""";

    private Chromium() {}

    /**
     * Installs Chromium if it is missing, and returns the command that starts it without background traffic.
     *
     * @param profile the user data directory
     */
    public static List<String> command(Path profile, String... arguments) {
        var _ = CommandLine.run(
                        INSTALL_TIMEOUT, Map.of("DEBIAN_FRONTEND", "noninteractive"), List.of("bash", "-euc", INSTALL))
                .orThrow();
        List<String> command = new ArrayList<>(List.of(
                "chromium",
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--hide-scrollbars",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--user-data-dir=" + profile));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--no-sandbox"); // Chromium needs this to run as root
        }
        command.addAll(List.of(arguments));
        return command;
    }
}
