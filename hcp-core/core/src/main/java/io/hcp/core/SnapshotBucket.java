package io.hcp.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.ControlPlane;
import io.hcp.api.SharedDataStore;
import io.hcp.api.bucket.Bucket;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.snapshotstore.BucketReceipt;
import io.hcp.core.internal.snapshotstore.BucketTransfer;
import io.hcp.core.internal.snapshotstore.DeletionRecord;
import io.hcp.core.internal.snapshotstore.SnapshotName;
import io.hcp.pki.PrivateFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores snapshots in an object store, under the same names as {@link SnapshotDirectory}.
 *
 * <pre>{@code
 * try (S3Bucket bucket = S3Bucket.builder("s3://backups/tenants").build()) {
 *     SnapshotBucket snapshots = SnapshotBucket.in(bucket, Path.of("/var/spool/hcp"));
 *     String name = snapshots.take(hcp.get("acme").orElseThrow(), key.recipient());
 *     Path file = snapshots.download(name, Path.of("acme.age"));
 *     hcp.restore("acme", SnapshotFile.of(file, key.identity())).awaitReady(Duration.ofMinutes(5));
 * }
 * }</pre>
 *
 * <p>A snapshot is written to a local spool directory, uploaded, and read back for verification; only then is it
 * listed. Several processes can share a bucket if each has its own spool directory. Thread-safe.
 */
