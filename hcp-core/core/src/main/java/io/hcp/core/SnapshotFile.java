package io.hcp.core;

import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.core.internal.snapshot.SnapshotReader;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.snapshotstore.SnapshotDigest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A file with a tenant snapshot, and the key that decrypts it.
 *
 * <pre>{@code
 * SnapshotFile snapshot = SnapshotFile.of(Path.of("acme.age"), key.identity());
 * System.out.println(snapshot.verify());
 * hcp.restore("acme", snapshot).awaitReady(Duration.ofMinutes(5));
 * }</pre>
 *
 * <p>{@code toString()} does not show the key. Immutable and thread-safe.
 */
public final class SnapshotFile {
    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

    private final Path file;
    private final SnapshotSource source;

    private SnapshotFile(Path file, SnapshotSource source) {
        this.file = file;
        this.source = source;
    }

    /**
     * Refers to a snapshot file without reading it.
     *
     * @param identity the secret age identity that decrypts the snapshot; starts with {@code AGE-SECRET-KEY-1}
     */
    public static SnapshotFile of(Path file, String identity) {
        return new SnapshotFile(file, new SnapshotSource(file.toString(), () -> Files.newByteChannel(file), identity));
    }

    /**
     * Returns a copy that rejects the file unless the file has the given digest. Encryption alone does not prove who
     * wrote a snapshot: anyone who knows the age public key and can write to the storage could replace the file with a
     * snapshot of their own.
     *
     * @param digest {@code status.digest} of the TenantSnapshot: {@code sha256:} followed by the 64 hexadecimal digits
     *     that {@code sha256sum} prints
     * @throws InvalidSpecException if the digest is malformed
     */
    public SnapshotFile withDigest(String digest) {
        if (!DIGEST.matcher(digest).matches()) {
            throw new InvalidSpecException(Problem.of(
                    "DigestInvalid",
                    "digest",
                    digest,
                    "use sha256: followed by 64 hex digits, as sha256sum prints them"));
        }
        return new SnapshotFile(file, source.withContent(() -> SnapshotDigest.open(file, digest)));
    }

    /**
     * Returns a copy that restores the tenant into a different datastore, for example into PostgreSQL instead of etcd.
     * This applies only if the restore creates the tenant; an existing tenant keeps its datastore.
     *
     * @param dataStore configures the target datastore; leave the builder unchanged for a dedicated etcd
     */
    public SnapshotFile into(Consumer<DataStoreProfile.Builder> dataStore) {
        DataStoreProfile.Builder builder = DataStoreProfile.builder();
        dataStore.accept(builder);
        return new SnapshotFile(file, source.into(builder.build()));
    }

    /**
     * Reads and verifies the whole snapshot in constant memory, and returns its metadata.
     *
     * @throws HcpException with kind {@code SNAPSHOT_UNREADABLE} if the file was modified or truncated, or is encrypted
     *     for another key
     * @throws InvalidSpecException if the identity is malformed
     */
    public TenantSnapshot verify() {
        return source.read(SnapshotReader::verify);
    }

    SnapshotFile at(SnapshotSource.Addresses addresses) {
        return new SnapshotFile(file, source.at(addresses));
    }

    SnapshotFile confirmedBy(Runnable confirm) {
        return new SnapshotFile(file, source.confirmedBy(confirm));
    }

    SnapshotSource source() {
        return source;
    }

    @Override
    public String toString() {
        return source.toString();
    }
}
