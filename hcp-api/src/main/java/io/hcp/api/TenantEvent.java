package io.hcp.api;

/**
 * A change that a {@link TenantWatch} reports.
 *
 * @param tenant the new state, or the last known state for {@link Type#DELETED}
 */
public record TenantEvent(Type type, TenantSummary tenant) {
    /** The kind of change, as in a Kubernetes watch. */
    public enum Type {
        /** The tenant existed when the watch began, was created, or now matches the selector. */
        ADDED,
        MODIFIED,
        /** The tenant is gone, or no longer matches the selector. */
        DELETED
    }
}
