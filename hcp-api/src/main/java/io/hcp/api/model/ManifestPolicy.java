package io.hcp.api.model;

/** What happens to the objects of a {@link ManifestSource} after they were applied. */
public enum ManifestPolicy {
    /** They are left alone: the tenant can change or delete them, and changes of the source are not applied. */
    APPLY_ONCE("ApplyOnce"),
    /** They are kept as the source says: changes of the source are applied, and drift in the tenant is reverted. */
    RECONCILE("Reconcile");

    private final String text;

    ManifestPolicy(String text) {
        this.text = text;
    }

    /** Returns the name that descriptions have, for example {@code ApplyOnce}. */
    @Override
    public String toString() {
        return text;
    }
}
