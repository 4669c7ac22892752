package io.hcp.api.model;

/** How a probe connects. */
public enum HttpScheme {
    /** Without TLS. */
    HTTP("HTTP"),
    /** With TLS; the certificate is not verified. */
    HTTPS("HTTPS");

    private final String text;

    HttpScheme(String text) {
        this.text = text;
    }

    /** Returns the name that Kubernetes uses, for example {@code HTTP}. */
    @Override
    public String toString() {
        return text;
    }
}
