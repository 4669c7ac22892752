package io.hcp.core.internal.cluster.fabric.objects;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.fabric.rest.ApiPaths;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One watch that is shared by all threads that wait for objects of one kind. Sharing is needed because a client has
 * connections for only a few dozen concurrent requests. Thread-safe.
 *
 * <p>The watch starts with the first waiting thread, and stops soon after the last thread has finished waiting. A
 * broken watch resumes from the last resource version. An object is reread only if that version has expired, or if a
 * thread's copy of the object may have missed an event.
 */
final class SharedWatch {
    /** The timeout of each watch request. It limits how long a dead connection goes unnoticed. */
    static final Duration LASTS = Duration.ofSeconds(60);

    /** The delay before a watch is restarted, whatever ended it. */
    static final Duration PAUSE = Duration.ofSeconds(1);

    /**
     * How long the watch keeps running after the last thread has stopped waiting. When many tenants are being changed,
     * another thread will need the watch soon.
     */
    static final Duration LINGERS = Duration.ofSeconds(5);

    private static final Duration LATE = Duration.ofSeconds(10);
    private static final int MOST_DOUBLINGS = 4;
    private static final int GONE = 410;

    /** Beyond this size, {@link #lastChanges} is cleared when the watch restarts. */
    private static final int MAX_TRACKED_CHANGES = 10_000;

    private static final long UNKNOWN = -1;

    private static final String DELETED = "DELETED";

    /** A synthetic event that makes a waiting thread reread its object, because real events may have been missed. */
    private static final Map<String, Object> RECHECK_EVENT = Map.of("type", "LOOK");

    /** The source of watch events for one kind. Its methods do not block. */
    interface Source {
        /** Fetches the current resource version. */
        CompletableFuture<String> present();

        /**
         * Starts a watch after a resource version, which runs for {@link #LASTS}.
         *
         * @param event receives each event; an {@code ERROR} event if the watch is refused
         * @param end runs when the watch has ended
         * @return an action that stops the watch
         */
        Runnable watch(String since, Consumer<Map<String, Object>> event, Runnable end);
    }

    private final Source source;
    private final Kind kind;
    private final BiConsumer<Duration, Runnable> later;
    private final Map<String, List<Waiter>> waiting = new HashMap<>();

    /** The last change of each object since {@link #begunAfter}, by name. */
    private final Map<String, ObjectChange> lastChanges = new HashMap<>();

    private boolean watching;
    private boolean closed;
    /**
     * Counts how often the watch has become unused, because no thread was waiting for its events. Each time, a stop of
     * the watch is scheduled for later. That stop is skipped if the count has changed by then.
     */
    private long lulls;

    /** The resource version after which no event has been missed, even across restarts of the watch. */
    private long begunAfter = UNKNOWN;
    /** The resource version to resume from; empty if it has to be fetched. */
    private String latest = "";
    /** The resource version at which the current watch started. */
    private String begunFrom = "";
    /** The number of the current watch. Late callbacks of earlier watches are ignored. */
    private int number;

    private Runnable stop = () -> {};

    /**
     * Creates an instance. No request is sent before the first waiter arrives.
     *
     * @param later schedules a delayed task
     */
    SharedWatch(Source source, Kind kind, BiConsumer<Duration, Runnable> later) {
        this.source = source;
        this.kind = kind;
        this.later = later;
    }

    /**
     * Waits until an object meets a condition, or until the limit has passed.
     *
     * @param known the caller's copy of the object, if any; older versions are ignored
     * @return the last state that was seen
     */
    Optional<ClusterObject> await(
            String name,
            Optional<ClusterObject> known,
            Duration limit,
            Predicate<Optional<ClusterObject>> condition,
            Supplier<Optional<ClusterObject>> read) {
        long deadline = System.nanoTime() + Time.nanos(limit);
        Waiter waiter = new Waiter(known.or(read), read);
        if (condition.test(waiter.seen)) {
            return waiter.seen;
        }
        try {
            join(name, waiter);
            for (Map<String, Object> event = waiter.next(deadline); event != null; event = waiter.next(deadline)) {
                if (waiter.handleEvent(event) && condition.test(waiter.seen)) {
                    break;
                }
            }
            return waiter.seen;
        } finally {
            leave(name, waiter);
        }
    }

    /** A waiting thread. Other threads only add to its event queue. */
    private final class Waiter {
        private final BlockingQueue<Map<String, Object>> events = new LinkedBlockingQueue<>();
        private final Supplier<Optional<ClusterObject>> read;
        private Optional<ClusterObject> seen;
        private int failures;

        Waiter(Optional<ClusterObject> seen, Supplier<Optional<ClusterObject>> read) {
            this.seen = seen;
            this.read = read;
        }

        @Nullable
        Map<String, Object> next(long deadline) {
            try {
                return events.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw Time.cancelled();
            }
        }

        /** Processes an event, and returns whether the object's state may have changed. */
        @SuppressWarnings("ReferenceEquality") // RECHECK_EVENT is a sentinel.
        boolean handleEvent(Map<String, Object> event) {
            if (event == RECHECK_EVENT) {
                return read();
            }
            ClusterObject object = ApiPaths.typed(kind, object(event));
            if (version(object) < seen.map(SharedWatch::version).orElse(UNKNOWN)) {
                // Ignore an event that is older than the known copy. A watch can lag behind reads and writes.
                return false;
            }
            seen = DELETED.equals(event.get("type")) ? Optional.empty() : Optional.of(object);
            return true;
        }

