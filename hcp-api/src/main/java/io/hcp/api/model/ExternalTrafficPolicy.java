package io.hcp.api.model;

/** The {@code externalTrafficPolicy} of the API server's Service. */
public enum ExternalTrafficPolicy {
    /** The load balancer sends connections to any node, which forwards them to a replica. */
    CLUSTER("Cluster"),
    /** The load balancer sends connections only to nodes with a ready replica, and its own health check drops a lost node. API servers see the addresses of clients. */
    LOCAL("Local");

    private final String text;

    ExternalTrafficPolicy(String text) {
        this.text = text;
    }

    /** Returns the name used in manifests, for example {@code Local}. */
    @Override
    public String toString() {
        return text;
    }
}
