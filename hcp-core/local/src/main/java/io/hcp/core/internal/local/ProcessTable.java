package io.hcp.core.internal.local;

import io.hcp.api.model.Component;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.PrivateFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds a tenant's processes by marker variables in their environment, which the kernel keeps for the life of a
 * process. This avoids PID files, which could be lost, stale, or not yet written when the JVM is killed.
 */
final class ProcessTable {
    private static final Path PROC = Path.of("/proc");
    private static final String TENANT_DIRECTORY = "HCP_TENANT_DIRECTORY";
    private static final String COMPONENT = "HCP_COMPONENT";
    private static final String DIGEST = "HCP_DIGEST";
    private static final int MAX_ATTEMPTS = 500;
    private static final int READ_BYTES = 64 * 1024;
    private static final Duration PAUSE = Duration.ofMillis(2);
    private static final Duration YOUTH = Duration.ofSeconds(10);

    private ProcessTable() {}

    /**
     * A process of a tenant.
     *
     * @param digest the digest of the config with which the process was started
     */
    record Entry(Component component, String digest, RunningProcess process) {}

    /** Returns the marker variables by which {@link #find} recognises a process. */
    static Map<String, String> marks(Path tenantDirectory, Component component, String digest) {
        return Map.of(TENANT_DIRECTORY, tenantDirectory.toString(), COMPONENT, component.binaryName(), DIGEST, digest);
    }

    /** Finds all processes of a tenant, including those that another JVM started. */
    static List<Entry> find(Path tenantDirectory) {
        List<Entry> found = new ArrayList<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
            Object user = user(PROC.resolve("self"));
            for (Path process : processes) {
                entry(process, user, tenantDirectory).ifPresent(found::add);
            }
        } catch (IOException e) {
            throw PrivateFiles.failure("list", PROC, e);
        } catch (DirectoryIteratorException e) {
            throw PrivateFiles.failure("list", PROC, new IOException(e));
        }
        return found;
    }

    private static Optional<Entry> entry(Path process, Object user, Path tenantDirectory) {
        Map<String, String> environment = environment(process, user);
        if (!tenantDirectory.toString().equals(environment.get(TENANT_DIRECTORY))) {
            return Optional.empty();
        }
        String component = environment.getOrDefault(COMPONENT, "");
        String digest = environment.getOrDefault(DIGEST, "");
        return RunningProcess.of(Long.parseLong(process.getFileName().toString()))
                .flatMap(running -> Arrays.stream(Component.values())
                        .filter(candidate -> candidate.binaryName().equals(component))
                        .findFirst()
                        .map(known -> new Entry(known, digest, running)));
    }

    /**
     * Returns a process's {@code HCP_} environment variables. Returns an empty map if the process has exited or belongs
     * to another user. Other users' processes are ignored because they could set the same variables to pose as a
     * tenant's process.
     */
    private static Map<String, String> environment(Path process, Object user) {
        try {
            if (!user(process).equals(user)) {
                return Map.of();
            }
            byte[] environ = environ(process);
            return Arrays.stream(new String(environ, StandardCharsets.UTF_8).split("\0", -1))
                    .filter(variable -> variable.startsWith("HCP_") && variable.contains("="))
                    .collect(Collectors.toMap(
                            variable -> variable.substring(0, variable.indexOf('=')),
                            variable -> variable.substring(variable.indexOf('=') + 1),
                            (first, second) -> first));
        } catch (IOException e) {
            return Map.of();
        }
    }

    private static Object user(Path process) throws IOException {
        return Files.getAttribute(process, "unix:uid");
    }

    /**
     * Reads a process's environment. If the environment is empty and the process started recently, retries the read.
     * The environment is briefly empty during each of the two exec calls at startup, which can be slow on a busy
     * machine.
     */
    private static byte[] environ(Path process) throws IOException {
        Path file = process.resolve("environ");
        byte[] environ = readAtOnce(file);
        for (int attempt = 1; environ.length == 0 && attempt < MAX_ATTEMPTS && isStarting(process); attempt++) {
            Time.system().pause(PAUSE);
            environ = readAtOnce(file);
        }
        return environ;
    }

    /**
     * The file ends early if the process calls exec between two reads. {@code Files.readAllBytes} would read its first
     * byte separately, because its size is reported as 0.
     */
    static byte[] readAtOnce(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), READ_BYTES)) {
            return in.readAllBytes();
        }
    }

    private static boolean isStarting(Path process) {
        Instant youth = Time.system().instant().minus(YOUTH);
        return Files.exists(process.resolve("exe"))
                && ProcessHandle.of(Long.parseLong(process.getFileName().toString()))
                        .flatMap(running -> running.info().startInstant())
                        .filter(youth::isBefore)
                        .isPresent();
    }
}
