package io.hcp.api.model;

/** How a kubelet manages control groups. It has to be the same as that of the container runtime. */
public enum CgroupDriver {
    /** Through systemd. */
    SYSTEMD("systemd"),
    /** Directly in the file system. */
    CGROUPFS("cgroupfs");

    private final String text;

    CgroupDriver(String text) {
        this.text = text;
    }

    /** Returns the name that Kubernetes uses, for example {@code systemd}. */
    @Override
    public String toString() {
        return text;
    }
}
