package io.hcp.e2e.backup;

import static io.hcp.testbed.local.LocalTestbed.LIMIT;
import static io.hcp.testbed.local.LocalTestbed.SOON;
import static io.hcp.testbed.local.LocalTestbed.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hcp.api.ControlPlane;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.progress.StepReport;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.local.KubernetesWatch;
import io.hcp.testbed.local.LocalTestbed;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "snapshot",
        method = "Takes and restores a snapshot of 100,000 objects of a local tenant, with SIGKILL during the restore")
class SnapshotE2E {
    private static final String NAME = "acme";
    private static final int KEYS = 100_000;
    private static final int BATCH = 100;
    private static final int VALUE_BYTES = 1_000;
    private static final int KILLED = 128 + 9;

    /** The heap is smaller than the data, so code that holds all values in memory fails. */
    private static final Map<String, String> SMALL = Map.of("JAVA_TOOL_OPTIONS", "-Xmx64m");

    /** The key prefix of an unknown resource, so the API server never writes below it. */
    private static final String PREFIX = "/registry/proof.example/";

    @RegisterExtension
    static final LocalTestbed TESTBED = new LocalTestbed();

    private final SnapshotKey key = SnapshotKey.generate();
    private final Path file = TESTBED.directory().resolve("acme.age");
    private final Random random = new Random(7);

    @Test
    void restore100000Objects(TestReporter reporter) throws Exception {
        long seen;
        String config;
        try (HostedControlPlanes hcp = open()) {
            ControlPlane acme = hcp.apply(describe(NAME)).awaitReady(LIMIT);
            config = acme.kubeconfig(k -> k.user("tester"));
            try (Kubectl kubectl = new Kubectl(config)) {
                kubectl.run("create", "configmap", "kept").orThrow();
            }
        }
        fill();
        double taken = takeWhileOthersWrite();
        try (Kubectl kubectl = new Kubectl(config)) {
            kubectl.run("delete", "configmap", "kept").orThrow();
            seen = KubernetesWatch.revision(kubectl);
        }
        damagesAreFound();
        SnapshotFile snapshot = SnapshotFile.of(file, key.identity());
        String expected = digest(snapshot.verify().revision());
        int kills = restoreWithKills();
        assertThat(digest(EtcdKeys.LATEST)).isEqualTo(expected);
        try (Kubectl kubectl = new Kubectl(config)) {
            kubectl.run("get", "configmap", "kept").orThrow();
            assertThat(KubernetesWatch.answer(kubectl, seen)).contains("too old resource version");
            assertThat(KubernetesWatch.revision(kubectl)).isGreaterThan(seen);
            System.out.println("  a watch from before the restore: 410 Gone; revisions went on above " + seen);
        }
        double restored = restoreAtOnce();
        double ours = KEYS / (taken + restored);
        double mirror = EtcdMirror.keysPerSecond(TESTBED.etcd(NAME), PREFIX, KEYS, Duration.ofMinutes(2));
        try (HostedControlPlanes hcp = open()) {
            hcp.delete(NAME).await(SOON);
        }
        String figure = String.format(
                Locale.ROOT,
                "%d keys were saved and restored with a 64 MB heap at %.0f keys/s, %.1f times the speed of `etcdctl make-mirror`; a restore finished after %d kills",
                KEYS,
                ours,
                ours / mirror,
                kills);
        assertThat(ours).as(figure).isGreaterThanOrEqualTo(Bounds.of("snapshot.min-speed-ratio") * mirror);
        Figure.publish(reporter, figure);
    }

    private static HostedControlPlanes open() {
        return TESTBED.open(options -> options.etcd(new GrpcEtcdConnector()));
    }

    private static EtcdClient etcd() throws Exception {
        return new GrpcEtcdConnector().connect(TESTBED.etcd(NAME));
    }

    private KeyValue object(int number) {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        return new KeyValue(Octets.utf8(PREFIX + "things/%06d".formatted(number)), Octets.of(value), 0);
    }

    private void fill() throws Exception {
        try (EtcdClient etcd = etcd()) {
            for (int i = 0; i < KEYS; i += BATCH) {
                List<KeyValue> batch = new ArrayList<>();
                for (int j = i; j < i + BATCH; j++) {
                    batch.add(object(j));
                }
                var _ = etcd.keys().put(batch);
            }
        }
    }

    /** Returns a digest of the test's keys and values at a revision. */
    private static String digest(long revision) throws Exception {
        MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        try (EtcdClient etcd = etcd()) {
            KeyRange rest = KeyRange.below(PREFIX);
            boolean more = true;
            while (more) {
                KeyPage page = etcd.keys().read(rest, revision, 500);
                for (KeyValue entry : page.entries()) {
                    sha256.update(entry.key().toByteArray());
                    sha256.update(entry.value().toByteArray());
                    rest = rest.after(entry.key());
                }
                more = page.more();
            }
        }
        return HexFormat.of().formatHex(sha256.digest());
    }

