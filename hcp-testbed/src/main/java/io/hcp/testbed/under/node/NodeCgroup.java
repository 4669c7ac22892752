package io.hcp.testbed.under.node;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.time.Time;
import io.hcp.testbed.under.host.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives a test node its own cgroup in every cgroup hierarchy. This is needed because kubelets that share a cgroup root
 * would kill each other's pods as orphans. The node's daemons are in {@code NAME/system}, and its pods are below
 * {@code NAME/kubepods}.
 */
final class NodeCgroup {
    private static final Path TOP = Path.of("/sys/fs/cgroup");
    private static final Path UNIFIED = TOP.resolve("cgroup.controllers");
    private static final Path HYBRID = TOP.resolve("unified");
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(30);

    private final String name;

    NodeCgroup(String name) {
        this.name = name;
    }

    /** Removes the cgroups of the previous boot, and creates new ones. */
    void create() {
        removeEarlier();
        for (Path hierarchy : hierarchies()) {
            Path group = hierarchy.resolve(name);
            Path system = group.resolve("system");
            Shell.script("mkdir -p " + system);
            if (Files.exists(hierarchy.resolve("cpuset.cpus")) && !Files.exists(UNIFIED)) {
                // In cgroup v1, a new cpuset group accepts no processes until CPUs and memory nodes are assigned to it.
                Shell.script("""
                        for f in cpuset.cpus cpuset.mems; do
                          cat %1$s/$f >%2$s/$f
                          cat %1$s/$f >%3$s/$f
                        done
                        """.formatted(hierarchy, group, system));
            }
            if (Files.exists(UNIFIED)) {
                new CgroupDelegation(CgroupDelegation.KERNEL, hierarchy).delegateTo(group);
            }
        }
    }

    /**
     * Removes the cgroups that a power-off has left. A real machine boots without them, and a starting kubelet spends
     * about six seconds on each cgroup of a dead container. The kernel refuses the removal while processes are still exiting.
     */
    private void removeEarlier() {
        // In hybrid mode, runc also creates cgroups in the v2 hierarchy.
        for (Path hierarchy :
                Stream.concat(hierarchies().stream(), Stream.of(HYBRID)).toList()) {
            Path group = hierarchy.resolve(name);
            if (!Time.system().until(EXIT_LIMIT, () -> !Files.exists(group) || remove(group))) {
                throw new HcpException(
                        ErrorKind.TIMEOUT,
                        "cgroup " + group + " could not be removed within " + EXIT_LIMIT.toSeconds() + " s",
                        "end the processes that its cgroup.procs files list");
            }
        }
    }

    private static boolean remove(Path group) {
        return Shell.attempt("find", group.toString(), "-type", "d", "-delete").exitCode() == 0;
    }

    /** Returns shell commands that move the calling shell into the node's cgroup. */
    String joinScript() {
        StringBuilder script = new StringBuilder();
        hierarchies()
                .forEach(hierarchy -> script.append("echo $$ >%s/cgroup.procs\n"
                        .formatted(hierarchy.resolve(name).resolve("system"))));
        return script.toString();
    }

    /** Suspends or resumes every process of the node, including pods. */
    void freeze(boolean frozen) {
        if (Files.exists(UNIFIED)) {
            write(TOP.resolve(name).resolve("cgroup.freeze"), frozen ? "1" : "0");
        } else {
            write(TOP.resolve("freezer").resolve(name).resolve("freezer.state"), frozen ? "FROZEN" : "THAWED");
        }
    }

    private static void write(Path file, String value) {
        try {
            Files.writeString(file, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> hierarchies() {
        if (Files.exists(UNIFIED)) {
            return List.of(TOP);
        }
        try (Stream<Path> all = Files.list(TOP)) {
            // Skip symbolic links such as "cpuacct" -> "cpu,cpuacct", which would list the same hierarchy twice.
            return all.filter(path -> Files.isDirectory(path) && !Files.isSymbolicLink(path))
                    .filter(path -> Files.exists(path.resolve("tasks")))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
