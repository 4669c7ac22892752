package io.hcp.core.internal.snapshot;

import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.core.internal.datastore.KeyPages;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Writes a tenant's etcd keys to a snapshot. All keys are read at the same revision, so concurrent writes do not affect
 * the result.
 *
 * @param prefix the prefix of the tenant's keys, with a trailing slash
 */
public record KeyExport(EtcdKeys keys, String prefix) {
    /** The number of etcd keys that are held in memory at once. Each value is at most 1.5 MiB. */
    static final int PAGE = 128;

    /**
     * Writes a snapshot. Keys with an etcd lease (events and API server addresses) are skipped, because they expire and
     * belong to the processes that wrote them.
     *
     * @param head builds the snapshot's header for a revision. It is called once, after the revision is chosen, so that
     *     the tenant state in the header is not older than the keys.
     * @param confirm called after the last key was read; throws to leave the snapshot unreadable
     * @param recipient the age recipient (public key) to encrypt for
     * @param target closed at the end; after a failure, its content is unreadable
     * @throws HcpException with kind {@code CONFLICT} if the revision was compacted before all keys were read
     * @throws IOException if writing to {@code target} fails
     */
    public TenantSnapshot write(
            LongFunction<SnapshotHead> head, Runnable confirm, String recipient, OutputStream target)
            throws IOException {
        KeyRange range = KeyRange.below(prefix);
        KeyPage page = keys.read(range, EtcdKeys.LATEST, PAGE);
        long revision = page.revision();
        SnapshotWriter writer = new SnapshotWriter(target, recipient, head.apply(revision));
        add(page.entries(), writer);
        KeyPages pages = new KeyPages(keys, range, page, revision);
        while (pages.hasNext()) {
            add(read(pages, revision), writer);
        }
        confirm.run();
        return writer.finish();
    }

    static List<KeyValue> read(KeyPages pages, long revision) {
        try {
            return pages.next();
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.CONFLICT) {
                throw e;
            }
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "the datastore compacted revision " + revision + " before the snapshot was complete",
                    "write the snapshot to faster storage: a revision may be compacted after five minutes",
                    e);
        }
    }

    private void add(List<KeyValue> entries, SnapshotWriter writer) throws IOException {
        int start = KeyRange.below(prefix).from().size();
        for (KeyValue entry : entries) {
            if (entry.lease() == 0) {
                byte[] key = entry.key().toByteArray();
                writer.add(
                        Arrays.copyOfRange(key, start, key.length),
                        entry.value().toByteArray());
            }
        }
    }
}
