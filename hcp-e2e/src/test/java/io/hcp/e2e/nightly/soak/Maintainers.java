package io.hcp.e2e.nightly.soak;

import io.hcp.testbed.Jvm;
import io.hcp.testbed.maintain.EarlierLibrary;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Runs at most one reconciling process per version of the library. */
final class Maintainers implements AutoCloseable {
    /** These options halve the CPU time that a JVM needs to start. */
    private static final Map<String, String> QUICK_START =
            Map.of("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");

    enum Version {
        FIRST,
        PRESENT
    }

    private final Path kubeconfig;
    private final String firstClassPath;
    private final Map<Version, Process> running = new EnumMap<>(Version.class);

    Maintainers(Path kubeconfig, Path emptyDirectory) {
        this.kubeconfig = kubeconfig;
        this.firstClassPath = EarlierLibrary.with(
                SoakProcess.class, EarlierLibrary.classPath(EarlierLibrary.commit()), emptyDirectory);
    }

    /** Starts the process of this version, unless it is already running. */
    void start(Version version) {
        String classPath = version == Version.FIRST ? firstClassPath : Jvm.classPath();
        running.computeIfAbsent(
                version,
                any -> Jvm.start(SoakProcess.class, classPath, QUICK_START, kubeconfig.toString(), SoakE2E.NAMESPACE));
    }

    /** Kills the process of this version. Returns false if it was already killed. */
    boolean kill(Version version) {
        Optional<Process> found = Optional.ofNullable(running.remove(version));
        found.ifPresent(process -> {
            if (!process.isAlive()) {
                throw new AssertionError("the process of version " + version + " has ended by itself");
            }
            var _ = process.destroyForcibly().onExit().join();
        });
        return found.isPresent();
    }

    @Override
    public void close() {
        running.values().forEach(Process::destroyForcibly);
    }
}
