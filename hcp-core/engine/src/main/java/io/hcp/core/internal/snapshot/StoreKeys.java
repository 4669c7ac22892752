package io.hcp.core.internal.snapshot;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.datastore.KeyPages;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Copies all keys of an etcd to a stream, and back. The stream starts with the number and the IDs of the tenants whose data is complete. Each key is written as its length, its bytes, the length of its value
 * and the value. A length of 0 ends the list. Keys with an etcd lease, which are events, are left out.
 */
final class StoreKeys {
    /** More than etcd accepts in any configuration. */
    private static final int LONGEST = 1 << 28;

    private StoreKeys() {}

    /** Writes the keys as they were at the revision of {@code first}, which is the first page of all keys. */
    static void write(EtcdKeys keys, KeyPage first, Set<String> tenants, OutputStream target) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(target));
        out.writeInt(tenants.size());
        for (String id : tenants) {
            out.writeUTF(id);
        }
        write(first.entries(), out);
        KeyPages pages = new KeyPages(keys, KeyRange.all(), first, first.revision());
        while (pages.hasNext()) {
            write(KeyExport.read(pages, first.revision()), out);
        }
        out.writeInt(0);
        out.flush();
    }

    private static void write(List<KeyValue> entries, DataOutputStream out) throws IOException {
        for (KeyValue entry : entries) {
            if (entry.lease() == 0) {
                for (Octets part : List.of(entry.key(), entry.value())) {
                    out.writeInt(part.size());
                    out.write(part.toByteArray());
                }
            }
        }
    }

    /** Reads the keys in batches that each fit into one transaction. Returns the IDs of the tenants. */
    @CanIgnoreReturnValue
    static Set<String> read(InputStream source, Consumer<List<KeyValue>> batches) throws IOException {
        DataInputStream in = new DataInputStream(source);
        Set<String> tenants = new TreeSet<>();
        for (int left = in.readInt(); left > 0; left--) {
            tenants.add(in.readUTF());
        }
        List<KeyValue> batch = new ArrayList<>();
        long bytes = 0;
        for (Octets key = part(in); key.size() > 0; key = part(in)) {
            KeyValue entry = new KeyValue(key, part(in), 0);
            long size = (long) key.size() + entry.value().size();
            if (batch.size() == KeyImport.BATCH || (!batch.isEmpty() && bytes + size > KeyImport.BATCH_BYTES)) {
                batches.accept(List.copyOf(batch));
                batch.clear();
                bytes = 0;
            }
            batch.add(entry);
            bytes += size;
        }
        if (!batch.isEmpty()) {
            batches.accept(batch);
        }
        return tenants;
    }

    private static Octets part(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > LONGEST) {
            throw new IOException("a key or value has the invalid length " + length);
        }
        byte[] part = in.readNBytes(length);
        if (part.length < length) {
            throw new EOFException();
        }
        return Octets.of(part);
    }
}
