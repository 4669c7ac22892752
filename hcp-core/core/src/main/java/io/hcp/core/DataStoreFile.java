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

/**
 * A snapshot of a whole datastore in a file, see {@link SharedDataStore#snapshot}, and the key that opens it. Its text form does
 * not show the key. Immutable and thread-safe.
 */
public final class DataStoreFile {
    private final SnapshotSource source;

    private DataStoreFile(SnapshotSource source) {
        this.source = source;
    }

    /**
     * Names a snapshot; nothing is read.
     *
     * @param file where it is
     * @param identity the age identity whose recipient it was written for, beginning with {@code AGE-SECRET-KEY-1}: a secret
     * @return the snapshot
     */
    public static DataStoreFile of(Path file, String identity) {
        return new DataStoreFile(new SnapshotSource(file.toString(), () -> Files.newByteChannel(file), identity));
    }

    /**
     * Reads and checks all of it, in constant memory.
     *
     * @return what it is
     * @throws HcpException with kind {@code SNAPSHOT_UNREADABLE} if anything of it was changed or cut off, or if it is
     *     encrypted for another key
     * @throws InvalidSpecException if the identity is none
     */
    public DataStoreSnapshot verify() {
        return DatabaseCopy.read(source, OutputStream.nullOutputStream());
    }

    /**
     * Makes the data directories of an etcd that has everything of the snapshot, for one whose members are all lost. They are
     * below one directory, each with the name of its member. Make them once, and copy them to where the members run: members
     * from different calls would not fit together. API servers go on by themselves as soon as the members are started where they
     * were; their clients list anew.
     *
     * @param members where each member will be reached by the others, by name; as in etcd's {@code --initial-cluster}
     * @param directory the directory to make; must not exist. It is there at once, when all is done
     * @param etcdutl the program of this name, which comes with each release of etcd; of the release that is to be started
     * @throws HcpException with kind {@code BLOCKED} if the directory exists, {@code COMPONENT_FAILED} if etcdutl does not take
     *     the database, {@code DISK_FULL} or {@code IO} if it cannot be written, or as {@link #verify} does
     */
    public void restore(Map<String, URI> members, Path directory, Path etcdutl) {
        if (Files.exists(directory)) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    directory + " exists, and may be the data of an etcd",
                    "name another directory, or move it away");
        }
        Path partial = directory.resolveSibling(directory.getFileName() + ".partial");
        try {
            FileTree.delete(partial); // of a call that was interrupted
            PrivateFiles.createDirectories(partial);
            Path database = partial.resolve("db");
            DataStoreSnapshot snapshot = extract(database);
            long higher = UnseenRevisions.since(snapshot.takenAt(), Instant.now());
            String cluster = members.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
            String token = UUID.randomUUID().toString(); // gives other ids, so that no member of before can join
            Path log = partial.resolve("etcdutl.log");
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
            Files.move(partial, directory, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw PrivateFiles.failure("restore " + source + " to", directory, e);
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
