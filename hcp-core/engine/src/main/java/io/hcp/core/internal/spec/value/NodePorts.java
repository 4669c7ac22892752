package io.hcp.core.internal.spec.value;

import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.Port;

/** Rules for ports that are also node ports of the under cluster. No I/O. */
public final class NodePorts {
    /** The default of kube-apiserver's {@code --service-node-port-range}. */
    private static final int FIRST = 30_000;

    private static final int LAST = 32_767;

    private NodePorts() {}

    public static boolean isInDefaultRange(Port port) {
        return port.number() >= FIRST && port.number() <= LAST;
    }

    /** Returns whether a tenant at a shared address still waits for the under cluster to assign its port. */
    public static boolean isUnassigned(NetworkProfile network) {
        return network.sharesAddress() && network.port().isEmpty();
    }

    /**
     * Returns whether a tenant at a shared address keeps a port that it had with the settings {@code before}. It keeps
     * any port that can be a node port, because a recovery removes {@code sharesAddress} and GitOps sets it again.
     */
    public static boolean isKeptAtSharedAddress(Port port, NetworkProfile before) {
        return before.sharesAddress() || isInDefaultRange(port);
    }
}
