package io.hcp.api.model;

/** An IP family of a Service. */
public enum IpFamily {
    /** IP version 4. */
    IPV4("IPv4"),
    /** IP version 6. */
    IPV6("IPv6");

    private final String text;

    IpFamily(String text) {
        this.text = text;
    }

    /** Returns the name used in manifests, for example {@code IPv4}. */
    @Override
    public String toString() {
        return text;
    }
}
