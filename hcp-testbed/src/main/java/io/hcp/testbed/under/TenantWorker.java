package io.hcp.testbed.under;

import io.hcp.api.JoinToken;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.under.host.Names;
import io.hcp.testbed.under.host.Shell;
import io.hcp.testbed.under.node.NodeFiles;
import io.hcp.testbed.under.node.NodeMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A simulated machine that joins a tenant cluster as a worker node, using the real kubeadm and kubelet. Its pods run
 * real containers, and are reachable from other workers. Create a worker with {@link UnderCluster#addWorker}.
 */
public final class TenantWorker {
    private static final Duration EXEC_LIMIT = Duration.ofMinutes(2);
    private static final Path PATCH = Path.of("etc/under/patches/kubeletconfiguration+strategic.yaml");

    /**
     * A shell loop that waits until containerd is ready. containerd accepts connections before it can serve them, and
     * kubeadm does not wait for it.
     */
    private static final String AWAIT_CONTAINERD =
            "until grep -q 'Start streaming server' /var/log/containerd.log; do sleep 0.1; done; ";

    private static final Pattern DROPPED = Pattern.compile("^\\[(\\d+):", Pattern.MULTILINE);

    private final int index;
    private final String name;
    private final NodeMachine machine;

    TenantWorker(int index) {
        this.index = index;
        this.name = "worker-" + (Names.MOST_NODES - index + 1);
        this.machine = new NodeMachine(index, name);
    }

    NodeMachine machine() {
        return machine;
    }

    void start(Collection<Path> programs) {
        Path etc = machine.directory().resolve("etc");
        NodeFiles.writeMachine(etc, index, name, "worker.sh", "nameserver " + Names.BRIDGE_ADDRESS + "\n");
        Shell.write(machine.directory().resolve(PATCH), kubeletPatch(Names.namespace(index)));
        programs.forEach(machine::install);
        machine.start();
    }

    /**
     * A patch for the tenant's kubelet configuration. The worker needs its own cgroup root, and low eviction thresholds
     * because it shares its disk with the host.
     */
    private static String kubeletPatch(String cgroupRoot) {
        return """
            cgroupDriver: cgroupfs
            cgroupRoot: /%s
            failCgroupV1: false
            failSwapOn: false
            evictionHard: {memory.available: 100Mi, nodefs.available: 1%%, imagefs.available: 1%%}
            imageGCHighThresholdPercent: 100
            """.formatted(cgroupRoot);
    }

    /** Adds a route on the worker to a range of load balancer addresses that is outside the worker's own subnet. */
    void routeLoadBalancers(String range) {
        var _ = exec("ip", "route", "replace", range, "dev", "eth0").orThrow();
    }

    /** Returns the node name, for example {@code worker-1}. */
    public String name() {
        return name;
    }

    /** Returns the worker's IP address in the test cluster's network. */
    public String address() {
        return machine.address();
    }

    /** Runs {@code kubeadm join} with the token, and returns the exit code and output of kubeadm. */
    public CommandLine.Result join(JoinToken token) {
        return runJoinCommand(token.command());
    }

    /**
     * Runs a join command on the worker, and returns the exit code and output of kubeadm.
     *
     * @param command {@code kubeadm join} with its arguments
     */
    public CommandLine.Result runJoinCommand(String command) {
        return runScript("exec " + command
                + " --cri-socket=unix:///run/containerd/containerd.sock --patches=/etc/under/patches"
                + " --ignore-preflight-errors=SystemVerification"); // The host may use cgroup v1.
    }

    /** Runs a shell script with kubeadm on its path, as soon as containerd is ready. */
    public CommandLine.Result runScript(String script) {
        return exec("bash", "-c", AWAIT_CONTAINERD + "export PATH=/etc/under:$PATH; " + script);
    }

    /** Runs a command on the worker, for at most two minutes. */
    public CommandLine.Result exec(String... command) {
        return machine.exec(EXEC_LIMIT, List.of(command));
    }

    /** Makes a binary available on the worker as {@code /etc/under/NAME}. */
    public void install(Path program) {
        machine.install(program);
    }

    /**
     * Puts the worker behind a firewall that drops new incoming connections, except those from other workers and their
     * pods. {@link #dropped} counts the dropped packets.
     */
    public void shut() {
        String rules = """
                for chain in INPUT FORWARD; do
                  iptables -I $chain -i eth0 -m conntrack --ctstate NEW -j DROP
                  iptables -I $chain -i eth0 -p tcp ! --syn -j ACCEPT # ends connections, and begins none
                  for i in $(seq %d %d); do
                    iptables -I $chain -i eth0 -s 10.203.0.$((10 + i)) -j ACCEPT
                    iptables -I $chain -i eth0 -s 10.204.$i.0/24 -j ACCEPT
                  done
                done
                """.formatted(Names.MOST_NODES / 2, Names.MOST_NODES);
        var _ = exec("bash", "-euc", rules).orThrow();
    }

    /** Returns the number of packets dropped since {@link #shut}. */
    public long dropped() {
        String counted = exec("bash", "-euc", "iptables-save -c | grep -- '--ctstate NEW -j DROP'")
                .orThrow();
        Matcher packets = DROPPED.matcher(counted);
        long sum = 0;
        while (packets.find()) {
            sum += Long.parseLong(packets.group(1));
        }
        return sum;
    }

    /**
     * Returns the last 20 lines of a log.
     *
     * @param program {@code init}, {@code containerd} or {@code kubelet}
     */
    public String log(String program) {
        return machine.log(program);
    }

    /** Connects the worker to the network, or disconnects it. */
    public void plug(boolean plugged) {
        machine.plug(plugged);
    }

    /** Powers the worker off abruptly. It cannot be started again. */
    public void kill() {
        machine.kill();
    }

    @Override
    public String toString() {
        return name;
    }
}
