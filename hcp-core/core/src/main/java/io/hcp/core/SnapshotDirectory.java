package io.hcp.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.ControlPlane;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.core.internal.snapshotstore.SnapshotDigest;
import io.hcp.core.internal.snapshotstore.SnapshotName;
import io.hcp.pki.PrivateFiles;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stores snapshots in a directory, each as a file named {@code TENANT-TIME-ID.age}.
 *
 * <pre>{@code
 * SnapshotKey key = SnapshotKey.generate();
 * SnapshotDirectory snapshots = SnapshotDirectory.at(Path.of("/backup"));
 * Path file = snapshots.take(hcp.get("acme").orElseThrow(), key.recipient());
 * snapshots.retain("acme", 7);
 * hcp.restore("acme", SnapshotFile.of(file, key.identity())).awaitReady(Duration.ofMinutes(5));
 * }</pre>
 *
 * <p>A file gets this name only when it is complete. Several processes can share a directory. Successive tenants with
 * the same name are distinguished by their {@code tenantId}. Thread-safe.
 */
public final class SnapshotDirectory extends SnapshotPlace {
    private static final String PARTIAL = ".partial";

    /**
     * A partly written snapshot file counts as abandoned, and is deleted, if it has not been modified for this long.
     */
    private static final Duration ABANDONED = Duration.ofHours(1);

    private final Path directory;

    private SnapshotDirectory(Path directory) {
        this.directory = directory;
    }

    /**
     * Returns the snapshot storage in a directory. Does no I/O.
     *
     * @param directory created on demand, accessible only to its owner
     */
    public static SnapshotDirectory at(Path directory) {
        return new SnapshotDirectory(directory.toAbsolutePath().normalize());
    }

    /**
     * Takes a snapshot of a tenant, and returns its file. Blocks until the file is flushed to disk.
     *
     * @param recipient the age public key to encrypt for; see {@link SnapshotKey}
     * @throws HcpException as {@link ControlPlane#snapshot} does, or with kind {@code IO} or {@code DISK_FULL} if the
     *     file cannot be written
     */
    public Path take(ControlPlane tenant, String recipient) {
        return directory.resolve(write(tenant, recipient).file());
    }

    /** Returns the path of the directory. */
    @Override
    public String toString() {
        return "SnapshotDirectory[" + directory + "]";
    }

    /** Writes a tenant or datastore snapshot, and returns its metadata. */
    interface Content<T> {
        T write(OutputStream target) throws IOException;
    }

    /** The name, metadata and digest of a snapshot file that was written. */
    record Stored<T>(String name, T about, String digest) {}

