package io.hcp.core.internal.snapshot;

import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.datastore.KeyPages;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the encryption keys that stored values need. kube-apiserver prefixes each value with the name of its key. */
public final class KeysInUse {
    /** Matches only the names that this library gives to keys, such as {@code secretbox-2}. */
    private static final Pattern PREFIX = Pattern.compile("k8s:enc:([a-z]+):v\\d:(\\1-\\d{1,9}):");

    private static final int LONGEST_PREFIX = 64;

    private KeysInUse() {}

    /** Reads all of a tenant's values, and returns the names of their keys. */
    public static SortedSet<String> of(TenantKeys data) {
        SortedSet<String> names = new TreeSet<>();
        KeyRange range = KeyRange.below(data.space().prefix());
        KeyPage first = data.keys().read(range, EtcdKeys.LATEST, KeyExport.PAGE);
        first.entries().forEach(entry -> add(entry.value(), names));
        KeyPages pages = new KeyPages(data.keys(), range, first, EtcdKeys.LATEST);
        while (pages.hasNext()) {
            pages.next().forEach(entry -> add(entry.value(), names));
        }
        return names;
    }

    /** Reads the remaining values of a snapshot, and returns the names of their keys. */
    public static SortedSet<String> of(SnapshotReader snapshot) {
        SortedSet<String> names = new TreeSet<>();
        for (Optional<SnapshotEntry> next = snapshot.next(); next.isPresent(); next = snapshot.next()) {
            add(next.get().value(), names);
        }
        return names;
    }

    private static void add(Octets value, SortedSet<String> names) {
        Matcher prefix = PREFIX.matcher(new String(
                value.toByteArray(), 0, Math.min(value.size(), LONGEST_PREFIX), StandardCharsets.ISO_8859_1));
        if (prefix.lookingAt()) {
            names.add(prefix.group(2));
        }
    }
}
