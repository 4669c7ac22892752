package io.hcp.core.internal.snapshot;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.MemberStatus;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.form.Documents;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Writes and reads a backup of a whole etcd. The backup is a ZIP archive, encrypted like a tenant snapshot. It has two
 * entries: {@code datastore.yaml} with the metadata, and {@code db} with the database in the format that {@code etcdutl
 * snapshot restore} reads. The backup of a managed etcd has {@link StoreKeys} in entry {@code keys} instead, because the
 * library can fill the volumes of its members only through the etcd API.
 */
public final class DatabaseCopy {
    private static final int BUFFER = 1 << 16;
    private static final int LONGEST_ABOUT = 1 << 16;
    private static final String ABOUT = "datastore.yaml";
    private static final String DATABASE = "db";
    private static final String KEYS = "keys";
    private static final ObjectCodec<DataStoreSnapshot, Draft> CODEC = new ObjectCodec<>(
            Draft::new,
            Draft::build,
            List.of(
                    Field.constant("format", "hcp.io/datastore-v1"),
                    Field.required(
                            "dataStore",
                            "The name of the datastore.",
                            Codecs.TEXT,
                            DataStoreSnapshot::dataStore,
                            (draft, name) -> draft.name = name),
                    Field.required(
                            "etcdVersion",
                            "The version of etcd that wrote the copy.",
                            Codecs.TEXT,
                            DataStoreSnapshot::etcdVersion,
                            (draft, version) -> draft.version = version),
                    Field.required(
                            "takenAt",
                            "When the copy was taken.",
                            Codecs.INSTANT,
                            DataStoreSnapshot::takenAt,
                            (draft, moment) -> draft.takenAt = moment),
                    Field.required(
                            "revision",
                            "The revision of etcd.",
                            Codecs.LONG,
                            DataStoreSnapshot::revision,
                            (draft, revision) -> draft.revision = revision)));

    private DatabaseCopy() {}

    private static final class Draft {
        private String name = "";
        private String version = "";
        private Instant takenAt = Instant.EPOCH;
        private long revision;

        private DataStoreSnapshot build() {
            return new DataStoreSnapshot(name, version, takenAt, revision);
        }
    }

    /** The etcd member from which the database is copied. This member has applied all writes made so far. */
    private record Source(URI endpoint, MemberStatus status) {}

    /**
     * Writes a backup of an etcd.
     *
     * @param etcd a client with the role {@code root}
     * @param name the datastore's name
     * @param recipient the age recipient to encrypt for
     * @param target closed at the end
     * @throws HcpException with kind {@code IO} if no member has caught up, or if an etcd request fails
     * @throws IOException if writing to {@code target} fails
     */
    public static DataStoreSnapshot write(
            EtcdClient etcd, List<URI> endpoints, String name, Instant now, String recipient, OutputStream target)
            throws IOException {
        long written = etcd.keys().read(KeyRange.all(), EtcdKeys.LATEST, 1).revision();
        Source source = source(etcd, endpoints, written);
        DataStoreSnapshot about = new DataStoreSnapshot(name, source.status().version(), now, written);
        try (ZipOutputStream archive = begin(about, DATABASE, recipient, target)) {
            var _ = etcd.cluster().snapshot(source.endpoint(), archive);
        }
        return about;
    }

    /**
     * Like {@link #write}, for a managed etcd.
     *
     * @param complete returns the IDs of the tenants whose data in this etcd is complete and current
     */
    public static DataStoreSnapshot writeKeys(
            EtcdClient etcd,
            List<URI> endpoints,
            String name,
            Supplier<Set<String>> complete,
            Instant now,
            String recipient,
            OutputStream target)
            throws IOException {
        Set<String> tenants = new TreeSet<>(complete.get());
        KeyPage first = etcd.keys().read(KeyRange.all(), EtcdKeys.LATEST, KeyExport.PAGE);
        tenants.retainAll(complete.get());
        String version = source(etcd, endpoints, first.revision()).status().version();
        DataStoreSnapshot about = new DataStoreSnapshot(name, version, now, first.revision());
        try (ZipOutputStream archive = begin(about, KEYS, recipient, target)) {
            StoreKeys.write(etcd.keys(), first, tenants, archive);
        }
        return about;
    }

