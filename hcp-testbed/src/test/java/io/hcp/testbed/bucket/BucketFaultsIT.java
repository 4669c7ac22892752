package io.hcp.testbed.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.hcp.api.ControlPlane;
import io.hcp.api.TenantSnapshot;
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
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** When an S3 server fails, stalls, reports wrong lengths or is full, only restorable snapshots are reported as done. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BucketFaultsIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final SnapshotKey KEY = SnapshotKey.generate();
    private static final int MEGABYTES = 9;
    private static final int CONCURRENT_CASES = 6;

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
    private final Path replayed = directory.resolve("replayed.age");
    private final FaultyProxy proxy = new FaultyProxy(store.port());
    private final HostedControlPlanes hcp = HostedControlPlanes.local(
            o -> o.dataDirectory(directory.resolve("data")).etcd(new GrpcEtcdConnector()));

    /** A fault for the first few requests that match a pattern. */
    private record Injection(Fault fault, String request, int times) {}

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
        var _ = Shell.script("rm -rf " + directory);
    }

    private S3Bucket open(S3BucketBuilder builder) {
        opened.add(builder.build());
        return opened.getLast();
    }

    private SnapshotBucket snapshots(String folder, String url, Duration timeout) {
        return SnapshotBucket.in(
                open(store.folder(ObjectStore.BUCKET + "/" + folder, url).timeout(timeout)),
                directory.resolve(folder + url.hashCode()));
    }

    private ControlPlane acme() {
        return hcp.get("acme").orElseThrow();
    }

    private Path downloadFile(SnapshotBucket snapshots, String name) {
        return snapshots.download(name, directory.resolve(Thread.currentThread().getName() + ".age"));
    }

    private SnapshotFile download(SnapshotBucket snapshots, String name) {
        return SnapshotFile.of(downloadFile(snapshots, name), KEY.identity());
    }

    /** Comparing with the verified original is much faster than decrypting each copy. */
    private void assertIsWhole(SnapshotBucket snapshots, String name) {
        try {
            assertThat(Files.mismatch(downloadFile(snapshots, name), replayed))
                    .as("first difference in %s", name)
                    .isEqualTo(-1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The cases run side by side, because they spend most of their time in timeouts and backoff. */
    @Test
    void take_eachFaultAtEachRequest_isDoneOnlyIfItCanBeRestored() throws Exception {
        ControlPlane tenant = replayingOneSnapshot(acme());
        S3Bucket direct = open(store.folder(ObjectStore.BUCKET, store.url()).timeout(LIMIT));
        List<Callable<Injection>> cases = new ArrayList<>();
        for (String request : REQUESTS) {
            for (Fault fault : Fault.values()) {
                for (int times : List.of(1, Integer.MAX_VALUE)) {
                    Injection injection = new Injection(fault, request, times);
                    cases.add(() -> {
                        inject(injection, tenant, direct);
                        return injection;
                    });
                }
            }
        }
        ExecutorService workers = Executors.newFixedThreadPool(CONCURRENT_CASES);
        try {
            for (Future<Injection> outcome : workers.invokeAll(cases)) {
                var _ = outcome.get(); // throws if the case failed
            }
        } finally {
            workers.shutdownNow();
        }
    }

    /** Takes one real snapshot, and returns a tenant that writes it again whenever it is asked for one. */
    private ControlPlane replayingOneSnapshot(ControlPlane tenant) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        TenantSnapshot snapshot = tenant.snapshot(content, KEY.recipient());
        byte[] bytes = content.toByteArray();
        assertThat(SnapshotFile.of(Files.write(replayed, bytes), KEY.identity())
                        .verify()
                        .tenant())
                .isEqualTo("acme");
        return (ControlPlane) Proxy.newProxyInstance(
                ControlPlane.class.getClassLoader(), new Class<?>[] {ControlPlane.class}, (self, method, arguments) -> {
                    if (!method.getName().equals("snapshot")) {
                        return method.invoke(tenant, arguments);
                    }
                    ((OutputStream) arguments[0]).write(bytes);
                    return snapshot;
                });
    }

    /** A stall needs a short timeout. If a busy machine exceeds it before the fault is reached, the case is repeated with a longer one. */
    private void inject(Injection injection, ControlPlane tenant, S3Bucket direct) throws IOException {
        boolean stalls = injection.fault() == Fault.STALLS || injection.fault() == Fault.STALLS_HALFWAY;
        for (Duration timeout = stalls ? Duration.ofMillis(500) : LIMIT;
                timeout.compareTo(LIMIT) <= 0;
                timeout = timeout.multipliedBy(2)) {
            if (take(injection, timeout, tenant, direct)) {
                return;
            }
        }
        throw new AssertionError("no request matches " + injection);
    }

    /** Returns whether the upload got as far as the fault. */
    private boolean take(Injection injection, Duration timeout, ControlPlane tenant, S3Bucket direct)
            throws IOException {
        String folder = UUID.randomUUID().toString();
        Path spool = directory.resolve(folder);
        AtomicInteger left = new AtomicInteger(injection.times());
        Optional<String> taken = Optional.empty();
        try (FaultyProxy faulty = new FaultyProxy(store.port());
                S3Bucket bucket = store.folder(ObjectStore.BUCKET + "/" + folder, faulty.url())
                        .timeout(timeout)
                        .build()) {
            faulty.spoil(line -> Optional.of(injection.fault())
                    .filter(any -> line.matches(injection.request()) && left.getAndDecrement() > 0));
            taken = Optional.of(SnapshotBucket.in(bucket, spool).take(tenant, KEY.recipient()));
        } catch (HcpException e) {
            assertThat(e.kind())
                    .as("%s: %s", injection, e)
                    .isIn(injection.fault() == Fault.FULL ? ErrorKind.DISK_FULL : ErrorKind.IO, ErrorKind.BLOCKED);
        }
        SnapshotBucket healthy = SnapshotBucket.in(direct.folder(folder), spool);
        healthy.list("acme").forEach(name -> assertIsWhole(healthy, name));
        if (taken.isEmpty()) {
            assertThat(healthy.resume())
                    .as("%s", injection)
                    .hasSize(1)
                    .allSatisfy(name -> assertIsWhole(healthy, name));
        }
        assertThat(healthy.list("acme"))
                .as("%s", injection)
                .hasSize(1)
                .containsAll(taken.stream().toList());
        healthy.retain("acme", 0);
        return left.get() < injection.times();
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
