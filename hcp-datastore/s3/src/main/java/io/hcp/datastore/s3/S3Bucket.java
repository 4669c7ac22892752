package io.hcp.datastore.s3;

import io.hcp.api.bucket.Bucket;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.net.EnvironmentProxy;
import java.io.FilterInputStream;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.channels.SeekableByteChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.paginators.ListObjectsV2Iterable;

/**
 * A folder (key prefix) in an S3 bucket, for storing snapshots. Thread-safe.
 *
 * <pre>{@code
 * try (S3Bucket bucket = S3Bucket.builder("s3://backups/tenants").lockFor(Duration.ofDays(30)).build()) {
 *     SnapshotBucket.in(bucket, Path.of("/var/spool/hcp")).take(tenant, key.recipient());
 * }
 * }</pre>
 */
public final class S3Bucket implements Bucket, AutoCloseable {
    private final S3Client client;
    private final S3Location location;
    private final Optional<Duration> lock;

    S3Bucket(S3Client client, S3Location location, Optional<Duration> lock) {
        this.client = client;
        this.location = location;
        this.lock = lock;
    }

    /**
     * Returns a builder for the folder at the given URL.
     *
     * @param url {@code s3://BUCKET} or {@code s3://BUCKET/PATH}
     * @throws io.hcp.api.error.InvalidSpecException if the URL is malformed
     */
    public static S3BucketBuilder builder(String url) {
        return new S3BucketBuilder(S3Location.parse(url), new EnvironmentProxy(System.getenv()));
    }

    /** Returns a subfolder. It shares this folder's connections, so close only the outermost folder. */
    public S3Bucket folder(String name) {
        return new S3Bucket(client, S3Location.parse(location + name), lock);
    }

    /** Returns the names of the direct subfolders that contain objects. */
    public List<String> folders() {
        return call(
                "list",
                "",
                () -> listing("").commonPrefixes().stream()
                        .map(folder -> location.name(folder.prefix()).replace("/", ""))
                        .toList());
    }

    @Override
    public List<String> list(String prefix) {
        return call(
                "list",
                prefix,
                () -> listing(prefix).contents().stream()
                        .map(object -> location.name(object.key()))
                        .toList());
    }

    private ListObjectsV2Iterable listing(String prefix) {
        return client.listObjectsV2Paginator(list ->
                list.bucket(location.bucket()).prefix(location.key(prefix)).delimiter("/"));
    }

    @Override
    public InputStream read(String name, long offset) {
        ResponseInputStream<GetObjectResponse> body = call(
                "read",
                name,
                () -> client.getObject(get -> get.bucket(location.bucket())
                        .key(location.key(name))
                        .range(offset == 0 ? null : "bytes=" + offset + "-")));
        return new FilterInputStream(body) {
            @Override
            public void close() {
                body.abort(); // Closing would download the rest of the object.
            }
        };
    }

    @Override
    public void upload(String name, SeekableByteChannel content) {
        var _ = call("write", name, () -> upload(name).send(content));
    }

    @Override
    public void mark(String name) {
        var _ = call("write", name, () -> upload(name).send(new byte[0]));
    }

    private S3Upload upload(String name) {
        return new S3Upload(client, location.bucket(), location.key(name), lock.map(Instant.now()::plus));
    }

    /**
     * Deletes all versions of an object by their version ids. Without the id, S3 would only add a delete marker, which
     * frees no space and would hide a locked object. A repeated upload leaves several versions.
     */
    @Override
    public void delete(String name) {
        var _ = call("delete", name, () -> {
            upload(name).abort();
            Set<String> deleted = new HashSet<>();
            Optional<HeadObjectResponse> found = head(name);
            // A store may still list a version that it has just deleted.
            while (found.isPresent() && deleted.add(String.valueOf(found.get().versionId()))) {
                String version = found.get().versionId();
                requireUnlocked(name, found.get());
                client.deleteObject(delete ->
                        delete.bucket(location.bucket()).key(location.key(name)).versionId(version));
                found = head(name);
            }
            return deleted.size();
        });
    }

    private Optional<HeadObjectResponse> head(String name) {
        try {
            return Optional.of(
                    client.headObject(head -> head.bucket(location.bucket()).key(location.key(name))));
        } catch (S3Exception e) {
            if (e.statusCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private void requireUnlocked(String name, HeadObjectResponse object) {
        if (object.objectLockLegalHoldStatus() == ObjectLockLegalHoldStatus.ON) {
            throw new HcpException(
                    ErrorKind.LOCKED,
                    location + name + " is under a legal hold",
                    "remove the legal hold to delete the object");
        }
        Instant until = object.objectLockRetainUntilDate();
        if (until != null && until.isAfter(Instant.now())) {
            throw new HcpException(
                    ErrorKind.LOCKED, location + name + " is locked until " + until, "delete it after that time");
        }
    }

    private <T> T call(String verb, String name, Supplier<T> request) {
        try {
            return request.get();
        } catch (SdkException | UncheckedIOException | CancellationException e) {
            // The SDK lets a CancellationException through if it aborts an attempt that waits for a connection.
            throw S3Failures.of("cannot " + verb + " " + location + name, e);
        }
    }

    /** Closes the connections. */
    @Override
    public void close() {
        client.close();
    }

    /** Returns the URL of the folder. */
    @Override
    public String toString() {
        return location.toString();
    }
}
