package io.hcp.core.internal.cluster.request;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A TenantSnapshot that a schedule created.
 *
 * @param moment the time at which the snapshot was due, parsed from its name
 */
public record Scheduled(ClusterObject object, Instant moment) {
    /** The tolerated clock skew between machines. */
    public static final Duration SKEW = Duration.ofMinutes(5);

    private static final String AT_HIBERNATION = "hcp.io/at-hibernation";

    /**
     * Wraps a TenantSnapshot if a schedule created it, and returns empty otherwise. The snapshot's name must match its
     * schedule label. Names cannot be edited, so changing the label cannot make another schedule delete the snapshot.
     */
    public static Optional<Scheduled> of(ClusterObject object) {
        String tenant = new Request(object).tenant();
        return object.label(Schedule.LABEL)
                .filter(schedule -> object.name().startsWith(tenant + "-" + schedule + "-"))
                .flatMap(schedule -> Schedule.moment(object))
                .map(moment -> new Scheduled(object, moment));
    }

    /** Marks a TenantSnapshot as taken at the start of a hibernation. Such snapshots never replace the regular ones. */
    public static ClusterObject atHibernation(ClusterObject snapshot) {
        return snapshot.withAnnotation(AT_HIBERNATION, "true");
    }

    public String schedule() {
        return object.label(Schedule.LABEL).orElse("");
    }

    public String tenant() {
        return new Request(object).tenant();
    }

    /** Returns the names of the schedule and the tenant. */
    public List<String> series() {
        return List.of(schedule(), tenant());
    }

    /**
     * Returns the key by which snapshots are grouped for pruning: a newer snapshot replaces older snapshots with the
     * same key. The key includes the tenant id, so a new tenant's snapshots never replace those of a deleted tenant
     * with the same name.
     */
    public List<String> replaceable() {
        return List.of(
                schedule(),
                tenant(),
                String.valueOf(hasFile()),
                object.annotation(AT_HIBERNATION).orElse(""),
                hasFile() ? tenantId().orElse("") : "");
    }

    /** Returns the id of the tenant of which the snapshot was taken; empty if the id is unknown. */
    public Optional<String> tenantId() {
        return object.text("status", "tenantId").filter(id -> !id.isEmpty());
    }

    /** Whether the status names a snapshot file. */
    public boolean hasFile() {
        return object.text("status", "file").isPresent();
    }

    /**
     * Returns whether the snapshot's due time is in the future. This happens if the clock of the process that created
     * the snapshot was ahead.
     */
    public boolean isInFuture(Instant now) {
        return moment.isAfter(now.plus(SKEW));
    }

    /** Whether a newer snapshot of the same schedule and tenant is already due. */
    public boolean isMissed(List<ClusterObject> all, Instant now) {
        return all.stream()
                .flatMap(other -> Scheduled.of(other).stream())
                .anyMatch(other ->
                        other.series().equals(series()) && other.moment.isAfter(moment) && !other.isInFuture(now));
    }
}
