package io.hcp.core.internal.move;

import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.core.internal.datastore.KeyPages;
import io.hcp.core.internal.snapshot.TenantKeys;
import java.util.Iterator;
import java.util.Optional;

/** Iterates over a tenant's etcd keys in ascending order, a page at a time. Skips keys with an etcd lease: the events. */
final class KeyCursor {
    /** The number of values in memory. Each is at most 1.5 MiB. */
    private static final int PAGE = 128;

    private final KeyPages pages;
    private Iterator<KeyValue> page;

    KeyCursor(TenantKeys data) {
        KeyRange range = objects(data);
        KeyPage first = data.keys().read(range, EtcdKeys.LATEST, PAGE);
        this.pages = new KeyPages(data.keys(), range, first, EtcdKeys.LATEST);
        this.page = first.entries().iterator();
    }

    /** Returns the keys below the tenant's prefix, without the prefix itself. */
    static KeyRange objects(TenantKeys data) {
        KeyRange all = KeyRange.below(data.space().prefix());
        return all.after(all.from());
    }

    Optional<KeyValue> next() {
        while (page.hasNext() || pages.hasNext()) {
            if (!page.hasNext()) {
                page = pages.next().iterator();
            } else {
                KeyValue entry = page.next();
                if (entry.lease() == 0) {
                    return Optional.of(entry);
                }
            }
        }
        return Optional.empty();
    }
}
