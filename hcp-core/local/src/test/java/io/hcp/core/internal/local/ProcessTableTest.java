package io.hcp.core.internal.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hcp.api.model.Component;
import io.hcp.core.internal.local.ProcessTable.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(value = OS.LINUX, disabledReason = "the local backend needs /proc and setsid")
class ProcessTableTest {
    private final Path directory = Path.of("/data/tenants/" + UUID.randomUUID());
    private final Processes processes = new Processes();

    @AfterEach
    void endProcesses() {
        processes.close();
    }

    @Test
    void find_markedProcesses_areFoundWithWhatTheyAre() {
        RunningProcess etcd = marked(ProcessTable.marks(directory, Component.ETCD, "0123"));
        RunningProcess scheduler = marked(ProcessTable.marks(directory, Component.KUBE_SCHEDULER, "4567"));

        assertThat(ProcessTable.find(directory))
                .containsExactlyInAnyOrder(
                        new Entry(Component.ETCD, "0123", etcd),
                        new Entry(Component.KUBE_SCHEDULER, "4567", scheduler));
    }

    @Test
    void find_sameComponentTwice_givesBoth() {
        marked(ProcessTable.marks(directory, Component.ETCD, "0123"));
        marked(ProcessTable.marks(directory, Component.ETCD, "0123"));

        assertThat(ProcessTable.find(directory)).hasSize(2);
    }

    @Test
    void find_othersProcesses_areIgnored() {
        processes.sleep();
        marked(ProcessTable.marks(directory.resolveSibling("other"), Component.ETCD, "0123"));
        marked(ProcessTable.marks(Path.of(directory + "-2"), Component.ETCD, "0123"));

        assertThat(ProcessTable.find(directory)).isEmpty();
    }

    @Test
    void find_markedProcessOfAnotherUser_isIgnored() {
        boolean runs = System.getProperty("user.name").equals("root")
                || "true".equals(System.getenv("CI")); // CI must not skip
        String reason = "starting a process as another user needs root";
        if (!runs) {
            System.out.println("skipped: " + reason);
        }
        assumeTrue(runs, reason);
        Map<String, String> marks = ProcessTable.marks(directory, Component.ETCD, "0123");
        RunningProcess other = Processes.running(
                processes.start(marks, "setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", "sleep", "1000"));
        await().until(() ->
                Files.getAttribute(Path.of("/proc/" + other.pid()), "unix:uid").equals(65534));

        assertThat(ProcessTable.find(directory)).isEmpty();
    }

    @Test
    void find_unknownComponent_isIgnored() {
        Map<String, String> marks = new HashMap<>(ProcessTable.marks(directory, Component.ETCD, "0123"));
        marks.put("HCP_COMPONENT", "kube-proxy");
        marked(marks);

        assertThat(ProcessTable.find(directory)).isEmpty();
    }

    @Test
    void find_endedProcess_isGone() {
        marked(ProcessTable.marks(directory, Component.ETCD, "0123")).kill();

        assertThat(ProcessTable.find(directory)).isEmpty();
    }

    @Test
    void readAtOnce_processThatKeepsCallingExec_isEmptyOrWhole() throws IOException {
        Path process = Path.of("/proc/"
                + processes
                        .start(Map.of("HCP_DIGEST", "0123"), ("env ".repeat(300) + "sleep 1000").split(" "))
                        .pid());

        while (!Files.readString(process.resolve("comm")).startsWith("sleep")) {
            String environ = new String(ProcessTable.readAtOnce(process.resolve("environ")), StandardCharsets.UTF_8);
            assertThat(environ.isEmpty() || environ.contains("HCP_DIGEST=0123")).isTrue();
        }
    }

    private RunningProcess marked(Map<String, String> marks) {
        return Processes.running(processes.start(marks, "sleep", "1000"));
    }
}