    private static ZipOutputStream begin(DataStoreSnapshot about, String entry, String recipient, OutputStream target)
            throws IOException {
        ZipOutputStream archive = new ZipOutputStream(
                new BufferedOutputStream(AgeEncryption.encrypt(target, recipient), BUFFER), StandardCharsets.UTF_8);
        archive.setLevel(Deflater.BEST_SPEED);
        archive.putNextEntry(new ZipEntry(ABOUT));
        archive.write(Documents.toYaml(CODEC, about).getBytes(StandardCharsets.UTF_8));
        archive.putNextEntry(new ZipEntry(entry));
        return archive;
    }

    /**
     * Finds an etcd member that has reached the revision {@code written}. Not every member qualifies, because a member
     * that was down may respond before it has caught up.
     */
    private static Source source(EtcdClient etcd, List<URI> endpoints, long written) {
        HcpException reason =
                new HcpException(ErrorKind.IO, "no etcd member has caught up with revision " + written, "retry");
        for (URI endpoint : endpoints) {
            try {
                MemberStatus status = etcd.cluster().status(endpoint);
                if (status.revision() >= written) {
                    return new Source(endpoint, status);
                }
            } catch (HcpException e) {
                reason = e;
            }
        }
        throw reason;
    }

    /**
     * Decrypts a whole backup. The output is complete only if this method returns normally.
     *
     * @param database receives the database; not closed
     * @throws HcpException with kind {@code SNAPSHOT_UNREADABLE} if the backup is damaged, or encrypted for another key
     */
    @CanIgnoreReturnValue
    public static DataStoreSnapshot read(SnapshotSource source, OutputStream database) {
        return open(source, (entry, content) -> {
            if (entry.equals(KEYS)) {
                throw otherKind(source, "a managed", "restore it into a DataStore with managedEtcd");
            }
            content.transferTo(database);
        });
    }

    /** Like {@link #read}, for the backup of a managed etcd. Passes the keys on in batches that fit a transaction. */
    @CanIgnoreReturnValue
    public static Keys readKeys(SnapshotSource source, Consumer<List<KeyValue>> batches) {
        Set<String> tenants = new TreeSet<>();
        DataStoreSnapshot about = open(source, (entry, content) -> {
            if (entry.equals(DATABASE)) {
                throw otherKind(
                        source, "an existing", "restore it with DataStoreFile.restore, and start that etcd yourself");
            }
            tenants.addAll(StoreKeys.read(content, batches));
        });
        return new Keys(about, tenants);
    }

    /** The metadata of a managed etcd's backup, and the IDs of the tenants whose data in it is complete. */
    public record Keys(DataStoreSnapshot about, Set<String> tenants) {}

    /** Reads a whole backup of either kind. */
    public static DataStoreSnapshot verify(SnapshotSource source) {
        return open(source, (entry, content) -> {
            if (entry.equals(KEYS)) {
                StoreKeys.read(content, batch -> {});
            }
        });
    }

    private static HcpException otherKind(SnapshotSource source, String kind, String remedy) {
        return new HcpException(ErrorKind.UNSUPPORTED, source + " is a snapshot of " + kind + " etcd", remedy);
    }

    private interface Content {
        void read(String entry, InputStream content) throws IOException;
    }

    private static DataStoreSnapshot open(SnapshotSource source, Content content) {
        try (ReadableByteChannel channel = source.content().open();
                InputStream plain = new BufferedInputStream(
                        AgeEncryption.decrypt(source.name(), channel, source.identity()), BUFFER);
                ZipInputStream archive = new ZipInputStream(plain, StandardCharsets.UTF_8)) {
            requireEntry(archive, List.of(ABOUT));
            DataStoreSnapshot about = Documents.read(
                    CODEC, new String(SnapshotFormat.readPart(archive, LONGEST_ABOUT), StandardCharsets.UTF_8));
            content.read(requireEntry(archive, List.of(DATABASE, KEYS)), archive);
            archive.closeEntry();
            // Read the ZIP central directory too, to verify that the stream is not truncated.
            var _ = plain.transferTo(OutputStream.nullOutputStream());
            return about;
        } catch (IOException | InvalidSpecException e) {
            throw Unreadable.damaged(source.name(), e);
        }
    }

    @CanIgnoreReturnValue
    private static String requireEntry(ZipInputStream archive, List<String> names) throws IOException {
        ZipEntry entry = archive.getNextEntry();
        if (entry == null || !names.contains(entry.getName())) {
            throw new IOException(
                    "the archive has no " + names.get(0) + ", so it is not a snapshot of a whole datastore");
        }
        return entry.getName();
    }
}