        /** Rereads the object. A failed read is retried with backoff, so that the wait outlasts an outage. */
        private boolean read() {
            try {
                seen = read.get();
                failures = 0;
                return true;
            } catch (HcpException e) {
                if (e.kind() == ErrorKind.CANCELLED) {
                    throw e;
                }
                later.accept(
                        PAUSE.multipliedBy(1L << Math.min(failures++, MOST_DOUBLINGS)),
                        () -> events.add(RECHECK_EVENT));
                return false;
            }
        }
    }

    /** The change or deletion of an object at a resource version. */
    private record ObjectChange(long version, boolean gone) {
        static final ObjectChange NOTHING = new ObjectChange(UNKNOWN, false);

        Map<String, Object> again() {
            Map<String, Object> object = Map.of("metadata", Map.of("resourceVersion", Long.toString(version)));
            return gone ? Map.of("type", DELETED, "object", object) : RECHECK_EVENT;
        }
    }

    private synchronized void join(String name, Waiter waiter) {
        waiting.computeIfAbsent(name, any -> new ArrayList<>()).add(waiter);
        long since = waiter.seen.map(SharedWatch::version).orElse(UNKNOWN);
        ObjectChange last = lastChanges.getOrDefault(name, ObjectChange.NOTHING);
        if (!watching) {
            latest = waiter.seen.flatMap(ClusterObject::resourceVersion).orElse("");
            forget();
            begin();
        } else if (begunAfter == UNKNOWN || since < begunAfter) {
            waiter.events.add(RECHECK_EVENT);
        } else if (last.version() > since) {
            waiter.events.add(last.again());
        }
    }

    private synchronized void leave(String name, Waiter waiter) {
        List<Waiter> others = waiting.getOrDefault(name, List.of());
        others.remove(waiter);
        if (others.isEmpty()) {
            waiting.remove(name);
        }
        if (waiting.isEmpty()) {
            long lull = ++lulls;
            if (closed) {
                end(lull);
            } else {
                later.accept(LINGERS, () -> end(lull));
            }
        }
    }

    private synchronized void end(long lull) {
        if (watching && waiting.isEmpty() && lull == lulls) {
            number++;
            watching = false;
            stop.run();
        }
    }

    /** Stops the watch as soon as there are no waiters. */
    synchronized void close() {
        closed = true;
        end(lulls);
    }

    private synchronized void begin() {
        int watchNumber = ++number;
        watching = true;
        later.accept(LASTS.plus(LATE), () -> miss(watchNumber));
        // Drop the recorded changes, so that new waiters reread their objects. One reason is a previous watch without
        // any event: the API server may have been refusing the watch for minutes.
        if (latest.isEmpty() || latest.equals(begunFrom) || lastChanges.size() > MAX_TRACKED_CHANGES) {
            forget();
        }
        if (!latest.isEmpty()) {
            watch(watchNumber);
            return;
        }
        var _ = source.present().whenComplete((version, failure) -> beginAnew(watchNumber, version));
    }

    /** Starts watching at a freshly fetched version. Waiters reread their objects, since earlier events are lost. */
    private synchronized void beginAnew(int watchNumber, @Nullable String version) {
        if (watchNumber != number) {
            return;
        }
        if (version == null || version.isEmpty()) {
            ended(watchNumber);
            return;
        }
        latest = version;
        forget();
        watch(watchNumber);
        waiting.values().forEach(all -> all.forEach(waiter -> waiter.events.add(RECHECK_EVENT)));
    }

    /**
     * Drops the recorded changes. A thread that starts waiting with a copy older than the latest known resource version
     * then has to reread its object.
     */
    private void forget() {
        lastChanges.clear();
        begunAfter = number(latest);
    }

    private void watch(int watchNumber) {
        begunFrom = latest;
        stop = source.watch(latest, event -> dispatch(watchNumber, event), () -> ended(watchNumber));
    }

    private synchronized void dispatch(int watchNumber, Map<String, Object> event) {
        if (watchNumber != number) {
            return;
        }
        Map<String, Object> object = object(event);
        if ("ERROR".equals(event.get("type"))) {
            latest = object.get("code") instanceof Number code && code.intValue() == GONE ? "" : latest;
            return;
        }
        // Read the event as a raw map. No thread waits for most events, so copying each into a ClusterObject would be
        // wasteful.
        if (!(object.get("metadata") instanceof Map<?, ?> metadata)) {
            return;
        }
        latest = metadata.get("resourceVersion") instanceof String version ? version : latest;
        if (!"BOOKMARK".equals(event.get("type")) && metadata.get("name") instanceof String name) {
            lastChanges.put(name, new ObjectChange(number(latest), DELETED.equals(event.get("type"))));
            waiting.getOrDefault(name, List.of()).forEach(waiter -> waiter.events.add(event));
        }
    }

    private synchronized void ended(int watchNumber) {
        if (watchNumber == number) {
            later.accept(PAUSE, () -> resume(watchNumber));
        }
    }

    private synchronized void resume(int watchNumber) {
        if (watchNumber == number) {
            begin();
        }
    }

    /** Restarts a watch that has outlived its timeout, since a connection can die silently. */
    private synchronized void miss(int watchNumber) {
        if (watchNumber == number) {
            stop.run();
            begin();
        }
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> object(Map<String, Object> event) {
        return event.get("object") instanceof Map<?, ?> found ? (Map<String, Object>) found : Map.of();
    }

    private static long version(ClusterObject object) {
        return number(object.resourceVersion().orElse(""));
    }

    /**
     * Parses a resource version as a number, so that versions can be compared. Kubernetes guarantees this since 1.35,
     * and in practice it also holds for earlier releases.
     */
    private static long number(String version) {
        return version.matches("\\d{1,18}") ? Long.parseLong(version) : UNKNOWN;
    }
}
