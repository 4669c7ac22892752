package io.hcp.testbed.under.node;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.files.LogTail;
import io.hcp.core.internal.time.Time;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.under.host.Bridge;
import io.hcp.testbed.under.host.Names;
import io.hcp.testbed.under.host.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The simulated machine on which a test node runs. It consists of separate network, mount, PID and UTS namespaces, and
 * a cgroup. Powering the machine off kills its init process, and the kernel then kills all other processes in the PID
 * namespace.
 */
public final class NodeMachine {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration IMPORT_LIMIT = Duration.ofMinutes(5);

    private final int index;
    private final String name;
    private final Path directory;
    private final NodeCgroup cgroup;
    private Optional<Process> running = Optional.empty();

    /**
     * Describes a machine, without creating anything on the host.
     *
     * @param index the node's index, from 1
     * @param name its host name
     */
    public NodeMachine(int index, String name) {
        this.index = index;
        this.name = name;
        this.directory = Names.DIRECTORY.resolve("nodes").resolve(name);
        this.cgroup = new NodeCgroup(Names.namespace(index));
    }

    /** Returns the machine's directory on the host. */
    public Path directory() {
        return directory;
    }

    /** Returns the machine's IP address in the test cluster's network. */
    public String address() {
        return Names.nodeAddress(index);
    }

    /** Makes a binary available on the machine as {@code /etc/under/NAME}. */
    public void install(Path program) {
        Path link = directory.resolve("etc/under").resolve(program.getFileName());
        Shell.script("mkdir -p %s && ln -sf %s %s".formatted(link.resolveSibling(""), program, link));
    }

    /** Powers the machine on. */
    public synchronized void start() {
        if (isRunning()) {
            throw new HcpException(ErrorKind.BLOCKED, "node " + name + " is already powered on", "kill it first");
        }
        Shell.script("mkdir -p %1$s/etc %1$s/etc.work %1$s/log/pods %1$s/lib".formatted(directory));
        Path init = Shell.unpack(NodeMachine.class, "init.sh", directory.resolve("init.sh"));
        cgroup.create();
        Bridge.plug(namespace(), cable(), address());
        Shell.script("ip -n %s -batch - <<'E'\nroute add default via %s\n%sE\n"
                .formatted(namespace(), Names.BRIDGE_ADDRESS, Bridge.podRoutes(index, "eth0")));
        String launch = cgroup.joinScript()
                + "exec nsenter --net=/run/netns/" + namespace()
                + " unshare --mount --uts --ipc --pid --fork --kill-child "
                + String.join(" ", "bash", init.toString(), name, directory.toString(), "/etc/under", address());
        ProcessBuilder builder = new ProcessBuilder("setsid", "bash", "-euc", launch)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("log/init.log").toFile()));
        builder.environment().put(Names.MARK, Names.DIRECTORY.toString());
        try {
            running = Optional.of(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Powers the machine off abruptly. Its disk is kept. */
    public synchronized void kill() {
        if (running.isEmpty()) {
            return;
        }
        // Disconnect first, or the kernel would tell peers that the connections of the killed processes are closed.
        Bridge.unplug(namespace(), cable());
        freeze(false); // Frozen processes cannot be killed.
        Process process = running.get();
        process.descendants().toList().stream().findFirst().ifPresent(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        process.onExit().join();
        running = Optional.empty();
    }

    /** Returns whether the machine is powered on. */
    public synchronized boolean isRunning() {
        return running.map(Process::isAlive).orElse(false);
    }

    /** Suspends or resumes all processes of the machine. */
    public void freeze(boolean frozen) {
        cgroup.freeze(frozen);
    }

    /**
     * Attaches the machine's veth device to the bridge, or detaches it. The link stays up while detached, and packets
     * are lost.
     */
    public void plug(boolean plugged) {
        if (plugged) {
            Shell.run("ip", "link", "set", cable(), "master", Names.BRIDGE, "arp", "on");
        } else {
            // If ARP stayed enabled, the host would answer on the detached device and accept the machine's packets.
            Shell.run("ip", "link", "set", cable(), "nomaster", "arp", "off");
        }
    }

    /** Runs a command on the machine, and kills it after {@code limit}. */
    public CommandLine.Result exec(Duration limit, List<String> command) {
        List<String> words = new ArrayList<>(
                List.of("nsenter", "--target=" + firstProcess(), "--mount", "--uts", "--ipc", "--net", "--pid", "--"));
        words.addAll(command);
        return CommandLine.run(limit, Map.of(), words);
    }

    /**
     * Imports an image into the machine's containerd, after waiting for containerd to start.
     *
     * @param archive an OCI or Docker archive on the same file system as {@link #directory}
     */
    public void importArchive(Path archive) {
        Shell.script("install -d %1$s/lib/import && ln -f %2$s %1$s/lib/import/".formatted(directory, archive));
        // Wait until the archive is visible, which shows that init.sh has set up the node's mounts. Before that, ctr
        // could connect to the host's containerd instead of the node's.
        String script = """
                until [ -e %1$s ] && ctr version >/dev/null 2>&1; do sleep 0.1; done
                ctr --namespace k8s.io images import %1$s
                rm %1$s
                """.formatted(Path.of("/var/lib/import").resolve(archive.getFileName()));
        var _ = exec(IMPORT_LIMIT, List.of("bash", "-euc", script)).orThrow();
    }

    private synchronized long firstProcess() {
        Process process = running.orElseThrow(
                () -> new HcpException(ErrorKind.BLOCKED, "node " + name + " is powered off", "start it first"));
        boolean there =
                Time.system().until(LIMIT, () -> process.children().findFirst().isPresent());
        if (!there) {
            throw new HcpException(
                    ErrorKind.COMPONENT_FAILED,
                    "node " + name + " did not start:\n" + log("init"),
                    "read its log above");
        }
        return process.children().findFirst().orElseThrow().pid();
    }

    /**
     * Returns the last 20 lines of a log.
     *
     * @param program {@code init}, {@code containerd}, {@code kubelet}, {@code kube-proxy} or {@code kube-router}
     */
    public String log(String program) {
        return String.join("\n", LogTail.since(directory.resolve("log/" + program + ".log"), 0));
    }

    private String namespace() {
        return Names.namespace(index);
    }

    private String cable() {
        return Names.cable(index);
    }
}
