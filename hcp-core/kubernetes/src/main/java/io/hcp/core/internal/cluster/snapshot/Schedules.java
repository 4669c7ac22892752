package io.hcp.core.internal.cluster.snapshot;

import io.hcp.api.Condition;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.core.internal.cluster.record.RecordAnnotation;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.request.Overdue;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.cluster.request.Schedule;
import io.hcp.core.internal.cluster.request.Scheduled;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Determines which scheduled snapshots are due, overdue, or no longer needed. Thread-safe; sends no request. */
public final class Schedules {
    /** How long scheduling waits after startup, so that the watches can first deliver all existing objects. */
    private static final Duration SETTLE = Duration.ofSeconds(30);

    private final Instant begun;
    private final Map<String, Schedule> schedules = new ConcurrentHashMap<>();
    private final Map<String, Tenant> tenants = new ConcurrentHashMap<>();
    private final Map<String, Scheduled> snapshots = new ConcurrentHashMap<>();
    private final Map<String, Sleep> sleeps = new ConcurrentHashMap<>();

    /** The latest hibernation of a tenant. */
    private record Sleep(Instant since, Instant lastSeen) {}

    /**
     * The fields of a tenant that scheduling needs. Only these are kept, because the whole custom resource is large.
     */
    private record Tenant(
            boolean ready,
            Optional<String> id,
            Optional<Instant> created,
            Optional<Instant> keysChanged,
            Optional<Instant> asleepSince) {
        static Tenant of(ClusterObject object) {
            return new Tenant(
                    serves(object) && !HibernationState.isAsleep(object),
                    AssignedFields.tenantId(object),
                    Schedules.created(object),
                    new TenantResource(object).keysChangedAt(),
                    HibernationState.of(object).since());
        }

        /**
         * Returns whether the tenant's API is serving. {@code status.phase} alone cannot answer this: it describes the
         * last operation, which may be waiting, blocked or failed while the API still serves.
         */
        private static boolean serves(ClusterObject object) {
            String phase = object.text("status", "phase").orElse("");
            boolean ready = object.objects("status", "conditions").stream()
                    .anyMatch(condition ->
                            Condition.READY.equals(condition.get("type")) && "True".equals(condition.get("status")));
            return phase.equals("Ready") || (ready && !object.isDeleting() && !isInTransition(object, phase));
        }

        /**
         * Returns whether a restore or an upgrade is running. No snapshot should be taken then: during a restore the
         * data is incomplete, and an upgrade may still be rolled back.
         */
        private static boolean isInTransition(ClusterObject object, String phase) {
            return new TenantResource(object)
                            .recordAnnotation()
                            .flatMap(RecordAnnotation::restoring)
                            .isPresent()
                    || (phase.equals("Progressing")
                            && UpgradeState.inProgress(object).isPresent());
        }
    }

    public Schedules(Instant now) {
        this.begun = now;
    }

    private static Optional<Instant> created(ClusterObject object) {
        return object.text("metadata", "creationTimestamp").map(Instant::parse);
    }

    public void seen(ClusterObject object) {
        if (object.kind().equals(Kind.SNAPSHOT_SCHEDULE)) {
            schedules.put(object.name(), new Schedule(object));
        } else if (object.kind().equals(Kind.TENANT)) {
            tenants.put(object.name(), Tenant.of(object));
        } else {
            Scheduled.of(object).ifPresent(snapshot -> snapshots.put(object.name(), snapshot));
        }
    }

    public void gone(ClusterObject object) {
        if (object.kind().equals(Kind.SNAPSHOT_SCHEDULE)) {
            schedules.remove(object.name());
        } else if (object.kind().equals(Kind.TENANT)) {
            tenants.remove(object.name());
            sleeps.remove(object.name());
        } else if (object.kind().equals(Kind.SNAPSHOT)) {
            snapshots.remove(object.name());
        }
    }

    /**
     * Returns all snapshots except those with a timestamp in the future. Such a timestamp comes from a clock that was
     * ahead, and would make its snapshot count as the newest until that time.
     */
    private Stream<Scheduled> past(Instant now) {
        return snapshots.values().stream().filter(snapshot -> !snapshot.isInFuture(now));
    }

    /** Returns the tenants and datastores of a schedule. A datastore always counts as ready, so a failure is shown. */
    private Map<String, Tenant> covered(Schedule schedule) {
        Map<String, Tenant> covered = new LinkedHashMap<>(tenants);
        covered.keySet().removeIf(name -> !schedule.isFor(name));
        schedule.dataStores()
                .forEach(store -> covered.put(
                        store,
                        new Tenant(true, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty())));
        return covered;
    }

    private boolean isSettled(Instant now) {
        return now.isAfter(begun.plus(SETTLE));
    }

