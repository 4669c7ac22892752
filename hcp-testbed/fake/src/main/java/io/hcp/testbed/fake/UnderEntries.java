package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stores the Kubernetes objects of an {@link UnderWorld}, and counts their changes. Callers must synchronize on the
 * {@code UnderWorld}.
 */
final class UnderEntries {
    private final SortedMap<String, Entry> entries = new TreeMap<>();
    private SortedMap<String, ClusterObject> snapshot = new TreeMap<>();
    private @Nullable PodIndex podIndex;
    private Function<ClusterObject, Optional<Instant>> terminatingSince = object -> Optional.empty();
    private long snapshotChanges = -1;
    private long changes;
    private long number;

    /**
     * An object and its field ownership.
     *
     * @param live the stored object
     * @param ours the fields that the library applied last
     * @param others the fields that other managers applied
     */
    record Entry(ClusterObject live, Map<String, Object> ours, Map<String, Object> others) {}

    @Nullable
    Entry get(String id) {
        return entries.get(id);
    }

    Optional<ClusterObject> live(String id) {
        return Optional.ofNullable(entries.get(id)).map(Entry::live);
    }

    boolean contains(String id) {
        return entries.containsKey(id);
    }

    void put(Entry entry) {
        entries.put(entry.live().id(), entry);
        changed(entry.live());
    }

    /** Makes {@link #remove} only set the deletion timestamp of matching objects. */
    void keepTerminating(Predicate<ClusterObject> objects, VirtualTime time) {
        terminatingSince = object -> objects.test(object) ? Optional.of(time.instant()) : Optional.empty();
    }

    /** Removes an object, ignoring its finalizers. */
    void remove(ClusterObject object) {
        Optional<Instant> since = live(object.id()).flatMap(terminatingSince);
        if (since.isPresent()) {
            live(object.id())
                    .filter(live -> !live.isDeleting())
                    .ifPresent(live -> place(live.with(since.get().toString(), "metadata", "deletionTimestamp")));
            return;
        }
        entries.remove(object.id());
        changed(object);
    }

    private void changed(ClusterObject object) {
        changes++;
        if (object.kind().equals(Kind.POD)) {
            podIndex = null;
        }
    }

    /** Returns an index of the current pods by owner. */
    PodIndex pods() {
        if (podIndex == null) {
            podIndex = new PodIndex(all(Kind.POD));
        }
        return podIndex;
    }

    /**
     * Returns all objects except Events and Namespaces, keyed by kind and name. The same map instance is returned until
     * something changes.
     */
    SortedMap<String, ClusterObject> snapshot() {
        if (snapshotChanges != changes) {
            SortedMap<String, ClusterObject> all = new TreeMap<>();
            entries.forEach((id, entry) -> {
                Kind kind = entry.live().kind();
                if (!kind.equals(Kind.EVENT) && !kind.equals(Kind.NAMESPACE)) {
                    all.put(id, entry.live());
                }
            });
            snapshot = Collections.unmodifiableSortedMap(all);
            snapshotChanges = changes;
        }
        return snapshot;
    }

    List<ClusterObject> all() {
        return entries.values().stream().map(Entry::live).toList();
    }

    List<ClusterObject> all(Kind kind) {
        // Keys have the form "KIND NAME". '!' is the next character after the space, so the range covers exactly
        // this kind.
        return entries.subMap(kind + " ", kind + "!").values().stream()
                .map(Entry::live)
                .toList();
    }

    List<ClusterObject> all(Kind kind, Map<String, String> labels) {
        return all(kind).stream()
                .filter(object -> labels.entrySet().stream()
                        .allMatch(label -> object.label(label.getKey()).equals(Optional.of(label.getValue()))))
                .toList();
    }

    /**
     * Lists only the metadata of the matching objects. Each item gets the resource version of the whole list, as
     * {@code ClusterObjects.listMetadata} requires.
     */
    List<ClusterObject> metadata(Kind kind, Map<String, String> labels) {
        String now = Long.toString(number);
        return all(kind, labels).stream()
                .map(object -> new ClusterObject(kind, Map.of("metadata", object.object("metadata"))))
                .map(object -> object.with(now, "metadata", "resourceVersion"))
                .toList();
    }

    /** Counts a change without changing an object, so that the controllers run again. */
    void touch() {
        changes++;
    }

    long changes() {
        return changes;
    }

    /** Returns the next unused number for a UID or a resource version. */
    long next() {
        return ++number;
    }

    /** Returns the highest number used so far for a UID or a resource version. */
    long number() {
        return number;
    }

    /** Ensures that {@link #next} returns only numbers greater than {@code latest}. */
    void continueFrom(long latest) {
        number = Math.max(number, latest);
    }

    /** Stores an object that a simulated controller has written. The field managers of the object stay unchanged. */
    void place(ClusterObject object) {
        Entry before = entries.get(object.id());
        put(new Entry(object, before == null ? Map.of() : before.ours(), before == null ? Map.of() : before.others()));
    }

    /** Stores the status that a controller reports for an object, unless the object already has that status. */
    void writeStatus(ClusterObject object, Map<String, Object> status) {
        if (!status.equals(object.object("status"))) {
            place(object.with(status, "status"));
        }
    }
}
