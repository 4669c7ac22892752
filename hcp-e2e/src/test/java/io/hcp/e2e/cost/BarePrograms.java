package io.hcp.e2e.cost;

import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.e2e.support.pods.TenantPods;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The baseline for creating a tenant: runs the binaries of its pods as plain processes, with the same flags,
 * environment and files. Only addresses, ports and directories differ.
 */
final class BarePrograms {
    private static final String ETCD = "etcd";
    private static final List<String> PORTS = List.of("2379", "2380", "2381", "2382", "6443", "10257", "10259");

    private final Path directory;
    private final Map<String, String> replaced = new LinkedHashMap<>();
    private final Map<String, ProcessBuilder> programs = new TreeMap<>();

    /** Copies the command lines and files of a running tenant that has one replica, and at most one etcd member. */
    BarePrograms(String tenant, Map<String, Long> processes, Path directory) throws IOException {
        this.directory = directory;
        replaced.put(Pattern.quote(PodTopology.host(tenant + "-etcd", tenant + "-etcd-0")), "localhost");
        replaced.put("0\\.0\\.0\\.0", "127.0.0.1");
        replaced.put(
                PodTopology.ETCD_VOLUME.toString(), directory.resolve("volume").toString());
        replaced.put("--initial-cluster=none", "--initial-cluster=" + tenant + "-etcd-0=https://localhost:2380");
        for (String port : PORTS) {
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                replaced.put("(?<=[:=])" + port + "\\b", Integer.toString(free.getLocalPort()));
            }
        }
        for (Map.Entry<String, Long> process : processes.entrySet()) {
            programs.put(process.getKey(), copy(process.getKey(), process.getValue()));
        }
    }

    private ProcessBuilder copy(String program, long pid) throws IOException {
        Path process = Path.of("/proc/" + pid);
        Path files = directory.resolve(program);
        run("cp", "-rL", process + "/root" + PodTopology.LAYOUT.root(), files.toString());
        try (Stream<Path> all = Files.walk(files)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                Files.writeString(file, moved(Files.readString(file), files));
            }
        }
        List<String> command =
                new ArrayList<>(TenantPods.commandLine(ProcessHandle.of(pid).orElseThrow()));
        command.replaceAll(word -> moved(word, files));
        command.set(0, Programs.provide(program).toString());
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(program + ".log").toFile());
        builder.environment().clear();
        Stream.of(Files.readString(process.resolve("environ")).split("\0", -1))
                .filter(variable -> variable.startsWith("GO"))
                .map(variable -> variable.split("=", 2))
                .forEach(variable -> builder.environment().put(variable[0], variable[1]));
        return builder;
    }

    private String moved(String text, Path files) {
        return moved(text.replace(PodTopology.LAYOUT.root().toString(), files.toString()));
    }

    private String moved(String text) {
        String moved = text;
        for (Map.Entry<String, String> change : replaced.entrySet()) {
            moved = moved.replaceAll(change.getKey(), change.getValue());
        }
        return moved;
    }

    /**
     * Starts the processes with an empty etcd or key prefix, and returns the seconds until the API server is ready.
     *
     * @param etcdFirst whether to wait until etcd is ready before starting the other processes
     */
    double secondsToReady(ReadyzClient client, boolean etcdFirst) throws IOException {
        run("rm", "-rf", directory.resolve("volume").toString());
        programs.values()
                .forEach(program -> program.command()
                        .replaceAll(word -> word.startsWith("--etcd-prefix=") ? word + "/next" : word));
        return secondsToRestart(client, etcdFirst);
    }

    /** Like {@link #secondsToReady}, but with the data of the last start. */
    double secondsToRestart(ReadyzClient client, boolean etcdFirst) throws IOException {
        List<Process> started = new ArrayList<>();
        try {
            long begun = System.nanoTime();
            for (Map.Entry<String, ProcessBuilder> program : programs.entrySet()) {
                started.add(program.getValue().start());
                if (etcdFirst && program.getKey().equals(ETCD)) {
                    client.awaitReady(moved("http://127.0.0.1:2381"));
                }
            }
            client.awaitReady(moved("https://127.0.0.1:6443"));
            return (System.nanoTime() - begun) / 1e9;
        } finally {
            started.forEach(process -> process.destroyForcibly().onExit().join());
        }
    }

    private static void run(String... command) {
        CommandLine.run(Duration.ofSeconds(30), Map.of(), List.of(command)).orThrow();
    }
}
