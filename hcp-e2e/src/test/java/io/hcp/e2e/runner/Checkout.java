package io.hcp.e2e.runner;

import io.hcp.testbed.CommandLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The source tree in which the scenarios run. */
public final class Checkout {
    public static final Path TOP =
            Path.of(System.getProperty("hcp.top", "..")).toAbsolutePath().normalize();

    private Checkout() {}

    /** Returns the short hash of HEAD, followed by {@code +} if code has uncommitted changes. */
    static String commit() {
        CommandLine.Result head = git("rev-parse --short=8 HEAD");
        if (head.exitCode() != 0) {
            return "unknown";
        }
        String changes =
                git("status --porcelain -- 'hcp-*' ':!hcp-e2e/results'").orThrow();
        return head.output().strip() + (changes.isBlank() ? "" : "+");
    }

    private static CommandLine.Result git(String arguments) {
        return CommandLine.run(
                Duration.ofMinutes(1),
                Map.of("TOP", TOP.toString()),
                List.of("sh", "-c", "git -C \"$TOP\" " + arguments));
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
