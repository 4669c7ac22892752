package io.hcp.core.internal.snapshot;

import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.datastore.KeyRemoval;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Replaces a tenant's etcd keys with those of a snapshot. The tenant's API server must be stopped.
 *
 * <p>Each batch is written in one transaction together with a progress marker, so an interrupted import resumes where
 * it stopped. The marker's key is the tenant's key prefix itself, which no Kubernetes object uses.
 */
public final class KeyImport {
    /**
     * The maximum number of keys per transaction. etcd allows 128 operations, and one of them writes the import's
     * progress marker.
     */
    static final int BATCH = 127;

    /**
     * The maximum number of bytes in a batch of several keys. A larger key is written in a batch of its own. That is
     * safe, because etcd has already accepted the key once, in a larger request.
     */
    static final int BATCH_BYTES = 1 << 20;

    private final EtcdKeys keys;
    private final KeyRange objects;
    private final Octets mark;
    private final byte[] prefix;
    private final byte[] snapshot;

    /**
     * Creates an import without reading or writing anything.
     *
     * @param prefix the prefix of the tenant's keys, with a trailing slash
     * @param snapshot the snapshot's id
     */
    public KeyImport(EtcdKeys keys, String prefix, String snapshot) {
        this.keys = keys;
        this.mark = KeyRange.below(prefix).from();
        this.objects = KeyRange.below(prefix).after(mark);
        this.prefix = mark.toByteArray();
        this.snapshot = (snapshot + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Deletes the existing keys and writes those of the snapshot. Call {@link #end} afterwards.
     *
     * @param source the snapshot, positioned at its first key. Verify the snapshot first, because the existing keys are
     *     lost.
     * @param emptied called after the existing keys are deleted and before the first key is written
     * @return the number of keys that this call wrote
     * @throws HcpException if the snapshot cannot be read, or a datastore request fails
     */
    public long replace(SnapshotReader source, Runnable emptied) {
        Octets done = reached().orElseGet(() -> begin(emptied));
        long written = 0;
        List<KeyValue> batch = new ArrayList<>();
        int bytes = 0;
        for (Optional<SnapshotEntry> next = source.next(); next.isPresent(); next = source.next()) {
            SnapshotEntry entry = next.get();
            if (entry.key().compareTo(done) <= 0) {
                continue;
            }
            int size = entry.key().size() + entry.value().size();
            if (batch.size() == BATCH || (!batch.isEmpty() && bytes + size > BATCH_BYTES)) {
                put(batch);
                batch.clear();
                bytes = 0;
            }
            batch.add(new KeyValue(join(prefix, entry.key()), entry.value(), 0));
            bytes += size;
            written++;
        }
        put(batch);
        return written;
    }

    /**
     * Deletes the key that tracks the import's progress. Call this method last: without that key, a retry copies
     * everything again.
     */
    public void end() {
        var _ = keys.delete(KeyRange.only(mark));
    }

    /** Returns the last imported key, if an import of this snapshot has already written a batch. */
    private Optional<Octets> reached() {
        return keys.read(KeyRange.only(mark), EtcdKeys.LATEST, 1).entries().stream()
                .map(entry -> entry.value().toByteArray())
                .filter(value -> Arrays.mismatch(value, snapshot) == snapshot.length)
                .map(value -> Octets.of(Arrays.copyOfRange(value, snapshot.length, value.length)))
                .findFirst();
    }

    /**
     * Resets the import's progress marker and deletes the tenant's existing keys. If the import is interrupted before
     * its first batch is written, the retry calls this method again.
     */
    private Octets begin(Runnable emptied) {
        Octets nothing = Octets.of();
        var _ = keys.put(List.of(mark(nothing)));
        KeyRemoval.removeAll(keys, objects);
        emptied.run();
        return nothing;
    }

    private void put(List<KeyValue> batch) {
        if (!batch.isEmpty()) {
            byte[] last = batch.getLast().key().toByteArray();
            List<KeyValue> all = new ArrayList<>(batch);
            all.add(mark(Octets.of(Arrays.copyOfRange(last, prefix.length, last.length))));
            var _ = keys.put(all);
        }
    }

    private KeyValue mark(Octets last) {
        return new KeyValue(mark, join(snapshot, last), 0);
    }

    private static Octets join(byte[] first, Octets second) {
        return Octets.of(ByteBuffer.allocate(first.length + second.size())
                .put(first)
                .put(second.toByteArray())
                .array());
    }
}
