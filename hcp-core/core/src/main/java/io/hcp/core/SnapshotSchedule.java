package io.hcp.core;

import io.hcp.api.ControlPlane;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.snapshotstore.SnapshotName;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.rules.LifecycleRules;
import io.hcp.core.internal.threads.DaemonThreads;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running schedule of periodic snapshots, started by {@link SnapshotDirectory#schedule} or
 * {@link SnapshotBucket#schedule}. Thread-safe.
 *
 * <pre>{@code
 * SnapshotSchedule nightly = snapshots.schedule(hcp, key.recipient(), Duration.ofDays(1), 7);
 * List<String> late = nightly.overdue(); // for alerting
 * nightly.close();
 * }</pre>
 */
public final class SnapshotSchedule implements AutoCloseable {
    private static final Duration SHORTEST = Duration.ofMinutes(1);

    /** The longest delay before a due snapshot is taken or a failed snapshot is retried. */
    private static final Duration MAX_POLL_INTERVAL = Duration.ofMinutes(10);

    private static final int POLLS_PER_INTERVAL = 20;
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSchedule.class);

    private final SnapshotPlace place;
    private final Supplier<List<Subject>> subjects;
    private final Duration interval;
    private final int keep;
    private final ScheduledExecutorService scheduler =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("hcp-snapshots-"));

    /**
     * For each tenant or datastore, by name, the time of its newest snapshot. If no snapshot is known, the value is the
     * time at which this schedule first saw the tenant or datastore.
     */
    private final Map<String, Instant> since = new ConcurrentHashMap<>();

    /** For each tenant, the origin in the name of the last snapshot that this schedule took. */
    private final Map<String, Instant> origins = new ConcurrentHashMap<>();

    /**
     * A tenant or datastore that this schedule backs up.
     *
     * @param take takes a snapshot, and returns the snapshot's name
     * @param keysChanged reads when a rotation last changed the keys
     */
    record Subject(
            String name, Optional<String> tenantId, Supplier<String> take, Supplier<Optional<Instant>> keysChanged) {}

    /** Returns the subjects of a schedule for tenants. */
    static Supplier<List<Subject>> tenants(
            SnapshotPlace place,
            Supplier<List<ControlPlane>> tenants,
            Function<String, Optional<Instant>> keysChanged,
            String recipient) {
        return () -> tenants.get().stream()
                .map(tenant -> new Subject(
                        tenant.spec().name(),
                        tenant.spec().tenantId(),
                        () -> place.write(tenant, recipient).file(),
                        () -> keysChanged.apply(tenant.spec().name())))
                .toList();
    }

    SnapshotSchedule(
            Supplier<List<Subject>> subjects, SnapshotPlace place, String recipient, Duration interval, int keep) {
        Problems problems = new Problems();
        LifecycleRules.recipient(recipient, "recipient", problems);
        if (interval.compareTo(SHORTEST) < 0) {
            problems.add("IntervalTooShort", "interval", interval, "use at least " + SHORTEST);
        }
        if (keep < 1) {
            problems.add("KeepOutOfRange", "keep", keep, "keep at least 1");
        }
        problems.throwIfAny();
        this.place = place;
        this.subjects = subjects;
        this.interval = interval;
        this.keep = keep;
    }

    SnapshotSchedule begin() {
        Duration pollInterval = interval.dividedBy(POLLS_PER_INTERVAL);
        long pause = (pollInterval.compareTo(MAX_POLL_INTERVAL) < 0 ? pollInterval : MAX_POLL_INTERVAL).toMillis();
        var _ = scheduler.scheduleWithFixedDelay(() -> takeIfDue(Instant.now()), 0, pause, TimeUnit.MILLISECONDS);
        return this;
    }

    /** Takes the snapshots that are due. A failure for one tenant or datastore does not affect the others. */
    void takeIfDue(Instant now) {
        try {
            List<Subject> all = subjects.get();
            since.keySet().retainAll(all.stream().map(Subject::name).collect(Collectors.toSet()));
            all.forEach(subject -> since.putIfAbsent(subject.name(), now));
            catchUp();
            all.forEach(subject -> takeIfDue(subject, now));
        } catch (RuntimeException e) {
            LOG.warn("cannot take scheduled snapshots at the moment", e);
        }
        Optional.of(overdue(now))
                .filter(late -> !late.isEmpty())
                .ifPresent(late -> LOG.warn("the snapshots of {} are overdue", late));
    }

    private void catchUp() {
        try {
            place.catchUp();
        } catch (HcpException e) {
            LOG.warn("an upload is not finished yet: {}", e.getMessage());
        }
    }

    /**
     * Deletes old snapshots before a new snapshot is taken. If the bucket is full, the user can then free space by
     * lowering {@code keep}. A failure is only logged, because it must not prevent the new snapshot.
     */
    private void makeRoom(Subject subject) {
        try {
            place.prune(subject.name(), keep);
        } catch (HcpException e) {
            LOG.warn("cannot delete old snapshots of {}: {}", subject.name(), e.getMessage());
        }
    }

    private void takeIfDue(Subject subject, Instant now) {
        try {
            Optional<Instant> newest = place.newest(
                    subject.name(), subject.tenantId(), Optional.ofNullable(origins.get(subject.name())), now);
            newest.ifPresent(taken -> since.put(subject.name(), taken));
            if (newest.filter(taken -> isCurrent(subject, taken, now)).isEmpty()) {
                makeRoom(subject);
                String taken = subject.take().get();
                since.put(subject.name(), now);
                SnapshotName.of(Path.of(taken))
                        .flatMap(SnapshotName::origin)
                        .ifPresent(origin -> origins.put(subject.name(), origin));
                LOG.info("snapshot {} was taken", taken);
                place.prune(subject.name(), keep);
            }
        } catch (HcpException e) {
            LOG.warn("the snapshots of {} are not up to date: {}", subject.name(), e.getMessage());
        }
    }

    /**
     * Returns whether a snapshot is younger than the interval and than the last change of keys, which a recovery from
     * it would undo. A change that is dated in the future is ignored, or every poll would take a snapshot.
     */
    private boolean isCurrent(Subject subject, Instant taken, Instant now) {
        return taken.plus(interval).isAfter(now)
                && subject.keysChanged()
                        .get()
                        .filter(changed -> !changed.isBefore(taken) && !changed.isAfter(now))
                        .isEmpty();
    }

    /**
     * Returns the sorted names of the tenants or datastores that have had no snapshot for more than 1.5 times the
     * schedule's interval. Does no I/O, so it also works while the snapshot storage is unreachable.
     */
    public List<String> overdue() {
        return overdue(Instant.now());
    }

    List<String> overdue(Instant now) {
        Instant limit = now.minus(interval.multipliedBy(3).dividedBy(2));
        return since.entrySet().stream()
                .filter(subject -> subject.getValue().isBefore(limit))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Stops the schedule. A snapshot in progress is aborted and discarded. */
    @Override
    public void close() {
        scheduler.shutdownNow();
    }
}
