package io.hcp.api.model;

/** Trades the idle cost of a control plane against its throughput, and against how soon it notices a failure. */
public enum PerformanceProfile {
    /** The lowest idle cost, with frequent garbage collection, few threads and slow probes. */
    COMPACT("Compact"),
    /** The throughput of Go's defaults, with probes that take a hung API server out of service within seconds. */
    STANDARD("Standard"),
    /** Like {@link #STANDARD}, but uses more memory to serve more requests. For tenants with hundreds of nodes. */
    LARGE("Large");

    private final String text;

    PerformanceProfile(String text) {
        this.text = text;
    }

    /** Returns the name used in manifests, for example {@code Standard}. */
    @Override
    public String toString() {
        return text;
    }
}
