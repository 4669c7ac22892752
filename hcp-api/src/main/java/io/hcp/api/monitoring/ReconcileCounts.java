package io.hcp.api.monitoring;

/**
 * The background reconciles of one process. Immutable.
 *
 * @param queued the tenants whose reconcile is due, but has not started
 * @param running the reconciles that are running
 * @param total the reconciles that have ended since the start
 * @param errors the reconciles that have failed. A cancellation, or a tenant that is locked or deleted, is no error
 */
public record ReconcileCounts(int queued, int running, long total, long errors) {
    /** The counts of a process that does not reconcile. */
    public static final ReconcileCounts NONE = new ReconcileCounts(0, 0, 0, 0);
}