    private double takeWhileOthersWrite() throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Integer> writer = CompletableFuture.supplyAsync(
                () -> {
                    int writes = 0;
                    try (EtcdClient etcd = etcd()) {
                        Random own = new Random(8);
                        for (; !done.get(); writes++) {
                            KeyValue changed = new KeyValue(
                                    Octets.utf8(PREFIX + "things/%06d".formatted(own.nextInt(2 * KEYS))),
                                    Octets.utf8("x"),
                                    0);
                            var _ = etcd.keys().put(List.of(changed));
                        }
                        return writes;
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                },
                Thread.ofPlatform()::start);
        long begun = System.nanoTime();
        int exit = run("take", key.recipient());
        double seconds = seconds(begun);
        done.set(true);
        assertThat(exit).isZero();
        TenantSnapshot content = SnapshotFile.of(file, key.identity()).verify();
        assertThat(content.keys()).isGreaterThan(KEYS);
        System.out.printf(
                Locale.ROOT,
                "  taken in %.1f s with the start of the JVM, %d MB, while somebody wrote %d times%n",
                seconds,
                Files.size(file) >> 20,
                writer.join());
        return seconds;
    }

    private int run(String... what) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(TESTBED.directory().toString(), NAME, file.toString()));
        arguments.addAll(List.of(what));
        return Jvm.start(SnapshotProcess.class, SMALL, arguments.toArray(String[]::new))
                .waitFor();
    }

    private static double seconds(long begun) {
        return (System.nanoTime() - begun) / 1e9;
    }

    private void damagesAreFound() throws Exception {
        long length = Files.size(file);
        Path damaged = TESTBED.directory().resolve("damaged.age");
        for (long position : new long[] {100, length / 2, length - 1}) {
            Files.copy(file, damaged, StandardCopyOption.REPLACE_EXISTING);
            try (FileChannel channel = FileChannel.open(damaged, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                ByteBuffer octet = ByteBuffer.allocate(1);
                channel.read(octet, position);
                octet.put(0, (byte) (octet.get(0) ^ 1)).rewind();
                channel.write(octet, position);
            }
            assertUnreadable("one byte changed at " + position, damaged, key.identity());
        }
        try (FileChannel channel = FileChannel.open(damaged, StandardOpenOption.WRITE)) {
            channel.truncate(length / 2);
        }
        assertUnreadable("cut in half", damaged, key.identity());
        assertUnreadable("another key", file, SnapshotKey.generate().identity());
        Files.delete(damaged);
    }

    private static void assertUnreadable(String what, Path damaged, String identity) {
        HcpException reported = catchThrowableOfType(
                HcpException.class, () -> SnapshotFile.of(damaged, identity).verify());
        assertThat(reported.kind()).as(what).isEqualTo(ErrorKind.SNAPSHOT_UNREADABLE);
        System.out.println(
                "  " + what + ": " + String.valueOf(reported.getMessage()).replace(TESTBED.directory() + "/", ""));
    }

    /** Returns the number of kills. After each, reconciling must be blocked and the API server must be stopped. */
    private int restoreWithKills() throws Exception {
        long[] writes = {1, 2, 3, 200, 400};
        for (long write : writes) {
            assertThat(run("restore", key.identity(), Long.toString(write))).isEqualTo(KILLED);
            try (HostedControlPlanes hcp = open()) {
                HcpException reported = catchThrowableOfType(HcpException.class, () -> hcp.reconcile(NAME));
                assertThat(reported.kind()).isEqualTo(ErrorKind.BLOCKED);
                assertThat(TESTBED.components(NAME)).doesNotContain("kube-apiserver");
            }
        }
        assertThat(run("restore", key.identity(), "0")).isZero();
        System.out.println("  restored by the sixth JVM, after five were killed at their writes 1, 2, 3, 200 and 400");
        return writes.length;
    }

    /** Returns the seconds that an uninterrupted restore takes to verify the snapshot and replace the data. */
    private double restoreAtOnce() throws Exception {
        assertThat(run("restore", key.identity(), "0")).isZero();
        try (HostedControlPlanes hcp = open()) {
            List<StepReport> steps =
                    hcp.get(NAME).orElseThrow().lastOperation().orElseThrow().steps();
            double seconds = steps.stream()
                            .filter(step ->
                                    List.of("verify snapshot", "restore data").contains(step.id()))
                            .peek(step -> System.out.println(
                                    "  " + step.id() + ": " + step.took().toMillis() + " ms, " + step.evidence()))
                            .mapToLong(step -> step.took().toMillis())
                            .sum()
                    / 1e3;
            assertThat(seconds).isPositive();
            return seconds;
        }
    }
}
