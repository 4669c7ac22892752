package io.hcp.core.internal.snapshot;

import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.snapshot.SnapshotFormat.About;
import io.hcp.core.internal.spec.TenantYaml;
import io.hcp.core.internal.spec.form.Documents;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Reads one snapshot. Every returned entry is authenticated, but truncation is detected only at the end. Not
 * thread-safe.
 */
public final class SnapshotReader implements AutoCloseable {
    private static final int BUFFER = 1 << 16;

    /**
     * The maximum number of bytes in an etcd key, a value or the snapshot's header. The limit protects against running
     * out of memory. It is above etcd's request limit, so real data always fits.
     */
    private static final int LONGEST = 64 << 20;

    private final String name;
    private final ReadableByteChannel source;
    private final InputStream plain;
    private final ZipInputStream archive;
    private final DataInputStream entries;
    private final SnapshotHead head;
    private Octets last = Octets.of();
    private long keys;
    private long bytes;

    /**
     * Opens a snapshot and reads its header.
     *
     * @throws HcpException with kind {@code SNAPSHOT_UNREADABLE} if the snapshot is damaged, or encrypted for another
     *     key
     * @throws InvalidSpecException if the identity is not a valid age identity
     */
    public SnapshotReader(SnapshotSource snapshot) {
        this.name = snapshot.name();
        try {
            this.source = snapshot.content().open();
        } catch (IOException e) {
            throw Unreadable.damaged(name, e);
        }
        try {
            this.plain = new BufferedInputStream(AgeEncryption.decrypt(name, source, snapshot.identity()), BUFFER);
            this.archive = new ZipInputStream(plain, StandardCharsets.UTF_8);
            this.head = readHead();
            this.entries = new DataInputStream(new BufferedInputStream(archive, BUFFER));
        } catch (IOException | RuntimeException e) {
            closeAfter(e);
            throw e instanceof HcpException known ? known : Unreadable.damaged(name, e);
        }
    }

    private void closeAfter(Exception failure) {
        try {
            source.close();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private SnapshotHead readHead() throws IOException {
        Optional<About> about = Optional.empty();
        Optional<String> tenant = Optional.empty();
        SortedMap<String, Octets> secrets = new TreeMap<>();
        int left = LONGEST;
        for (String entry = nextName(); !entry.equals(SnapshotFormat.KEYS); entry = nextName()) {
            byte[] content = SnapshotFormat.readPart(archive, left);
            left -= content.length;
            switch (entry) {
                case SnapshotFormat.ABOUT -> about = Optional.of(about(new String(content, StandardCharsets.UTF_8)));
                case SnapshotFormat.TENANT -> tenant = Optional.of(new String(content, StandardCharsets.UTF_8));
                default -> secrets.put(entry, Octets.of(content));
            }
        }
        About known = about.orElseThrow(() -> new IOException("the archive has no snapshot.yaml"));
        String record = tenant.orElseThrow(() -> new IOException("the archive has no tenant.yaml"));
        return new SnapshotHead(
                known.id(), known.takenAt(), known.revision(), known.prefix(), TenantYaml.read(record), secrets);
    }

    private String nextName() throws IOException {
        ZipEntry entry = archive.getNextEntry();
        if (entry == null) {
            throw new IOException("the archive has no entry with the etcd keys");
        }
        return entry.getName();
    }

    private static About about(String text) throws IOException {
        try {
            return Documents.read(SnapshotFormat.CODEC, text);
        } catch (InvalidSpecException e) {
            throw new IOException(
                    "snapshot.yaml is invalid, or was written by a newer version of this library: " + e.problems(), e);
        }
    }

    public SnapshotHead head() {
        return head;
    }

    /**
     * Returns the next entry, or empty after the last one. An empty result means that the whole snapshot has been
     * verified.
     *
     * @throws HcpException with kind {@code SNAPSHOT_UNREADABLE} if the snapshot is damaged or truncated at this point
     */
    public Optional<SnapshotEntry> next() {
        try {
            int length = length();
            if (length == 0) {
                requireEnd();
                return Optional.empty();
            }
            Octets key = Octets.of(octets(length));
            if (key.compareTo(last) <= 0) {
                throw new IOException("the etcd keys in the archive are not in ascending order");
            }
            Octets value = Octets.of(octets(length()));
            last = key;
            keys++;
            bytes += key.size() + value.size();
            return Optional.of(new SnapshotEntry(key, value));
        } catch (IOException e) {
            throw Unreadable.damaged(name, e);
        }
    }

    private int length() throws IOException {
        int length = entries.readInt();
        if (length < 0 || length > LONGEST) {
            throw new IOException("an etcd key or value in the archive has the invalid length " + length);
        }
        return length;
    }

    private byte[] octets(int length) throws IOException {
        byte[] octets = new byte[length];
        entries.readFully(octets);
        return octets;
    }

    /** Checks the number of keys, and reads the ZIP central directory to verify that the stream is not truncated. */
    private void requireEnd() throws IOException {
        long expected = entries.readLong();
        if (expected != keys) {
            throw new IOException("the archive contains " + keys + " etcd keys, but declares " + expected);
        }
        var _ = plain.transferTo(OutputStream.nullOutputStream());
    }

    /**
     * Reads and discards the remaining entries, and returns the snapshot's metadata.
     *
     * @throws HcpException as {@link #next} does
     */
    public TenantSnapshot verify() {
        while (next().isPresent()) {
            // Reading an entry verifies it.
        }
        return summary();
    }

    /** Returns the snapshot's metadata, with the entries that were read so far. */
    TenantSnapshot summary() {
        return head.summary(keys, bytes);
    }

    @Override
    public void close() {
        try {
            source.close();
        } catch (IOException e) {
            throw Unreadable.damaged(name, e);
        }
    }
}
