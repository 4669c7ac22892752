package io.hcp.testbed.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.bucket.Bucket;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.datastore.s3.S3Bucket;
import io.hcp.datastore.s3.S3BucketBuilder;
import io.hcp.pki.CertificateAuthority;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;

/** {@link S3Bucket} against a real S3 server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class S3BucketIT implements BucketContract {
    private final ObjectStore store = new ObjectStore("127.0.0.1");
    private final S3Client client = store.client();
    private final List<S3Bucket> opened = new ArrayList<>();

    @AfterAll
    void stop() {
        opened.forEach(S3Bucket::close);
        client.close();
        store.close();
    }

    private S3Bucket open(S3BucketBuilder builder) {
        S3Bucket bucket = builder.build();
        opened.add(bucket);
        return bucket;
    }

    @Override
    public S3Bucket bucket() {
        return open(store.folder(ObjectStore.BUCKET + "/" + UUID.randomUUID(), store.url()));
    }

    @Override
    public Bucket locking() {
        return open(store.folder(createVersionedBucket(), store.url()).lockFor(Duration.ofDays(1)));
    }

    /** Object lock implies versioning. */
    private String createVersionedBucket() {
        String name = "locked-" + UUID.randomUUID();
        client.createBucket(bucket -> bucket.bucket(name).objectLockEnabledForBucket(true));
        return name;
    }

    private static AbstractThrowableAssert<?, ?> assertFails(ErrorKind kind, ThrowingCallable call) {
        return assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        HcpException.class, e -> assertThat(e.kind()).isEqualTo(kind));
    }

    @Test
    void upload_severalParts_isReadBackUnchanged(@TempDir Path directory) throws IOException {
        byte[] content = new byte[(16 << 20) + 1];
        new Random(1).nextBytes(content);
        Bucket bucket = bucket();

        BucketContract.upload(bucket, "acme-1", content, directory);

        try (InputStream stored = bucket.read("acme-1", 0)) {
            assertThat(stored).hasBinaryContent(content);
        }
    }

    @Test
    void folders_withSimilarNames_keepTheirObjectsApart() {
        S3Bucket top = bucket();
        top.mark("own");
        top.folder("east").mark("acme-1");
        top.folder("east-2").mark("globe-1");

        assertThat(top.folders()).containsExactlyInAnyOrder("east", "east-2");
        assertThat(top.list("")).containsExactly("own");
        assertThat(top.folder("east").list("")).containsExactly("acme-1");
    }

    @Test
    void delete_versionedBucket_leavesNoVersionAndNoDeleteMarker() {
        String name = createVersionedBucket();
        Bucket bucket = open(store.folder(name, store.url()));
        bucket.mark("acme-1");
        bucket.mark("acme-1"); // as the retry of an upload whose response was lost

        bucket.delete("acme-1");

        var remaining = client.listObjectVersions(list -> list.bucket(name));
        assertThat(remaining.versions()).isEmpty();
        assertThat(remaining.deleteMarkers()).isEmpty();
    }

    @Test
    void delete_legalHold_isRefused() {
        String name = createVersionedBucket();
        Bucket bucket = open(store.folder(name, store.url()));
        bucket.mark("acme-1");
        client.putObjectLegalHold(
                put -> put.bucket(name).key("acme-1").legalHold(hold -> hold.status(ObjectLockLegalHoldStatus.ON)));

        assertFails(ErrorKind.LOCKED, () -> bucket.delete("acme-1")).hasMessageContaining("legal hold");
        assertThat(bucket.list("")).containsExactly("acme-1");
    }

    @Test
    void list_missingBucket_isBlocked() {
        assertFails(
                        ErrorKind.BLOCKED,
                        () -> open(store.folder("missing", store.url())).list(""))
                .hasMessageContainingAll("s3://missing/", "NoSuchBucket", "create the bucket");
    }

    @Test
    void list_wrongSecretKey_isBlockedWithoutShowingIt() {
        Bucket bucket = open(store.folder(ObjectStore.BUCKET, store.url())
                .credentials(store.credentials().getOrDefault("ACCESS_KEY_ID", ""), "wrong-secret"));

        assertFails(ErrorKind.BLOCKED, () -> bucket.list(""))
                .hasMessageContaining("SignatureDoesNotMatch")
                .hasMessageNotContaining("wrong-secret");
    }

    @Test
    void list_serverWithPrivateCa_worksOnlyIfThatCaIsTrusted() {
        CertificateAuthority ca = CertificateAuthority.create("objects", Duration.ofDays(2), Clock.systemUTC());
        try (ObjectStore tls = new ObjectStore("127.0.0.1", Optional.of(ca), "us-east-1")) {
            Bucket trusting = open(tls.folder(ObjectStore.BUCKET, tls.url())
                    .trust(ca.credential().certificatePem()));
            Bucket distrusting = open(tls.folder(ObjectStore.BUCKET, tls.url()));

            assertThat(trusting.list("")).isEmpty();
            assertFails(ErrorKind.IO, () -> distrusting.list("")).hasMessageContaining("certificate is trusted");
        }
    }
}
