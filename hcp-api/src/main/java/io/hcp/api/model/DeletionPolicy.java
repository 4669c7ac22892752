package io.hcp.api.model;

/** What happens to a tenant's data when the tenant is deleted. */
public enum DeletionPolicy {
    /** The data is deleted with the tenant, irreversibly. This is the default. */
    DELETE("Delete"),
    /**
     * The stored objects, certificates and keys are kept under the tenant's ID. Applying a spec with the same name and
     * {@code tenantId} restores the tenant.
     */
    RETAIN("Retain"),
    /**
     * The data is deleted after a final snapshot has been written, encrypted for
     * {@link LifecycleProfile#snapshotRecipient()}. If the snapshot fails, nothing is deleted. The local backend stores it
     * in {@code LocalOptions.snapshots}. On the Kubernetes backend, a process that maintains tenants with snapshot
     * storage takes it.
     */
    SNAPSHOT("Snapshot");

    private final String text;

    DeletionPolicy(String text) {
        this.text = text;
    }

    /** Returns the name used in specs, for example {@code Retain}. */
    @Override
    public String toString() {
        return text;
    }
}
