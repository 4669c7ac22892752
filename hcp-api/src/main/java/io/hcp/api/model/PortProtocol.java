package io.hcp.api.model;

/** The protocol of a port of a container. */
public enum PortProtocol {
    /** Transmission Control Protocol. */
    TCP("TCP"),
    /** User Datagram Protocol. */
    UDP("UDP"),
    /** Stream Control Transmission Protocol. */
    SCTP("SCTP");

    private final String text;

    PortProtocol(String text) {
        this.text = text;
    }

    /** Returns the name that Kubernetes uses, for example {@code TCP}. */
    @Override
    public String toString() {
        return text;
    }
}
