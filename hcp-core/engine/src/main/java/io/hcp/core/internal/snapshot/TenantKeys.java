package io.hcp.core.internal.snapshot;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/**
 * The etcd keys that a tenant's API server has stored, in a dedicated or a shared datastore.
 *
 * @param keys the client for the whole datastore
 * @param space the location of the tenant's keys
 * @param raise raises the datastore's revision above the given value, if the datastore supports that while it runs
 */
public record TenantKeys(EtcdKeys keys, KeySpace space, LongConsumer raise) {
    /** Creates an instance for etcd, whose revision cannot be raised while it runs. */
    public TenantKeys(EtcdKeys keys, KeySpace space) {
        this(keys, space, revision -> {});
    }

    /**
     * Writes a snapshot.
     *
     * @param head builds the header for a revision
     * @param recipient the age recipient to encrypt for
     * @param target closed at the end
     * @throws IOException if writing to {@code target} fails
     */
    public TenantSnapshot write(
            LongFunction<SnapshotHead> head, Runnable confirm, String recipient, OutputStream target)
            throws IOException {
        return new KeyExport(keys, space.prefix()).write(head, confirm, recipient, target);
    }

    /** Returns the datastore's current revision. */
    public long revision() {
        return keys.read(KeyRange.below(space.prefix()), EtcdKeys.LATEST, 1).revision();
    }

    /**
     * Checks that the datastore's revision is at least {@code known}, so that clients will not see resource versions go
     * backwards.
     *
     * @param known the highest revision that clients can have seen
     * @throws HcpException with kind {@code BLOCKED} if the datastore's revision is lower
     */
    public void requireAbove(long known, String tenant) {
        long latest = revision();
        if (latest < known) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the datastore is at revision %d, but clients of tenant \"%s\" may have seen revision %d: resource versions would go backwards"
                            .formatted(latest, tenant, known),
                    "restore the tenant into a dedicated etcd or into PostgreSQL");
        }
    }

    /**
     * Replaces all of the tenant's etcd keys with those of a snapshot. Then compacts old revisions, which forces
     * watching clients to relist. A shared etcd is not compacted, because that would affect other tenants. With a
     * shared etcd, the API server itself makes the clients relist.
     *
     * @param snapshot already verified, and positioned at its first key
     * @return a summary for the operation's report
     * @throws HcpException with kind {@code BLOCKED} if clients would see the revision go backwards
     */
    public String replace(SnapshotReader snapshot, Instant now) {
        long before = snapshot.head().revision();
        if (revision() <= before) {
            raise.accept(before + UnseenRevisions.since(snapshot.head().takenAt(), now));
        }
        requireAbove(before, snapshot.head().tenant().spec().name());
        KeyImport copy = new KeyImport(keys, space.prefix(), snapshot.head().id());
        // Compact before writing, because deleted keys count against etcd's quota until they are compacted.
        long written = copy.replace(snapshot, this::compact);
        long latest = compact();
        copy.end();
        return written + " keys written, now at revision " + latest;
    }

    /**
     * Compacts the datastore's old revisions, unless other tenants share these revisions. Returns the current revision.
     */
    @CanIgnoreReturnValue
    private long compact() {
        long latest = revision();
        if (space.alone()) {
            keys.compact(latest);
        }
        return latest;
    }
}
