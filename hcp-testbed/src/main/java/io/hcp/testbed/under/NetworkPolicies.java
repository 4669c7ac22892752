package io.hcp.testbed.under;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.testbed.under.node.NodeMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;

/**
 * Enforces NetworkPolicies in the test cluster. Each node runs kube-router, which writes the iptables rules for that
 * node's pods.
 */
final class NetworkPolicies {
    /**
     * The name of the binary that enforces NetworkPolicies. A node starts this binary only if it has been installed on
     * the node.
     */
    static final String PROGRAM = "kube-router";

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** A shell loop that waits until kube-router has written the last of its iptables rules. */
    private static final String AWAIT_RULES =
            "until iptables -S KUBE-ROUTER-FORWARD 2>/dev/null | grep -q 'mark 0x20000'; do sleep 0.2; done";

    private NetworkPolicies() {}

    /** Applies the RBAC objects of kube-router. */
    static void authorize(KubernetesClient client) {
        try (InputStream in = NetworkPolicies.class.getResourceAsStream("kube-router.yaml")) {
            var _ = client.load(in).serverSideApply();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until a node enforces the existing policies. */
    static void awaitEnforced(NodeMachine machine) {
        List<String> command = List.of("timeout", LIMIT.toSeconds() + "s", "bash", "-c", AWAIT_RULES);
        if (machine.exec(LIMIT.plusSeconds(10), command).exitCode() != 0) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    "a node does not enforce NetworkPolicies after " + LIMIT.toSeconds() + " s",
                    "read the end of its kube-router's log:\n" + machine.log(PROGRAM));
        }
    }
}
