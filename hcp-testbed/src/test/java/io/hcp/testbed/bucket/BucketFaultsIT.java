package io.hcp.testbed.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.hcp.api.ControlPlane;
import io.hcp.api.bucket.Bucket;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotBucket;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.datastore.s3.S3Bucket;
import io.hcp.datastore.s3.S3BucketBuilder;
import io.hcp.testbed.Programs;
import io.hcp.testbed.bucket.FaultyProxy.Fault;
import io.hcp.testbed.postgresql.TenantConfigMaps;
import io.hcp.testbed.under.host.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.services.s3.S3Client;

/** When an S3 server fails, stalls, reports wrong lengths or is full, only restorable snapshots are reported as done. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BucketFaultsIT implements BucketContract {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final SnapshotKey KEY = SnapshotKey.generate();
    private static final int MEGABYTES = 9;

    /** The requests of an upload in parts, by their first lines. */
    private static final List<String> REQUESTS = List.of(
            "GET \\S*list-type.*",
            "GET \\S*\\?uploads.*",
            "POST \\S*\\?uploads.*",
            "GET \\S*uploadId.*",
            "PUT \\S*partNumber=2.*",
            "POST \\S*uploadId.*",
            "GET [^? ]*\\.age .*",
            "PUT \\S*sha256.*");

    private final ObjectStore store = new ObjectStore("127.0.0.1");
    private final List<S3Bucket> opened = new ArrayList<>();
    private final Path directory = Files.createTempDirectory("hcp-bucket-");
    private final FaultyProxy proxy = new FaultyProxy(store.port());
    private final HostedControlPlanes hcp = HostedControlPlanes.local(
            o -> o.dataDirectory(directory.resolve("data")).etcd(new GrpcEtcdConnector()));

    BucketFaultsIT() throws IOException {}

    @BeforeAll
    void createTenant() {
        ControlPlane acme = hcp.apply(TenantControlPlane.builder()
                        .name("acme")
                        .kubernetesVersion(Programs.KUBERNETES_VERSION)
                        .build())
                .awaitReady(LIMIT);
        Random random = new Random(1);
        try (TenantConfigMaps maps = TenantConfigMaps.of(acme)) {
            for (int i = 0; i < MEGABYTES; i++) {
                byte[] noise = new byte[1_000_000];
                random.nextBytes(noise);
                maps.client()
                        .configMaps()
                        .inNamespace("default")
                        .resource(new ConfigMapBuilder()
                                .withNewMetadata()
                                .withName("noise-" + i)
                                .endMetadata()
                                .addToBinaryData("noise", Base64.getEncoder().encodeToString(noise))
                                .build())
                        .create();
            }
        }
    }

    @AfterAll
    void stop() throws IOException {
        hcp.list().forEach(tenant -> hcp.delete(tenant.spec().name()).await(LIMIT));
        hcp.close();
        opened.forEach(S3Bucket::close);
        proxy.close();
        store.close();
        String unused = Shell.script("rm -rf " + directory);
    }

    private S3Bucket open(S3BucketBuilder builder) {
        opened.add(builder.build());
        return opened.get(opened.size() - 1);
    }

    @Override
    public S3Bucket bucket() {
        return open(store.folder(ObjectStore.BUCKET + "/" + UUID.randomUUID(), store.url()));
    }

    @Override
    public Bucket locking() {
        String name = "locked-" + UUID.randomUUID();
        try (S3Client client = store.client()) {
            client.createBucket(bucket -> bucket.bucket(name).objectLockEnabledForBucket(true));
        }
        return open(store.folder(name, store.url()).lockFor(Duration.ofDays(1)));
    }

    private SnapshotBucket snapshots(String folder, String url, Duration timeout) {
        return SnapshotBucket.in(
                open(store.folder(ObjectStore.BUCKET + "/" + folder, url).timeout(timeout)),
                directory.resolve(folder + url.hashCode()));
    }

    private ControlPlane acme() {
        return hcp.get("acme").orElseThrow();
    }

    private SnapshotFile download(SnapshotBucket snapshots, String name) {
        return SnapshotFile.of(snapshots.download(name, directory.resolve("downloaded.age")), KEY.identity());
    }

    @Test
    void take_eachFaultAtEachRequest_isDoneOnlyIfItCanBeRestored() {
        int cases = 0;
        for (Fault fault : Fault.values()) {
            for (String request : REQUESTS) {
                for (int times : List.of(1, Integer.MAX_VALUE)) {
                    take("case-" + cases++, fault, request, times);
                }
            }
        }
    }

    private void take(String folder, Fault fault, String request, int times) {
        boolean stalls = fault == Fault.STALLS || fault == Fault.STALLS_HALFWAY;
        SnapshotBucket faulty = snapshots(folder, proxy.url(), Duration.ofMillis(stalls ? 500 : 30_000));
        SnapshotBucket healthy = snapshots(folder, store.url(), LIMIT);
        AtomicInteger left = new AtomicInteger(times);
        proxy.spoil(line -> Optional.of(fault).filter(any -> line.matches(request) && left.getAndDecrement() > 0));
        Optional<String> taken = Optional.empty();
        try {
            taken = Optional.of(faulty.take(acme(), KEY.recipient()));
        } catch (HcpException e) {
            assertThat(e.kind())
                    .as("%s at %s: %s", fault, request, e)
                    .isIn(fault == Fault.FULL ? ErrorKind.DISK_FULL : ErrorKind.IO, ErrorKind.BLOCKED);
        }
        assertThat(proxy.spoilt()).as("%s at %s", fault, request).isPositive();
        healthy.list("acme").forEach(name -> download(healthy, name).verify());
        if (taken.isEmpty()) {
            proxy.spoil(line -> Optional.empty());
            SnapshotBucket later = snapshots(folder, proxy.url(), LIMIT);
            assertThat(later.resume())
                    .hasSize(1)
                    .allSatisfy(name -> download(healthy, name).verify());
        }
        assertThat(healthy.list("acme"))
                .as("%s at %s", fault, request)
                .hasSize(1)
                .containsAll(taken.stream().toList());
        healthy.retain("acme", 0);
    }

    @Test
    void resume_lastPartHasFailed_sendsItAloneAndTheTenantIsRestored() {
        proxy.spoil(line -> Optional.of(Fault.FAILS).filter(any -> line.contains("partNumber=2")));
        assertThatThrownBy(() -> snapshots("resumed", proxy.url(), LIMIT).take(acme(), KEY.recipient()))
                .isInstanceOf(HcpException.class);
        proxy.spoil(line -> Optional.empty());
        SnapshotBucket later = snapshots("resumed", proxy.url(), LIMIT);

        String name = later.resume().get(0);

        assertThat(proxy.requests())
                .filteredOn(line -> line.contains("partNumber"))
                .singleElement()
                .asString()
                .contains("partNumber=2");
        proxy.spoil(line -> Optional.of(Fault.CORRUPTS).filter(any -> line.matches("GET [^? ]*\\.age .*")));
        assertThatThrownBy(() -> download(later, name)).hasMessageContaining("is not the snapshot that was taken");
        proxy.spoil(line -> Optional.empty());
        try (TenantConfigMaps copy =
                TenantConfigMaps.of(hcp.restore("copy", download(later, name)).awaitReady(LIMIT))) {
            assertThat(copy.names()).filteredOn(map -> map.startsWith("noise-")).hasSize(MEGABYTES);
        }
        hcp.delete("copy").await(LIMIT);
    }
}
