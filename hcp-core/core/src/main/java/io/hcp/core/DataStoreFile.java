package io.hcp.core;

import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.core.internal.component.EtcdUtl;
import io.hcp.core.internal.files.FileTree;
import io.hcp.core.internal.snapshot.DatabaseCopy;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.snapshot.UnseenRevisions;
import io.hcp.pki.PrivateFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file with a snapshot of a whole datastore, as written by {@link SharedDataStore#snapshot}, and the key that
 * decrypts it.
 *
 * <pre>{@code
 * DataStoreFile snapshot = DataStoreFile.of(Path.of("shared.age"), key.identity());
 * snapshot.restore(
 *         Map.of("etcd-0", URI.create("https://10.0.0.5:2380")),
 *         Path.of("restored"),
 *         Path.of("/usr/local/bin/etcdutl"));
 * }</pre>
 *
 * <p>{@code toString()} does not show the key. Immutable and thread-safe.
 */
public final class DataStoreFile {
    private static final String LOG = "etcdutl.log";

    private final SnapshotSource source;

    private DataStoreFile(SnapshotSource source) {
        this.source = source;
    }

    /**
     * Refers to a snapshot file without reading it.
     *
     * @param identity the secret age identity that decrypts the snapshot; starts with {@code AGE-SECRET-KEY-1}
     */
    public static DataStoreFile of(Path file, String identity) {
        return new DataStoreFile(new SnapshotSource(file.toString(), () -> Files.newByteChannel(file), identity));
    }

    /**
     * Reads and verifies the whole snapshot in constant memory, and returns its metadata.
     *
     * @throws HcpException with kind {@code SNAPSHOT_UNREADABLE} if the file was modified or truncated, or is encrypted
     *     for another key
     * @throws InvalidSpecException if the identity is malformed
     */
    public DataStoreSnapshot verify() {
        return DatabaseCopy.verify(source);
    }

    SnapshotSource source() {
        return source;
    }

    /**
     * Creates etcd data directories from the snapshot, to rebuild an etcd cluster that has lost all its members.
     *
     * <p>Each member gets a subdirectory with its name. Call this once and copy the subdirectories to the members'
     * hosts: directories from different calls cannot form a cluster. Once the members run at their old addresses, the
     * API servers recover automatically, and their clients relist.
     *
     * @param members the peer URL of each member by name, as in etcd's {@code --initial-cluster}
     * @param directory the parent directory to create; must not exist. It appears atomically when the restore is
     *     complete
     * @param etcdutl the {@code etcdutl} binary from the etcd release that the members will run
     * @throws HcpException with kind {@code BLOCKED} if the directory exists, {@code COMPONENT_FAILED} if etcdutl
     *     rejects the database, {@code DISK_FULL} or {@code IO} if writing fails, or as {@link #verify} does
     */
    public void restore(Map<String, URI> members, Path directory, Path etcdutl) {
        if (Files.exists(directory)) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    directory + " already exists and may contain etcd data",
                    "use another directory, or move this one away");
        }
        Path partial = directory.resolveSibling(directory.getFileName() + ".partial");
        try {
            // An earlier, interrupted call may have left this directory behind.
            FileTree.delete(partial);
            PrivateFiles.createDirectories(partial);
            try {
                restoreInto(partial, members, etcdutl);
            } catch (IOException | RuntimeException e) {
                deleteDecryptedData(partial, e);
                throw e;
            }
            Files.move(partial, directory, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw PrivateFiles.failure("restore " + source + " to", directory, e);
        }
    }

    private void restoreInto(Path partial, Map<String, URI> members, Path etcdutl) throws IOException {
        Path database = partial.resolve("db");
        DataStoreSnapshot snapshot = extract(database);
        long higher = UnseenRevisions.since(snapshot.takenAt(), Instant.now());
        String cluster = members.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
        // A random cluster token gives the etcd cluster and its members new ids, so that no member of the old
        // cluster can join.
        String token = UUID.randomUUID().toString();
        Path log = partial.resolve(LOG);
        for (Map.Entry<String, URI> member : members.entrySet()) {
            List<String> options = List.of(
                    "--name=" + member.getKey(),
                    "--initial-cluster=" + cluster,
                    "--initial-cluster-token=" + token,
                    "--initial-advertise-peer-urls=" + member.getValue());
            new EtcdUtl(etcdutl, log).restore(database, partial.resolve(member.getKey()), higher, options);
        }
        Files.delete(database);
        Files.delete(log);
    }

    /** Deletes the files of a failed restore. It keeps the log, because the error refers to it. */
    private static void deleteDecryptedData(Path partial, Exception failure) {
        try (Stream<Path> entries = Files.list(partial)) {
            for (Path entry : entries.filter(path -> !path.endsWith(LOG)).toList()) {
                FileTree.delete(entry);
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private DataStoreSnapshot extract(Path database) throws IOException {
        try (OutputStream target = Files.newOutputStream(database)) {
            return DatabaseCopy.read(source, target);
        }
    }

    @Override
    public String toString() {
        return source.toString();
    }
}
