package io.hcp.e2e.embedding;

import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Programs;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs example programs of the first release against the current classes, with a separate home directory. */
final class EarlierProgram {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private final Path classes;
    private final Path home;
    private int count;

    EarlierProgram(Path classes, Path home) {
        this.classes = classes;
        this.home = home;
    }

    /** Returns the number of programs and snippets that were run. */
    int count() {
        return count;
    }

    /** Runs a program, fails unless it exits with 0, and returns its output. */
    String run(String program, String... arguments) {
        String output = CommandLine.run(LIMIT, environment(), command(program, arguments))
                .orThrow();
        System.out.print("--- " + program + " " + String.join(" ", arguments) + "\n" + output.indent(4));
        count++;
        return output;
    }

    /** Starts a program that runs until the caller stops it. */
    Process start(Map<String, String> environment, String program, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command(program, arguments)).inheritIO();
        builder.environment().putAll(environment());
        builder.environment().putAll(environment);
        count++;
        return builder.start();
    }

    /** Runs a method of the class {@code Snippets} in this JVM. */
    void snippet(String name, Map<String, Object> fields) {
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Class<?> type = loader.loadClass("Snippets");
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            Object snippets = constructor.newInstance();
            for (Map.Entry<String, Object> entry : fields.entrySet()) {
                Field field = type.getDeclaredField(entry.getKey());
                field.setAccessible(true);
                field.set(snippets, entry.getValue());
            }
            Method method = type.getDeclaredMethod(name);
            method.setAccessible(true);
            var _ = method.invoke(snippets);
            count++;
        } catch (ReflectiveOperationException | IOException e) {
            throw new IllegalStateException("snippet " + name, e);
        }
    }

    private Map<String, String> environment() {
        return Map.of("XDG_CACHE_HOME", Programs.cache().resolveSibling("").toString());
    }

    private List<String> command(String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "--chdir=" + home,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Duser.home=" + home,
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-cp",
                classes + File.pathSeparator + Jvm.classPath(),
                program));
        command.addAll(List.of(arguments));
        return command;
    }
}
