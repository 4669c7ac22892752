package io.hcp.api.model;

/** Whether nodes that a pod cannot use count for a topology spread constraint. */
public enum NodeInclusionPolicy {
    /** They do not count. */
    HONOR("Honor"),
    /** They count. */
    IGNORE("Ignore");

    private final String text;

    NodeInclusionPolicy(String text) {
        this.text = text;
    }

    /** Returns the name that Kubernetes uses, for example {@code Honor}. */
    @Override
    public String toString() {
        return text;
    }
}
