package io.hcp.core.internal.datastore;

import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Reads a range of etcd keys page by page.
 *
 * <p>For each request, etcd counts all keys up to the end of the requested range. Requesting the whole remaining range
 * for every page would therefore take quadratic time. Instead, this class lists many key names at once, and uses them
 * to request only the narrow range of each page.
 */
public final class KeyPages {
    /** The number of pages that one listing of key names covers. */
    private static final int PAGES = 64;

    private final EtcdKeys keys;
    private final long revision;
    private final int size;
    private final Deque<Octets> ends = new ArrayDeque<>();
    private Optional<KeyRange> rest;

    /**
     * Creates a reader for the pages after the first.
     *
     * @param range the range that the first page was read from
     * @param first the first page, whose size is the maximum size of the others
     * @param revision the revision to read at, or {@link EtcdKeys#LATEST}
     */
    public KeyPages(EtcdKeys keys, KeyRange range, KeyPage first, long revision) {
        this.keys = keys;
        this.revision = revision;
        this.size = first.entries().size();
        this.rest = first.more() ? Optional.of(range.after(last(first))) : Optional.empty();
    }

    private static Octets last(KeyPage page) {
        return page.entries().getLast().key();
    }

    public boolean hasNext() {
        return rest.isPresent();
    }

    /** Returns the next page. It is empty if its keys did not exist at the requested revision. */
    public List<KeyValue> next() {
        KeyRange left = rest.orElseThrow();
        if (ends.isEmpty()) {
            List<Octets> names = keys.names(left, size * PAGES + 1);
            for (int i = size; i < names.size(); i += size) {
                ends.add(names.get(i));
            }
        }
        KeyPage page = keys.read(ends.isEmpty() ? left : new KeyRange(left.from(), ends.getFirst()), revision, size);
        rest = page.more()
                ? Optional.of(left.after(last(page)))
                : Optional.ofNullable(ends.pollFirst()).map(end -> new KeyRange(end, left.to()));
        return page.entries();
    }
}
