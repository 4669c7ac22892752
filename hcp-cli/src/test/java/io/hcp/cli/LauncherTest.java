package io.hcp.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the start script of the archive with a Java runtime that only prints "started". */
@EnabledOnOs({OS.LINUX, OS.MAC})
class LauncherTest {
    @TempDir
    private Path javaHome;

    private record Result(int exitCode, String output) {}

    @ParameterizedTest
    @CsvSource({"1.8.0_402, 8", "17.0.15, 17", "24, 24"})
    void start_olderJava_failsWithARemedy(String version, int feature) throws Exception {
        writeRelease(version);

        assertThat(start())
                .isEqualTo(new Result(
                        1,
                        "error: %s/bin/java is Java %d. Remedy: install Java 25 or later, and set JAVA_HOME to it"
                                .formatted(javaHome, feature)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"25", "25.0.3", "26-ea"})
    void start_supportedJava_runsIt(String version) throws Exception {
        writeRelease(version);

        assertThat(start()).isEqualTo(new Result(0, "started"));
    }

    @Test
    void start_javaOfUnknownVersion_runsIt() throws Exception {
        assertThat(start()).isEqualTo(new Result(0, "started"));
    }

    private void writeRelease(String version) throws IOException {
        Files.writeString(
                javaHome.resolve("release"), "JAVA_VERSION=\"" + version + "\"\nJAVA_VERSION_DATE=\"2026-04-21\"\n");
    }

    private Result start() throws IOException, InterruptedException {
        Path java = Files.createDirectories(javaHome.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho started\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder launcher = new ProcessBuilder("sh", "src/main/archive/hcp", "--version");
        launcher.environment().put("JAVA_HOME", javaHome.toString());
        launcher.environment().put("XDG_CACHE_HOME", javaHome.toString());
        Process process = launcher.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        // The script complains that the sources have no directory "lib"; the result is the last line.
        return new Result(process.waitFor(), output.lines().toList().getLast());
    }
}
