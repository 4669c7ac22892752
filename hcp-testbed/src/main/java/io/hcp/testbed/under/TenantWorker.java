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
 * A machine that becomes a node of a tenant by the real kubeadm and kubelet. Its pods have real containers, and networks that
 * other workers know the way to.
 */
public final class TenantWorker {
    private static final Duration EXEC_LIMIT = Duration.ofMinutes(2);
    private static final Path PATCH = Path.of("etc/under/patches/kubeletconfiguration+strategic.yaml");

    /** What is this machine's and not the tenant's: its cgroups, and a disk that others fill, too. */
    private static final String OWN = """
            cgroupDriver: cgroupfs
            cgroupRoot: /%s
            failCgroupV1: false
            failSwapOn: false
            evictionHard: {memory.available: 100Mi, nodefs.available: 1%%, imagefs.available: 1%%}
            imageGCHighThresholdPercent: 100
            """;

    /** containerd accepts connections before it serves them, and kubeadm does not wait. */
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
        Shell.write(machine.directory().resolve(PATCH), OWN.formatted(Names.namespace(index)));
        programs.forEach(machine::install);
        machine.start();
    }

    /** Makes it reach load balancers outside of the bridge's network. */
    void routeLoadBalancers(String range) {
        String unused = exec("ip", "route", "replace", range, "dev", "eth0").orThrow();
    }

    /** {@return its name, for example {@code worker-1}} */
    public String name() {
        return name;
    }

    /** {@return its address on the bridge} */
    public String address() {
        return machine.address();
    }

    /**
     * Has it join a tenant.
     *
     * @param token of the tenant
     * @return what kubeadm said
     */
    public CommandLine.Result join(JoinToken token) {
        return runJoinCommand(token.command());
    }

    /**
     * Has it join a tenant.
     *
     * @param command {@code kubeadm join} with its arguments
     * @return what kubeadm said
     */
    public CommandLine.Result runJoinCommand(String command) {
        return exec(
                "bash",
                "-c",
                AWAIT_CONTAINERD + "PATH=/etc/under:$PATH exec " + command
                        + " --cri-socket=unix:///run/containerd/containerd.sock --patches=/etc/under/patches"
                        + " --ignore-preflight-errors=SystemVerification"); // this machine's cgroups may be of version
        // 1
    }

    /**
     * Runs a program on it.
     *
     * @param command the program and its arguments
     * @return what came of it
     */
    public CommandLine.Result exec(String... command) {
        return machine.exec(EXEC_LIMIT, List.of(command));
    }

    /**
     * Puts a program where it finds it.
     *
     * @param program its file; on the machine it is {@code /etc/under/NAME}
     */
    public void install(Path program) {
        machine.install(program);
    }

    /** Has it drop, and count, whatever comes to it without having been asked for, but from other workers and their pods. */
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
        String unused = exec("bash", "-euc", rules).orThrow();
    }

    /** {@return how many packets it has dropped since it was shut} */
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
     * Returns the end of a log.
     *
     * @param program {@code init}, {@code containerd} or {@code kubelet}
     * @return at most 20 lines
     */
    public String log(String program) {
        return machine.log(program);
    }

    /** Cuts it off from the network, or connects it again. */
    public void plug(boolean plugged) {
        machine.plug(plugged);
    }

    /** Switches it off, as a power cut does. It cannot be switched on again. */
    public void kill() {
        machine.kill();
    }

    @Override
    public String toString() {
        return name;
    }
}
