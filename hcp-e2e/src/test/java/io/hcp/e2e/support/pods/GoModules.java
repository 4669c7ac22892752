package io.hcp.e2e.support.pods;

import io.hcp.testbed.CommandLine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the sources of Go modules, which have the manifests of their programs. */
public final class GoModules {
    private static final Pattern DIRECTORY = Pattern.compile("\"Dir\": \"([^\"]+)\"");

    private GoModules() {}

    /** Returns the module's directory, and downloads the module unless it is cached. */
    public static Path directory(String module, String version) {
        String json = CommandLine.run(
                        Duration.ofMinutes(10),
                        Map.of(),
                        List.of("go", "mod", "download", "-json", module + "@v" + version))
                .orThrow();
        Matcher directory = DIRECTORY.matcher(json);
        if (!directory.find()) {
            throw new IllegalStateException("go did not print the module's directory: " + json);
        }
        return Path.of(directory.group(1));
    }
}
