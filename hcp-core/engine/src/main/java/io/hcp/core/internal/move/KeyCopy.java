package io.hcp.core.internal.move;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.datastore.KeyRemoval;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.snapshot.TenantKeys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Copies a tenant's etcd keys to another datastore, and verifies the copy. The tenant's API servers must be stopped. Only
 * one page of each datastore is in memory at a time.
 */
public final class KeyCopy {
    /** etcd's default limit of operations in a transaction. */
    private static final int BATCH = 128;

    /** Below etcd's default request limit. A larger value is written alone. */
    private static final int BATCH_BYTES = 1 << 20;

    private final TenantKeys source;
    private final TenantKeys target;
    private final AesGcmValues values;

    /** Sends no request. {@code encryptionKeys} looks up an encryption key in Base64 by its name. */
    public KeyCopy(TenantKeys source, TenantKeys target, Function<String, Optional<String>> encryptionKeys) {
        this.source = source;
        this.target = target;
        this.values = new AesGcmValues(encryptionKeys);
    }

    /** Replaces the target's keys, and returns their number. Each gets a revision above any of the source. */
    public long copy() {
        KeyRemoval.removeAll(target.keys(), KeyCursor.objects(target));
        Revisions.raise(target, source.revision());
        KeyCursor cursor = new KeyCursor(source);
        List<KeyValue> batch = new ArrayList<>();
        long count = 0;
        int bytes = 0;
        for (Optional<KeyValue> next = cursor.next(); next.isPresent(); next = cursor.next()) {
            KeyValue entry = moved(next.get());
            int size = entry.key().size() + entry.value().size();
            if (batch.size() == BATCH || bytes + size > BATCH_BYTES) {
                write(batch);
                bytes = 0;
                StepActivity.show(count + " keys copied");
            }
            batch.add(entry);
            bytes += size;
            count++;
        }
        write(batch);
        if (target.space().alone()) {
            target.keys().compact(target.revision()); // A watch from the source's revisions must list again.
        }
        return count;
    }

    private void write(List<KeyValue> batch) {
        if (!batch.isEmpty()) {
            var _ = target.keys().put(List.copyOf(batch));
            batch.clear();
        }
    }

    private KeyValue moved(KeyValue entry) {
        Octets key = targetKey(entry);
        return new KeyValue(key, key.equals(entry.key()) ? entry.value() : values.under(key, entry), 0);
    }

    private Octets targetKey(KeyValue entry) {
        byte[] key = entry.key().toByteArray();
        byte[] prefix = target.space().prefix().getBytes(StandardCharsets.UTF_8);
        int start = Octets.utf8(source.space().prefix()).size();
        return Octets.of(ByteBuffer.allocate(prefix.length + key.length - start)
                .put(prefix)
                .put(key, start, key.length - start)
                .array());
    }

    /**
     * Reads both datastores again, and returns the number of keys.
     *
     * @throws HcpException with kind {@code BLOCKED} if a key or a value differs
     */
    public long verify() {
        KeyCursor originals = new KeyCursor(source);
        KeyCursor copies = new KeyCursor(target);
        for (long count = 0; ; count++) {
            Optional<KeyValue> original = originals.next();
            Optional<KeyValue> copy = copies.next();
            if (original.isEmpty() && copy.isEmpty()) {
                return count;
            }
            if (original.isEmpty() || copy.isEmpty() || !isCopy(copy.get(), original.get())) {
                throw new HcpException(
                        ErrorKind.BLOCKED,
                        "the copy differs from the tenant's data at etcd key "
                                + original.or(() -> copy).orElseThrow().key().text(),
                        "stop the client that writes to one of the two datastores");
            }
            if (count % (8 * BATCH) == 0) {
                StepActivity.show(count + " keys compared");
            }
        }
    }

    private boolean isCopy(KeyValue copy, KeyValue original) {
        return copy.key().equals(targetKey(original))
                && (copy.key().equals(original.key())
                        ? copy.value().equals(original.value())
                        : values.content(copy).equals(values.content(original)));
    }
}
