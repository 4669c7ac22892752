package io.hcp.testbed.fake;

import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** The keys of a {@link FakeEtcd}, with their past revisions. Callers must synchronize on the {@code FakeEtcd}. */
final class EtcdHistory {
    /**
     * The versions of each key, by revision. An empty {@code Optional} means that the key was deleted at that revision.
     */
    private final NavigableMap<Octets, NavigableMap<Long, Optional<KeyValue>>> keys = new TreeMap<>();

    private long revision = 1;
    private long compacted;

    long revision() {
        return revision;
    }

    long compacted() {
        return compacted;
    }

    /** Reads keys as they were at revision {@code asOf}, which must not have been compacted. */
    KeyPage read(KeyRange range, long asOf, int limit) {
        long at = asOf == EtcdKeys.LATEST ? revision : asOf;
        List<KeyValue> found = new ArrayList<>();
        for (NavigableMap<Long, Optional<KeyValue>> versions : within(range).values()) {
            Optional.ofNullable(versions.floorEntry(at))
                    .flatMap(Map.Entry::getValue)
                    .ifPresent(found::add);
            if (found.size() > limit) {
                return new KeyPage(at, found.subList(0, limit), true);
            }
        }
        return new KeyPage(at, found, false);
    }

    List<KeyValue> all(KeyRange range) {
        return read(range, EtcdKeys.LATEST, Integer.MAX_VALUE).entries();
    }

    void skip(long revisions) {
        revision += revisions;
    }

    void put(List<KeyValue> entries) {
        if (!entries.isEmpty()) {
            revision++;
        }
        entries.forEach(entry -> set(entry.key(), Optional.of(entry)));
    }

    long delete(KeyRange range) {
        return delete(all(range));
    }

    /** Deletes the keys whose leases have expired. */
    void expire(LongPredicate over) {
        var _ = delete(all(KeyRange.all()).stream()
                .filter(entry -> entry.lease() != 0 && over.test(entry.lease()))
                .toList());
    }

    private long delete(List<KeyValue> entries) {
        if (!entries.isEmpty()) {
            revision++;
        }
        entries.forEach(entry -> set(entry.key(), Optional.empty()));
        return entries.size();
    }

    private void set(Octets key, Optional<KeyValue> entry) {
        keys.computeIfAbsent(key, _ -> new TreeMap<>()).put(revision, entry);
    }

    /** Discards the key versions that are only needed to read revisions before {@code first}. */
    void compact(long first) {
        compacted = Math.max(compacted, first);
        for (NavigableMap<Long, Optional<KeyValue>> versions : keys.values()) {
            Map.Entry<Long, Optional<KeyValue>> kept = versions.floorEntry(compacted);
            if (kept != null) {
                versions.headMap(kept.getKey(), kept.getValue().isEmpty()).clear();
            }
        }
        keys.values().removeIf(NavigableMap::isEmpty);
    }

    /** Returns the size of all keys and values in bytes, including past versions. */
    long bytes() {
        return keys.values().stream()
                .flatMap(versions -> versions.values().stream())
                .flatMap(Optional::stream)
                .mapToLong(entry -> (long) entry.key().size() + entry.value().size())
                .sum();
    }

    private NavigableMap<Octets, NavigableMap<Long, Optional<KeyValue>>> within(KeyRange range) {
        return range.isEndless()
                ? keys.tailMap(range.from(), true)
                : keys.subMap(range.from(), true, range.to(), false);
    }
}
