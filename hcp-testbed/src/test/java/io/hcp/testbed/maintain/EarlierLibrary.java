package io.hcp.testbed.maintain;

import io.hcp.testbed.CommandLine;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The library and its testbed as of an earlier commit, compiled from the repository's history with the dependencies of that
 * commit. It is compiled once for each clone, below {@code target}.
 */
public final class EarlierLibrary {
    /** The first commit whose stored tenants and API every later version must support. */
    public static final String RELEASED = "0d455aaec97e8191ff642352a1690353cc325be0";

    /** The commit that wrote format 2. */
    public static final String SECOND_RELEASE = "8e17f841c81be900abc869fac4c00c0addbf6cf9";

    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final Path TOP =
            Path.of(System.getProperty("hcp.top", "..")).toAbsolutePath().normalize();
    private static final String CLASS_PATH = "hcp-testbed/target/classpath.txt";

    private EarlierLibrary() {}

    /** {@return the released commit, unless {@code -Dhcp.earlier=...} names another} */
    public static String commit() {
        return System.getProperty("hcp.earlier", RELEASED);
    }

    /** {@return the short hash and the subject of a commit} */
    public static String subject(String commit) {
        return run(TOP, "git", "log", "-1", "--format=%h \"%s\"", commit).strip();
    }

    /**
     * Compiles a commit, unless that was done before.
     *
     * @param commit its full hash
     * @return the class path of its testbed, tests included
     */
    public static String classPath(String commit) {
        Path directory = TOP.resolve("hcp-testbed/target/earlier").resolve(commit);
        Path done = directory.resolve("done");
        try {
            if (!Files.exists(done)) {
                compile(commit, directory);
                Files.createFile(done);
            }
            return String.join(
                    File.pathSeparator,
                    directory.resolve("hcp-testbed/target/test-classes").toString(),
                    directory.resolve("hcp-testbed/target/classes").toString(),
                    Files.readString(directory.resolve(CLASS_PATH)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns a class path in which a class of this version replaces the earlier one.
     *
     * @param type a class that uses only APIs that the earlier version also has
     * @param classPath the class path of the earlier version
     * @param directory an empty directory for the class file
     */
    public static String with(Class<?> type, String classPath, Path directory) {
        String file = type.getName().replace('.', '/') + ".class";
        try (InputStream in = Objects.requireNonNull(type.getClassLoader().getResourceAsStream(file))) {
            Path target = directory.resolve(file);
            Files.createDirectories(target.resolveSibling(""));
            Files.copy(in, target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return directory + File.pathSeparator + classPath;
    }

    private static void compile(String commit, Path directory) throws IOException {
        List<String> look = List.of("git", "-C", TOP.toString(), "cat-file", "-e", commit + "^{commit}");
        if (CommandLine.run(LIMIT, Map.of(), look).exitCode() != 0) {
            throw new IllegalStateException("commit " + commit + " is not in this clone: run git fetch --unshallow");
        }
        Files.createDirectories(directory);
        Path archive = directory.resolve("source.tar");
        var _ = run(TOP, "git", "archive", "--output=" + archive, commit)
                + run(directory, "tar", "--extract", "--file=" + archive)
                // Error Prone takes most of the time, and that commit has passed it.
                + run(directory, "sed", "-i", "/-Werror/d; /-Xplugin:ErrorProne/d", "pom.xml")
                + run(
                        directory,
                        directory.resolve("mvnw").toString(),
                        "--batch-mode",
                        "--quiet",
                        "-Dspotless.check.skip",
                        "--projects",
                        "hcp-testbed,hcp-micrometer",
                        "--also-make",
                        "test-compile",
                        "process-test-classes");
        Files.delete(archive);
    }

    private static String run(Path directory, String... command) {
        return CommandLine.run(
                        LIMIT,
                        Map.of(),
                        Stream.concat(Stream.of("env", "--chdir=" + directory), Stream.of(command))
                                .toList())
                .orThrow();
    }
}
