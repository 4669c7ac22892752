package io.hcp.core.internal.cluster.request;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Problems;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A TenantSnapshotSchedule. Each snapshot's name is derived from the tenant, the schedule and the due time, so two
 * processes cannot both create the same snapshot.
 *
 * @param object the stored object, with the CRD's defaults filled in
 */
public record Schedule(ClusterObject object) {
    /** The label that names the schedule which created a snapshot. */
    public static final String LABEL = "hcp.io/schedule";

    private static final String SPEC = "spec";
    private static final String STATUS = "status";
    private static final long SPREAD = 2_654_435_769L;
    private static final DateTimeFormatter MOMENT =
            DateTimeFormatter.ofPattern("yyyyMMdd't'HHmmss'z'").withZone(ZoneOffset.UTC);

    public String name() {
        return object.name();
    }

    /** Whether the schedule covers a tenant. One that lists only datastores covers none. */
    public boolean isFor(String tenant) {
        List<String> tenants = object.texts(SPEC, "tenants");
        return tenants.contains(tenant) || (tenants.isEmpty() && dataStores().isEmpty());
    }

    /** Returns the datastores, named as {@link Request#tenant} names them. */
    public List<String> dataStores() {
        return object.texts(SPEC, "dataStores").stream()
                .map(store -> TenantNames.ofDataStore("", store).tenant())
                .toList();
    }

    public long keep() {
        return object.number(SPEC, "keep");
    }

    /**
     * Returns a copy whose status lists the overdue tenants; empty if the status is up to date.
     *
     * @param overdue sorted, so that every process writes the same status
     */
    public Optional<ClusterObject> withOverdue(List<Overdue> overdue) {
        ClusterObject updated = object.with(overdue.isEmpty() ? null : (long) overdue.size(), STATUS, "overdue")
                .with(overdue.isEmpty() ? null : Overdue.message(overdue), STATUS, "message");
        return updated.object(STATUS).equals(object.object(STATUS)) ? Optional.empty() : Optional.of(updated);
    }

    /**
     * Builds the TenantSnapshot object for the tenant's most recent due time, or for a later event such as a change of its keys. The
     * object may not exist in the cluster yet.
     */
    public ClusterObject last(String tenant, Optional<Instant> event, Instant now) {
        Optional<String> store = new TenantNames("", tenant).dataStore();
        Instant regular = moment(tenant, now);
        Instant due = event.filter(moment -> moment.isAfter(regular) && !moment.isAfter(now))
                .orElse(regular);
        return ClusterObject.named(
                        Kind.SNAPSHOT, object.namespace(), tenant + "-" + object.name() + "-" + MOMENT.format(due))
                .with(Map.of(LABEL, object.name()), "metadata", "labels")
                .with(
                        Map.of(
                                store.isPresent() ? "dataStore" : "tenant",
                                store.orElse(tenant),
                                "recipient",
                                object.text(SPEC, "recipient").orElse("")),
                        SPEC);
    }

    /** Parses the due time from a snapshot's name. */
    static Optional<Instant> moment(ClusterObject snapshot) {
        String name = snapshot.name();
        try {
            return Optional.of(MOMENT.parse(name.substring(name.lastIndexOf('-') + 1), Instant::from));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    public Duration interval() {
        return Codecs.DURATION
                .read(object.text(SPEC, "interval").orElse(""), "spec.interval", new Problems())
                .orElse(Duration.ofDays(1));
    }

    /**
     * Returns the most recent time at which a snapshot of the tenant was due. Each tenant has an offset derived from
     * its name, which spreads the snapshots of all tenants evenly over the interval.
     */
    private Instant moment(String tenant, Instant now) {
        long every = interval().toSeconds();
        long shift = Math.floorMod(tenant.hashCode() * SPREAD, every);
        return Instant.ofEpochSecond(Math.floorDiv(now.getEpochSecond() - shift, every) * every + shift);
    }
}