    @Override
    <T> Stored<T> store(Content<T> content, Function<T, String> naming) {
        PrivateFiles.createDirectories(directory);
        files().filter(SnapshotDirectory::isAbandoned).forEach(SnapshotDirectory::delete);
        try {
            Path partial = Files.createTempFile(directory, ".", PARTIAL);
            try {
                DigestOutputStream target = new DigestOutputStream(new Durable(partial), SnapshotDigest.newDigest());
                T taken = content.write(target);
                String name = naming.apply(taken);
                var _ = Files.move(partial, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
                PrivateFiles.sync(directory);
                return new Stored<>(name, taken, SnapshotDigest.text(target.getMessageDigest()));
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (IOException e) {
            throw PrivateFiles.failure("write a snapshot to", directory, e);
        }
    }

    /**
     * Starts taking periodic snapshots of all tenants. A tenant gets a new snapshot once its newest snapshot in this
     * directory is older than {@code interval}. Restarting the schedule therefore does not restart the interval.
     *
     * <p>Intended for the local backend. On the Kubernetes backend use a {@code TenantSnapshotSchedule}, which does not
     * depend on a particular process.
     *
     * @param hcp must stay open until the schedule is closed
     * @param recipient the age public key to encrypt for; see {@link SnapshotKey}
     * @param interval the time between two snapshots of a tenant; at least one minute. A snapshot is also due when a
     *     rotation's new keys start signing, and when the old keys are withdrawn
     * @param keep how many snapshots to keep per tenant. Snapshots of deleted tenants are kept, even if a new tenant
     *     reuses the name
     * @return the schedule; close it to stop
     * @throws InvalidSpecException if an argument is invalid
     */
    @Override
    public SnapshotSchedule schedule(HostedControlPlanes hcp, String recipient, Duration interval, int keep) {
        Supplier<List<SnapshotSchedule.Subject>> tenants =
                SnapshotSchedule.tenants(this, hcp::list, hcp.rotations()::keysChangedAt, recipient);
        return new SnapshotSchedule(tenants, this, recipient, interval, keep).begin();
    }

    /**
     * Returns a tenant's snapshot files, oldest first. This includes snapshots of earlier tenants with the same name.
     *
     * @throws HcpException with kind {@code IO} if the directory cannot be read
     */
    public List<Path> list(String tenant) {
        return named(tenant).map(SnapshotName::file).sorted().toList();
    }

    /**
     * Deletes all but the newest snapshots of a tenant.
     *
     * <p>If a deleted tenant had the same name, its snapshots are counted separately, by tenant id. These snapshots are
     * neither counted nor deleted: the final snapshot of a deleted tenant, those that {@link Upgrades#withSnapshots}
     * took, and those that are dated in the future.
     *
     * @param newest how many snapshots to keep
     * @return the deleted files
     * @throws HcpException with kind {@code IO} if a file cannot be deleted
     */
    @CanIgnoreReturnValue
    public List<Path> retain(String tenant, int newest) {
        List<Path> old = outdated(tenant, newest);
        old.forEach(SnapshotDirectory::delete);
        return old;
    }

    @Override
    void prune(String tenant, int newest) {
        retain(tenant, newest);
    }

    @Override
    Stream<SnapshotName> named(String tenant) {
        return all().filter(snapshot -> snapshot.tenant().equals(tenant));
    }

    Stream<SnapshotName> all() {
        return files().flatMap(file -> SnapshotName.of(file).stream());
    }

    @Override
    void requireStored(String name) {
        if (!Files.exists(find(name))) {
            throw new HcpException(
                    ErrorKind.NOT_FOUND,
                    directory + " has no snapshot \"" + name + "\"",
                    "specify a snapshot that the directory lists");
        }
    }

    @Override
    <T> T withFile(String name, Function<Path, T> work) {
        return work.apply(find(name));
    }

    @Override
    ControlPlane restore(HostedControlPlanes hcp, String tenant, String name, Function<Path, SnapshotFile> opening) {
        return hcp.restore(tenant, opening.apply(find(name)));
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw PrivateFiles.failure("delete", file, e);
        }
    }

    @Override
    void delete(String name) {
        delete(find(name));
    }

    /**
     * Returns the path of the snapshot with the given name. The name may come from a user, so it is validated first and
     * cannot refer to a file outside this directory.
     */
    Path find(String name) {
        SnapshotName.require(name);
        return directory.resolve(name);
    }

    private Stream<Path> files() {
        if (!Files.isDirectory(directory)) {
            return Stream.empty();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList().stream();
        } catch (IOException e) {
            throw PrivateFiles.failure("list", directory, e);
        }
    }

    private static boolean isAbandoned(Path file) {
        try {
            return file.toString().endsWith(PARTIAL)
                    && Files.getLastModifiedTime(file)
                            .toInstant()
                            .isBefore(Instant.now().minus(ABANDONED));
        } catch (IOException e) {
            return false; // The file was renamed or deleted concurrently.
        }
    }

    /** A file stream that calls fsync when it is closed. */
    private static final class Durable extends FilterOutputStream {
        private final FileChannel channel;

        Durable(Path file) throws IOException {
            this(FileChannel.open(file, StandardOpenOption.WRITE));
        }

        private Durable(FileChannel channel) {
            super(Channels.newOutputStream(channel));
            this.channel = channel;
        }

        @Override
        public void write(byte[] octets, int from, int length) throws IOException {
            out.write(octets, from, length);
        }

        @Override
        public void close() throws IOException {
            if (channel.isOpen()) {
                channel.force(true);
            }
            super.close();
        }
    }
}
