package io.hcp.testbed.under.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.testbed.under.host.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs against a simulation of the kernel's rules for cgroup v2, because a test must not change the cgroups of its machine. */
class CgroupDelegationTest {
    private static final Path TOP = Path.of("/cgroup");
    private static final Path NODE = TOP.resolve("node");
    private static final Path LEAF = TOP.resolve(CgroupDelegation.LEAF);

    private final SimulatedKernel kernel = new SimulatedKernel();

    private void delegate() {
        new CgroupDelegation(kernel, TOP).delegateTo(NODE);
    }

    private void assertBlocked(String message) {
        assertThatThrownBy(this::delegate)
                .isInstanceOfSatisfying(
                        HcpException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.BLOCKED))
                .hasMessageContaining(message);
    }

    @Test
    void delegateTo_onTheHost_enablesControllersAndMovesNoProcess() {
        kernel.inContainer = false;

        delegate();

        assertThat(kernel.enabled(NODE)).containsExactlyInAnyOrderElementsOf(kernel.controllers);
        assertThat(kernel.processes).containsOnlyKeys(TOP, NODE);
    }

    @Test
    void delegateTo_inAContainer_movesProcessesToALeafThatTheCleanupLeavesAlone() {
        delegate();
        delegate();

        assertThat(kernel.enabled(NODE)).containsExactlyInAnyOrderElementsOf(kernel.controllers);
        assertThat(kernel.processes.get(LEAF)).containsExactly("1", "7");
        assertThat(CgroupDelegation.LEAF).doesNotStartWith(Names.PREFIX);
    }

    @Test
    void delegateTo_processesEndAndForkMeanwhile_movesAllThatRemain() {
        kernel.beforeMove = () -> {
            kernel.processes.put(TOP, new ArrayList<>(List.of("1", "8")));
            kernel.beforeMove = () -> {};
        };

        delegate();

        assertThat(kernel.enabled(NODE)).contains("memory");
        assertThat(kernel.processes.get(LEAF)).containsExactly("1", "8");
    }

    @Test
    void delegateTo_processCannotBeMoved_failsAndEnablesNothing() {
        kernel.refused.add("7");

        assertBlocked("the processes of /cgroup cannot be moved to /cgroup/init");
        assertThat(kernel.enabled(TOP)).isEmpty();
    }

    @Test
    void delegateTo_controllerIsMissing_namesItAndMovesNoProcess() {
        kernel.controllers.remove("memory");

        assertBlocked("needs the cgroup controllers [memory]");
        assertThat(kernel.processes).doesNotContainKey(LEAF);
    }

    @Test
    void delegateTo_controllerIsRefused_failsOnlyIfTheKubeletNeedsIt() {
        kernel.refused.add("+io");
        delegate();

        kernel.refused.add("+cpu");
        assertBlocked("cannot enable cgroup controller cpu for /cgroup/node");
    }

    @Test
    void read_wordsLinesOrNothing_returnsTheWords(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("file");

        assertThat(CgroupDelegation.KERNEL.read(Files.writeString(file, "cpu io\n1\n")))
                .containsExactly("cpu", "io", "1");
        assertThat(CgroupDelegation.KERNEL.read(Files.writeString(file, "\n"))).isEmpty();
    }

    private static final class SimulatedKernel implements CgroupDelegation.FileAccess {
        final List<String> controllers = new ArrayList<>(List.of("cpuset", "cpu", "io", "memory", "hugetlb", "pids"));
        final Map<Path, List<String>> processes =
                new HashMap<>(Map.of(TOP, new ArrayList<>(List.of("1", "7")), NODE, new ArrayList<>()));
        final Set<String> refused = new HashSet<>();
        boolean inContainer = true;
        Runnable beforeMove = () -> {};

        private final Map<Path, Set<String>> enabled = new HashMap<>();

        Set<String> enabled(Path group) {
            return enabled.computeIfAbsent(group, any -> new HashSet<>());
        }

        private List<String> processesOf(Path group) {
            return Objects.requireNonNull(processes.get(group), "no such cgroup");
        }

        @Override
        public boolean exists(Path file) {
            return inContainer && file.equals(TOP.resolve("cgroup.type"));
        }

        @Override
        public List<String> read(Path file) {
            return List.copyOf(file.endsWith("cgroup.procs") ? processesOf(file.resolveSibling("")) : controllers);
        }

        @Override
        public void write(Path file, String value) throws IOException {
            Path group = file.resolveSibling("");
            if (refused.contains(value)) {
                throw new IOException("Invalid argument");
            }
            if (file.endsWith("cgroup.procs")) {
                move(value, group);
            } else {
                enable(value.substring(1), group);
            }
        }

        private void move(String process, Path group) throws IOException {
            beforeMove.run();
            if (!processesOf(TOP).remove(process)) {
                throw new IOException("No such process");
            }
            processesOf(group).add(process);
        }

        private void enable(String controller, Path group) throws IOException {
            boolean isTop = group.equals(TOP);
            if (!isTop && !enabled(TOP).contains(controller)) {
                throw new IOException("No such file or directory");
            }
            if ((inContainer || !isTop) && !processesOf(group).isEmpty()) {
                throw new IOException("Device or resource busy");
            }
            enabled(group).add(controller);
        }

        @Override
        public void createGroup(Path group) {
            processes.putIfAbsent(group, new ArrayList<>());
        }
    }
}
