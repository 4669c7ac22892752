package io.hcp.e2e.runner;

import io.hcp.testbed.CommandLine;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The scheduling priority of this JVM's compiler threads while a scenario runs. */
public enum JitPriority {
    /** Keeps the compiler from starving the nodes of the test cluster, which share this machine's cores. */
    LOWEST(19),

    /** The JVM's default, for a scenario whose result depends on this JVM's latency or CPU time. */
    NORMAL(0);

    private final int niceness;

    JitPriority(int niceness) {
        this.niceness = niceness;
    }

    /** Does nothing without root, which can neither start a test cluster nor raise a priority again. */
    void apply() {
        File[] threads = new File("/proc/self/task").listFiles(JitPriority::isCompiler);
        if (threads == null || !System.getProperty("user.name").equals("root")) {
            return;
        }
        List<String> command = Stream.concat(
                        Stream.of("renice", Integer.toString(niceness), "-p"),
                        Stream.of(threads).map(File::getName))
                .toList();
        var _ = CommandLine.run(Duration.ofSeconds(10), Map.of(), command).orThrow();
    }

    private static boolean isCompiler(File thread) {
        try {
            return Files.readString(thread.toPath().resolve("comm")).contains("CompilerThre");
        } catch (IOException ended) {
            return false;
        }
    }
}
