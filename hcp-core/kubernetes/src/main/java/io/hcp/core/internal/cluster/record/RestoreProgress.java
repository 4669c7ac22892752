package io.hcp.core.internal.cluster.record;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of a tenant's restores, as part of its {@link DataRecord}. An older copy of the custom resource can be wrong
 * in both directions: it can ask to repeat a completed restore, which loses all writes since, or hide an unfinished
 * one, so that API servers start on partial data. No I/O.
 *
 * @param unfinished the id of the snapshot whose restore has begun but not completed
 * @param completedAt when the last restore completed
 */
public record RestoreProgress(Optional<String> unfinished, Optional<Instant> completedAt) {
    public static final RestoreProgress NONE = new RestoreProgress(Optional.empty(), Optional.empty());

    /** The annotation with the time at which the last restore completed. */
    static final String COMPLETED_AT = "hcp.io/restored-at";

    /**
     * The annotation with the time at which an unfinished restore began. Earlier library versions do not set it, so
     * their restores never count as outdated.
     */
    private static final String BEGUN_AT = "hcp.io/restore-begun-at";

    /**
     * Returns the state to record for a corrected custom resource. A restore without a start time is left out: it may
     * come from an older copy, and must then end with that copy.
     */
    public RestoreProgress following(TenantResource tenant) {
        RestoreProgress stated = of(tenant);
        return stated.unfinished.isPresent() && time(tenant.object(), BEGUN_AT).isEmpty()
                ? new RestoreProgress(unfinished, stated.completedAt)
                : stated;
    }

    private static RestoreProgress of(TenantResource tenant) {
        return new RestoreProgress(
                tenant.recordAnnotation().flatMap(RecordAnnotation::restoring), time(tenant.object(), COMPLETED_AT));
    }

    /** Returns a copy of the custom resource that records when its restore began. */
    public static ClusterObject begun(ClusterObject tenant, Instant now) {
        return tenant.withAnnotation(BEGUN_AT, now.toString());
    }

    /** Returns a copy of the custom resource that records a completed restore. The time never goes back. */
    public static ClusterObject completed(ClusterObject tenant, Instant now) {
        Instant end = time(tenant, COMPLETED_AT)
                .map(last -> last.plusMillis(1))
                .filter(now::isBefore)
                .orElse(now);
        return withCompletedAt(withUnfinished(tenant, Optional.empty()).withAnnotation(BEGUN_AT, null), end);
    }

    private static ClusterObject withCompletedAt(ClusterObject tenant, Instant end) {
        return tenant.withAnnotation(COMPLETED_AT, end.toString())
                .withAnnotation(TenantResource.UNCHECKED_CREDENTIALS, "true");
    }

    /** Returns the custom resource with this state, unless it knows of a later restore. */
    public ClusterObject correct(ClusterObject tenant) {
        if (equals(NONE) || new TenantResource(tenant).recordAnnotation().isEmpty()) {
            return tenant;
        }
        RestoreProgress stated = of(new TenantResource(tenant));
        if (stated.isAfter(this)) {
            return tenant;
        }
        ClusterObject corrected = isAfter(stated) ? withMissedRestore(tenant, completedAt.orElseThrow()) : tenant;
        Instant earliestBegin = completedAt.orElse(Instant.EPOCH).plusMillis(1);
        return unfinished.isPresent()
                        && of(new TenantResource(corrected)).unfinished.isEmpty()
                ? begun(withUnfinished(corrected, unfinished), earliestBegin)
                : corrected;
    }

    private static ClusterObject withMissedRestore(ClusterObject tenant, Instant end) {
        return time(tenant, BEGUN_AT).filter(begin -> !begin.isAfter(end)).isPresent()
                ? completed(tenant, end)
                : withCompletedAt(tenant, end);
    }

    /** Returns whether the custom resource is from before the last restore completed. */
    public boolean completedAfter(ClusterObject tenant) {
        return completedAt.isPresent() && isAfter(of(new TenantResource(tenant)));
    }

    /** Returns whether a restore has completed since {@code other}. */
    private boolean isAfter(RestoreProgress other) {
        return completedAt.orElse(Instant.MIN).isAfter(other.completedAt.orElse(Instant.MIN));
    }

    private static ClusterObject withUnfinished(ClusterObject tenant, Optional<String> snapshot) {
        return new TenantResource(tenant)
                .recordAnnotation()
                .map(state -> tenant.withAnnotation(
                        TenantResource.RECORD_ANNOTATION,
                        state.withRestoring(snapshot).text()))
                .orElse(tenant);
    }

    private static Optional<Instant> time(ClusterObject tenant, String annotation) {
        return tenant.instant("metadata", "annotations", annotation);
    }
}
