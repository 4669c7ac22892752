package io.hcp.api.model;

/** A kind of address in the status of a node. */
public enum NodeAddressType {
    /** The address within the cluster. */
    INTERNAL_IP("InternalIP"),
    /** The address outside the cluster. */
    EXTERNAL_IP("ExternalIP"),
    /** The name that the node's kernel reports. */
    HOSTNAME("Hostname"),
    /** The DNS name within the cluster. */
    INTERNAL_DNS("InternalDNS"),
    /** The DNS name outside the cluster. */
    EXTERNAL_DNS("ExternalDNS");

    private final String text;

    NodeAddressType(String text) {
        this.text = text;
    }

    /** Returns the name that Kubernetes uses, for example {@code InternalIP}. */
    @Override
    public String toString() {
        return text;
    }
}