    /**
     * Returns the TenantSnapshots to create now, for tenants that are serving. A change of keys makes a snapshot due at
     * once. If several scheduled runs were missed, only the latest run is made up. A run is skipped if a newer snapshot
     * already exists, which can happen after the schedule was changed.
     */
    public List<ClusterObject> due(Instant now) {
        List<ClusterObject> due = new ArrayList<>();
        if (isSettled(now)) {
            schedules
                    .values()
                    .forEach(schedule -> covered(schedule).forEach((name, tenant) -> {
                        if (tenant.ready()) {
                            due.add(schedule.last(name, tenant.keysChanged(), now));
                        }
                    }));
            Map<List<String>, Instant> newest = newest(past(now));
            due.removeIf(object -> Scheduled.of(object)
                    .filter(snapshot -> snapshot.moment().isAfter(newest.getOrDefault(snapshot.series(), Instant.MIN)))
                    .isEmpty());
        }
        return due;
    }

    /**
     * Returns the snapshots to delete because a tenant has more than its schedule keeps. Failed snapshots are counted
     * separately, so they never cause the deletion of a usable snapshot. The final snapshots of a deleted tenant are
     * kept, even if a new tenant has the same name.
     */
    public List<ClusterObject> outdated(Instant now) {
        List<ClusterObject> outdated = new ArrayList<>();
        past(now)
                .filter(snapshot -> !snapshot.object().isDeleting() && !new Request(snapshot.object()).isOpen())
                .collect(Collectors.groupingBy(Scheduled::replaceable))
                .values()
                .forEach(all -> Optional.ofNullable(schedules.get(all.get(0).schedule()))
                        .ifPresent(schedule -> all.stream()
                                .sorted(Comparator.comparing(Scheduled::moment).reversed())
                                .skip(schedule.keep())
                                .forEach(snapshot -> outdated.add(snapshot.object()))));
        return outdated;
    }

    /** Returns the schedules whose list of overdue tenants has changed, with the status to write. */
    public List<ClusterObject> statusUpdates(Instant now) {
        if (!isSettled(now)) {
            return List.of();
        }
        Map<List<String>, Instant> newest = newest(past(now).filter(this::isOfPresentTenant));
        return schedules.values().stream()
                .flatMap(schedule -> schedule.withOverdue(overdue(schedule, newest, now)).stream())
                .toList();
    }

    /** Returns, for each tenant that a schedule covers, whether one of its snapshots is overdue. */
    public Map<String, Boolean> overdueByTenant(Instant now) {
        Map<String, Boolean> covered = new HashMap<>();
        if (isSettled(now)) {
            Map<List<String>, Instant> newest = newest(past(now).filter(this::isOfPresentTenant));
            for (Schedule schedule : schedules.values()) {
                tenants.keySet().stream().filter(schedule::isFor).forEach(name -> covered.putIfAbsent(name, false));
                overdue(schedule, newest, now).forEach(late -> covered.put(late.tenant(), true));
            }
        }
        return covered;
    }

    private List<Overdue> overdue(Schedule schedule, Map<List<String>, Instant> newest, Instant now) {
        Duration limit = schedule.interval().multipliedBy(3).dividedBy(2);
        List<Overdue> overdue = new ArrayList<>();
        covered(schedule).forEach((name, tenant) -> {
            tenant.asleepSince().ifPresent(since -> sleeps.put(name, new Sleep(since, now)));
            Optional<Instant> last = Optional.ofNullable(newest.get(List.of(schedule.name(), name)));
            Instant since = Stream.of(last.or(tenant::created), created(schedule.object()))
                    .flatMap(Optional::stream)
                    .max(Comparator.naturalOrder())
                    .orElse(begun);
            if (since.plus(limit).isBefore(now) && !isCurrentDespiteSleep(name, last, now)) {
                overdue.add(new Overdue(name, last, tenant.ready()));
            }
        });
        overdue.sort(Comparator.comparing(Overdue::tenant));
        return overdue;
    }

    /** A snapshot from after the tenant fell asleep has all its data, until shortly after the tenant has woken. */
    private boolean isCurrentDespiteSleep(String name, Optional<Instant> last, Instant now) {

        return Optional.ofNullable(sleeps.get(name))
                .filter(sleep ->
                        sleep.lastSeen().plus(HibernationState.BRIEF_WAKE).isAfter(now))
                .flatMap(sleep -> last.filter(moment -> !moment.isBefore(sleep.since())))
                .isPresent();
    }

    /**
     * Returns whether a snapshot has a file and belongs to the existing tenant, rather than to a deleted tenant with
     * the same name.
     */
    private boolean isOfPresentTenant(Scheduled snapshot) {
        if (new Request(snapshot.object()).dataStore().isPresent()) {
            return snapshot.hasFile();
        }
        return snapshot.hasFile()
                && Optional.ofNullable(tenants.get(snapshot.tenant()))
                        .filter(tenant -> snapshot.tenantId().isEmpty()
                                || snapshot.tenantId().equals(tenant.id()))
                        .isPresent();
    }

    private static Map<List<String>, Instant> newest(Stream<Scheduled> snapshots) {
        return snapshots.collect(Collectors.toMap(
                Scheduled::series, Scheduled::moment, BinaryOperator.maxBy(Comparator.naturalOrder())));
    }
}
