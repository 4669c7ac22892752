package io.hcp.core;

/**
 * What a {@link TenantRecovery} has done with one tenant, or would do. Immutable.
 *
 * @param tenant its name
 * @param outcome what became of it
 * @param snapshot the name of its newest snapshot; empty text if it has none
 * @param message its endpoint, or why it was not restored and what to do
 */
public record RecoveredTenant(String tenant, Outcome outcome, String snapshot, String message) {
    /** What became of a tenant. */
    public enum Outcome {
        /** It would be restored, unless it is there. */
        PLANNED,
        /** It was restored, and is ready. */
        RESTORED,
        /** It was there already with the authority of the snapshot, and keeps its data. */
        PRESENT,
        /** It was deleted after its newest snapshot, and was left out. */
        DELETED,
        /** It could not be restored. */
        FAILED
    }

    /** Returns a line for people. */
    @Override
    public String toString() {
        return "%-8s %s  %s  %s".formatted(outcome, tenant, snapshot, message).strip();
    }
}
