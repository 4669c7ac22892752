package io.hcp.e2e.nightly.soak;

import io.hcp.testbed.Jvm;
import io.hcp.testbed.maintain.EarlierLibrary;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** At most one process of each version of the library. */
final class Maintainers implements AutoCloseable {
    /** Such a JVM starts with half the processor time. */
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

    /** Does nothing if it runs. */
    void start(Version version) {
        String classPath = version == Version.FIRST ? firstClassPath : Jvm.classPath();
        running.computeIfAbsent(
                version,
                any -> Jvm.start(SoakProcess.class, classPath, QUICK_START, kubeconfig.toString(), SoakE2E.NAMESPACE));
    }

    /** Returns false if it was killed before. */
    boolean kill(Version version) {
        Optional<Process> found = Optional.ofNullable(running.remove(version));
        found.ifPresent(process -> {
            if (!process.isAlive()) {
                throw new AssertionError("the process of version " + version + " has ended by itself");
            }
            Process unused = process.destroyForcibly().onExit().join();
        });
        return found.isPresent();
    }

    @Override
    public void close() {
        running.values().forEach(Process::destroyForcibly);
    }
}
