package io.hcp.clusterapi;

/** A problem that only a user or an administrator can fix. It becomes a condition of the HcpControlPlane. */
final class BlockedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;

    BlockedException(String reason, String problem, String remedy) {
        super(problem + ". Remedy: " + remedy);
        this.reason = reason;
    }

    /** Returns the reason of the condition, in CamelCase. */
    String reason() {
        return reason;
    }
}
