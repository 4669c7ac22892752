package io.hcp.core.internal.move;

import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.snapshot.TenantKeys;
import java.util.List;

/** Finds out whether two DataStores lead to the same server. Their names and endpoints do not show that. */
public final class SameData {
    private SameData() {}

    /** Writes a key to {@code other}, returns whether it appears in {@code live}, and deletes it again. */
    public static boolean test(TenantKeys live, TenantKeys other) {
        // No Kubernetes object has the prefix itself as its key.
        KeyRange inLive = KeyRange.only(Octets.utf8(live.space().prefix()));
        KeyRange inOther = KeyRange.only(Octets.utf8(other.space().prefix()));
        var _ = live.keys().delete(inLive);
        var _ = other.keys().put(List.of(new KeyValue(inOther.from(), Octets.of(), 0)));
        boolean appears = live.keys().count(inLive) > 0;
        var _ = other.keys().delete(inOther);
        return appears;
    }
}