public final class SnapshotBucket extends SnapshotPlace {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotBucket.class);

    private final Bucket bucket;
    private final BucketSpool uploads;
    private final Path downloads;

    private SnapshotBucket(Bucket bucket, Path spool) {
        this.bucket = bucket;
        this.uploads = new BucketSpool(bucket, spool.resolve("uploads"));
        this.downloads = spool.resolve("downloads");
    }

    /**
     * Returns the snapshot storage in a bucket. Does no I/O.
     *
     * @param bucket for example an {@code S3Bucket} from {@code hcp-datastore-s3}; the caller closes it
     * @param spool a directory used only for this bucket and by this process, with space for the encrypted snapshots in
     *     transit
     */
    public static SnapshotBucket in(Bucket bucket, Path spool) {
        return new SnapshotBucket(bucket, spool.toAbsolutePath().normalize());
    }

    /**
     * Takes a snapshot of a tenant, and returns the snapshot's name. Blocks until the snapshot is uploaded and
     * verified.
     *
     * @param recipient the age public key to encrypt for; see {@link SnapshotKey}
     * @throws HcpException as {@link ControlPlane#snapshot} and {@link Bucket} do; {@link #resume} can finish a failed
     *     upload
     */
    public String take(ControlPlane tenant, String recipient) {
        return write(tenant, recipient).file();
    }

    /**
     * Takes a snapshot of a whole shared etcd, like {@link #take(ControlPlane, String)}, and returns the snapshot's
     * name. To use {@link #list} or {@link #retain} with such snapshots, pass {@code NAME.datastore} as the tenant
     * name, where NAME is the name of the datastore.
     *
     * @param recipient the age public key to encrypt for; see {@link SnapshotKey}
     */
    public String take(SharedDataStore store, String recipient) {
        return uploads.send(target -> store.snapshot(target, recipient), SnapshotName::of)
                .name();
    }

    /**
     * Finishes uploads that failed or were interrupted, including by a crash. Parts that are already uploaded are not
     * sent again. A {@link SnapshotSchedule} calls this method automatically.
     *
     * @return the names of the snapshots that this call completed
     */
    @CanIgnoreReturnValue
    public List<String> resume() {
        return uploads.resume();
    }

    /**
     * Returns the names of a tenant's complete snapshots, oldest first. This includes snapshots of earlier tenants with
     * the same name.
     */
    public List<String> list(String tenant) {
        return named(tenant).map(SnapshotName::name).sorted().toList();
    }

    /**
     * Deletes old snapshots like {@link SnapshotDirectory#retain}, but skips those under an object lock.
     *
     * @param newest how many snapshots to keep
     * @return the names of the deleted snapshots
     */
    @CanIgnoreReturnValue
    public List<String> retain(String tenant, int newest) {
        List<String> deleted = outdated(tenant, newest).stream()
                .map(Path::toString)
                .filter(this::deleteUnlessLocked)
                .toList();
        List<String> objects = bucket.list(tenant + "-");
        // Also delete receipts (markers of verified uploads) whose snapshot is already gone. Such a receipt remains if
        // an object lock still protected it when its snapshot was deleted.
        objects.stream()
                .flatMap(object -> BucketReceipt.parse(object).stream())
                .map(BucketReceipt::snapshot)
                .filter(snapshot -> snapshot.tenant().equals(tenant) && !objects.contains(snapshot.name()))
                .forEach(snapshot -> deleteUnlessLocked(snapshot.name()));
        return deleted;
    }

    @CanIgnoreReturnValue
    private boolean deleteUnlessLocked(String name) {
        try {
            delete(name);
            return true;
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.LOCKED) {
                throw e;
            }
            return false;
        }
    }

    /**
     * Downloads a snapshot for use with {@link SnapshotFile} or {@link DataStoreFile}, and verifies its digest.
     *
     * @param file the target, which is replaced only after the download is complete
     * @return {@code file}
     * @throws HcpException with kind {@code NOT_FOUND}, {@code SNAPSHOT_UNREADABLE} if the object's length or digest is
     *     wrong, or as {@link Bucket} does
     */
    @CanIgnoreReturnValue
    public Path download(String name, Path file) {
        BucketReceipt receipt = receipts(name)
                .findFirst()
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND,
                        bucket + " has no complete snapshot \"" + name + "\"",
                        "specify a snapshot that the bucket lists"));
        Path partial = file.resolveSibling(file.getFileName() + ".partial");
        try {
            try (OutputStream target = Files.newOutputStream(partial)) {
                new BucketTransfer(bucket, receipt).download(target);
            } catch (UncheckedIOException e) {
                throw Objects.requireNonNull(e.getCause());
            }
            return Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw PrivateFiles.failure("download " + name + " to", file, e);
        } finally {
            var _ = partial.toFile().delete();
        }
    }

    /**
     * Starts taking periodic snapshots of all tenants, like {@link SnapshotDirectory#schedule}. When a tenant is
     * deleted, the schedule also writes a marker to the bucket, so that {@link #recovery} does not restore that tenant.
     *
     * @param recipient the age public key to encrypt for; see {@link SnapshotKey}
     * @param interval the time between two snapshots of a tenant; at least one minute
     * @param keep how many snapshots to keep per tenant
     * @return the schedule; close it to stop
     */
    @Override
    public SnapshotSchedule schedule(HostedControlPlanes hcp, String recipient, Duration interval, int keep) {
        Supplier<List<SnapshotSchedule.Subject>> tenants =
                SnapshotSchedule.tenants(this, new DeletionWatch(hcp, this), hcp.rotations()::keysChangedAt, recipient);
        return new SnapshotSchedule(tenants, this, recipient, interval, keep).begin();
    }

    /**
     * Starts taking periodic snapshots of all shared etcd datastores.
     *
     * @param recipient the age public key to encrypt for; see {@link SnapshotKey}
     * @param interval at least one minute
     * @param keep how many snapshots to keep per datastore
     * @return the schedule; close it to stop
     */
    public SnapshotSchedule scheduleDataStores(HostedControlPlanes hcp, String recipient, Duration interval, int keep) {
        Supplier<List<SnapshotSchedule.Subject>> stores = () -> hcp.dataStores().stream()
                .filter(store -> !StoreServer.isSql(store.spec()))
                .map(store -> new SnapshotSchedule.Subject(
                        SnapshotName.ofDataStore(store.spec().name()),
                        Optional.empty(),
                        () -> take(store, recipient),
                        Optional::empty))
                .toList();
        return new SnapshotSchedule(stores, this, recipient, interval, keep).begin();
    }

    /**
     * Returns a recovery that restores tenants from their newest snapshots, after the loss of their under cluster or
     * machine. Does no I/O.
     *
     * @param identity the age private key that decrypts the snapshots; see {@link SnapshotKey}
     */
    public TenantRecovery recovery(String identity) {
        return new TenantRecovery(this, identity);
    }

    @Override
    <T> SnapshotDirectory.Stored<T> store(SnapshotDirectory.Content<T> content, Function<T, String> naming) {
        return uploads.send(content, naming);
    }

    @Override
    Stream<SnapshotName> named(String tenant) {
        return receipts(bucket.list(tenant + "-"))
                .map(BucketReceipt::snapshot)
                .filter(snapshot -> snapshot.tenant().equals(tenant))
                .distinct();
    }

    List<String> objects() {
        return bucket.list("");
    }

    /**
     * Returns the receipts (markers of verified uploads) among a bucket's object names. A receipt is skipped if its
     * snapshot has been deleted.
     */
    static Stream<BucketReceipt> receipts(List<String> objects) {
        Set<String> present = Set.copyOf(objects);
        return objects.stream()
                .flatMap(object -> BucketReceipt.parse(object).stream())
                .filter(receipt -> present.contains(receipt.snapshot().name()));
    }

    private Stream<BucketReceipt> receipts(String name) {
        return receipts(bucket.list(name))
                .filter(receipt -> receipt.snapshot().name().equals(name));
    }

    /**
     * Deletes a snapshot, and then its receipt (the marker of a verified upload). Only snapshots with a receipt are
     * listed. In this order, a snapshot stays listed if an object lock prevents its deletion.
     */
    @Override
    void delete(String name) {
        SnapshotName.require(name);
        bucket.delete(name);
        bucket.list(name + ".").stream()
                .filter(object -> BucketReceipt.parse(object).isPresent())
                .forEach(bucket::delete);
    }

    @Override
    void prune(String tenant, int newest) {
        retain(tenant, newest);
    }

    @Override
    void catchUp() {
        resume().forEach(name -> LOG.info("the upload of snapshot {} was finished", name));
    }

    @Override
    Optional<Runnable> afterDeletion(String tenant) {
        DeletionRecord deletion = new DeletionRecord(tenant, Instant.now());
        return Optional.of(() -> {
            if (named(tenant).findAny().isPresent()) {
                bucket.mark(deletion.name());
            }
        });
    }

    /** Downloads a snapshot to a temporary file in the local spool directory. The caller must delete the file. */
    Path fetch(String name) {
        SnapshotName.require(name);
        PrivateFiles.createDirectories(downloads);
        TemporarySnapshot.deleteAbandoned(downloads);
        return download(name, downloads.resolve(UUID.randomUUID() + "." + name));
    }

    @Override
    <T> T withFile(String name, Function<Path, T> work) {
        Path file = fetch(name);
        try {
            return work.apply(file);
        } finally {
            var _ = file.toFile().delete();
        }
    }

    @Override
    ControlPlane restore(HostedControlPlanes hcp, String tenant, String name, Function<Path, SnapshotFile> opening) {
        return TemporarySnapshot.restore(hcp, tenant, fetch(name), opening);
    }

    /** Returns the location of the bucket. */
    @Override
    public String toString() {
        return "SnapshotBucket[" + bucket + "]";
    }
}
