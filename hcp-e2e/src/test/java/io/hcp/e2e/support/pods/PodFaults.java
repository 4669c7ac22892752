package io.hcp.e2e.support.pods;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.testbed.CommandLine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Injects faults into one process in a pod of the test cluster. Dropped packets give its peers no TCP reset. */
public record PodFaults(ProcessHandle process) {

    /** Finds the process of a binary in the pod with this IP address. */
    public static PodFaults of(String address, String binary) {
        return ProcessHandle.allProcesses()
                .filter(process ->
                        TenantPods.commandLine(process).stream().findFirst().equals(Optional.of(binary)))
                .map(PodFaults::new)
                .filter(pod -> pod.run("ip", "-brief", "address").contains(" " + address + "/"))
                .findFirst()
                .orElseThrow();
    }

    public void cutOff() {
        Stream.of("INPUT", "OUTPUT").forEach(chain -> run("iptables", "-I", chain, "-j", "DROP"));
    }

    /** Drops the packets of the open connections to an address, and returns their number. New connections work. */
    public int dropOpenConnections(String peer) {
        List<String> ports = run("ss", "-Htn", "state", "established", "dst", peer)
                .lines()
                .map(line -> line.strip().split("\\s+", -1)[2].replaceAll(".*:", ""))
                .toList();
        for (String port : ports) {
            run("iptables", "-I", "OUTPUT", "-p", "tcp", "--sport", port, "-j", "DROP");
            run("iptables", "-I", "INPUT", "-p", "tcp", "--dport", port, "-j", "DROP");
        }
        return ports.size();
    }

    public void reconnect() {
        run("iptables", "--flush");
    }

    /** Returns whether an open connection to a peer waits for its next retransmission. */
    public boolean retransmitsTo(String peer) {
        return run("ss", "-Htni", "state", "established", "dst", peer).contains("backoff:");
    }

    /** Sends a signal such as {@code STOP} to the process. */
    public void signal(String signal) {
        CommandLine.run(Duration.ofMinutes(1), Map.of(), List.of("kill", "-" + signal, Long.toString(process.pid())))
                .orThrow();
    }

    @CanIgnoreReturnValue
    private String run(String... command) {
        List<String> entered = Stream.concat(
                        Stream.of("nsenter", "--net", "--target=" + process.pid()), Stream.of(command))
                .toList();
        return CommandLine.run(Duration.ofMinutes(1), Map.of(), entered).orThrow();
    }
}
