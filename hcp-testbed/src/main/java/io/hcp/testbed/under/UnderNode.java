package io.hcp.testbed.under;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.under.host.Names;
import io.hcp.testbed.under.node.NodeMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * One node of an {@link UnderCluster}. The node runs a real kubelet, containerd and kube-proxy in its own Linux
 * namespaces.
 */
public final class UnderNode {
    private static final Duration EXEC_LIMIT = Duration.ofSeconds(60);

    private final int index;
    private final String name;
    private final NodeMachine machine;
    private final UnderCluster cluster;

    UnderNode(int index, UnderCluster cluster) {
        this.index = index;
        this.name = "under-" + index;
        this.machine = new NodeMachine(index, name);
        this.cluster = cluster;
    }

    NodeMachine machine() {
        return machine;
    }

    int index() {
        return index;
    }

    /**
     * Builds the Node object of this node. The test cluster creates the object before the kubelet starts, so that the
     * pod CIDR is known in advance.
     */
    Node object() {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels("topology.kubernetes.io/zone", "zone-" + index)
                .endMetadata()
                .withNewSpec()
                .withPodCIDR(Names.podSubnet(index))
                .withPodCIDRs(Names.podSubnet(index))
                .endSpec()
                .build();
    }

    /** Returns the node's name, for example {@code under-1}. */
    public String name() {
        return name;
    }

    /** Returns the node's IP address in the test cluster's network. */
    public String address() {
        return machine.address();
    }

    /**
     * Returns the node's directory on the host, which is removed with the cluster. In it, {@code log/} is the node's
     * {@code /var/log}, {@code lib/} its {@code /var/lib}, and {@code etc/} an overlay on the host's {@code /etc}.
     */
    public Path directory() {
        return machine.directory();
    }

    /**
     * Cordons the node and evicts its pods with {@code kubectl drain}, which respects disruption budgets.
     *
     * @param limit the timeout of the drain
     * @return the result of kubectl, with exit code 0 if the node is drained
     */
    public CommandLine.Result drain(Duration limit) {
        try (Kubectl kubectl = new Kubectl(cluster.kubeconfig())) {
            return kubectl.run(
                    limit.plus(EXEC_LIMIT),
                    "drain",
                    name,
                    "--ignore-daemonsets",
                    "--delete-emptydir-data",
                    "--force",
                    "--timeout=" + limit.toSeconds() + "s");
        }
    }

    /** Makes the node schedulable again after {@link #drain}. */
    public void uncordon() {
        try (Kubectl kubectl = new Kubectl(cluster.kubeconfig())) {
            var _ = kubectl.run("uncordon", name).orThrow();
        }
    }

    /** Powers the node off abruptly: all its processes end at once, and its address stops responding. */
    public void kill() {
        machine.kill();
        cluster.routeServices();
    }

    /** Powers the node on after {@link #kill}, with its disk unchanged. */
    public void start() {
        machine.start();
        cluster.routeServices();
    }

    /** Suspends all processes of the node, including pods. The kernel still responds at the node's address. */
    public void freeze() {
        machine.freeze(true);
    }

    /** Resumes the node's processes after {@link #freeze}. */
    public void thaw() {
        machine.freeze(false);
    }

    /** Disconnects the node from the network, so that its packets are lost. Its pods keep running. */
    public void cutOff() {
        machine.plug(false);
    }

    /** Reconnects the node after {@link #cutOff}. */
    public void reconnect() {
        machine.plug(true);
    }

    /**
     * Runs a command in the node's namespaces, for at most a minute. The command sees the host's files, but the node's
     * {@code /etc}, {@code /run}, {@code /var/lib} and {@code /var/log}.
     */
    public CommandLine.Result exec(String... command) {
        return machine.exec(EXEC_LIMIT, List.of(command));
    }

    /** Returns whether the node is powered on, even if it is frozen. */
    public boolean isRunning() {
        return machine.isRunning();
    }

    /** Returns whether the node's {@code Ready} condition is true. */
    public boolean isReady() {
        return isReady(cluster.client().nodes().withName(name).get());
    }

    /**
     * Waits until {@link #isReady()} equals {@code ready}. An unresponsive node becomes not ready after the node
     * monitor's grace period, 50 s by default.
     *
     * @throws HcpException {@link ErrorKind#TIMEOUT} after {@code limit}, with the end of the kubelet's log
     */
    public void awaitReady(boolean ready, Duration limit) {
        try {
            var _ = cluster.client()
                    .nodes()
                    .withName(name)
                    .waitUntilCondition(node -> isReady(node) == ready, limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (KubernetesClientTimeoutException e) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    "node " + name + " is " + (ready ? "not" : "still") + " ready after " + limit.toSeconds() + " s",
                    "read the end of its kubelet's log:\n" + machine.log("kubelet"),
                    e);
        }
    }

    private static boolean isReady(Node node) {
        return node != null
                && node.getStatus() != null
                && node.getStatus().getConditions().stream()
                        .anyMatch(condition -> Objects.equals(condition.getType(), "Ready")
                                && Objects.equals(condition.getStatus(), "True"));
    }

    @Override
    public String toString() {
        return name;
    }
}
