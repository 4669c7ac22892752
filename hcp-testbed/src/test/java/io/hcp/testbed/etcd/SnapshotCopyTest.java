package io.hcp.testbed.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.snapshot.KeyExport;
import io.hcp.core.internal.snapshot.KeyImport;
import io.hcp.core.internal.snapshot.KeySpace;
import io.hcp.core.internal.snapshot.SnapshotHead;
import io.hcp.core.internal.snapshot.SnapshotReader;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.snapshot.TenantKeys;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.FakeEtcdConnector;
import io.hcp.testbed.fake.Fault;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Export and import reproduce the keys of one revision, despite concurrent writes and crashes. */
class SnapshotCopyTest {
    private static final CertificateAuthority AUTHORITY = ContractEtcd.newAuthority();
    private static final SnapshotKey KEY = SnapshotKey.generate();
    private static final String PREFIX = "/registry/";
    private static final String OTHER_PREFIX = "/other/";
    private static final int OPERATIONS = 128;
    private static final int REQUEST_BYTES = 3 << 19;

    private static EtcdClient connect(FakeEtcd etcd, FakeEtcdConnector connector) {
        return new ContractEtcd(connector, etcd.endpoints(), AUTHORITY).as("root");
    }

    private static KeyValue entry(String key, String value) {
        return new KeyValue(Octets.utf8(key), Octets.utf8(value), 0);
    }

    /** Returns an etcd with that many objects, and with keys just outside the prefix. */
    private static FakeEtcd filled(int objects) {
        FakeEtcd etcd = new FakeEtcd();
        try (EtcdClient client = connect(etcd, etcd.connector())) {
            for (int i = 0; i < objects; i++) {
                var _ = client.keys().put(List.of(entry(PREFIX + "pods/%05d".formatted(i), "pod " + i)));
            }
            var _ = client.keys().put(List.of(entry("/registry0", "not below"), entry("compact_rev_key", "1")));
        }
        return etcd;
    }

    private static SnapshotHead head(long revision) {
        TenantControlPlane acme = TenantControlPlane.builder()
                .name("acme")
                .kubernetesVersion("1.36.3")
                .build();
        TenantRecord record = TenantRecord.of(acme, Ports.of(List.of(1, 2, 3, 4, 5)));
        return new SnapshotHead("s" + revision, Instant.EPOCH, revision, PREFIX, record, new TreeMap<>());
    }

    private static byte[] export(FakeEtcd etcd, FakeEtcdConnector connector) {
        ByteArrayOutputStream target = new ByteArrayOutputStream();
        try (EtcdClient client = connect(etcd, connector)) {
            var _ = new KeyExport(client.keys(), PREFIX)
                    .write(SnapshotCopyTest::head, () -> {}, KEY.recipient(), target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return target.toByteArray();
    }

    private static SnapshotReader open(byte[] snapshot) {
        return new SnapshotReader(new SnapshotSource(
                "memory", () -> Channels.newChannel(new ByteArrayInputStream(snapshot)), KEY.identity()));
    }

    private static long replace(EtcdKeys keys, String prefix, byte[] snapshot) {
        SnapshotReader reader = open(snapshot);
        KeyImport copy = new KeyImport(keys, prefix, reader.head().id());
        long written = copy.replace(reader, () -> {});
        copy.end();
        return written;
    }

    private static long replace(FakeEtcd etcd, FakeEtcdConnector connector, byte[] snapshot) {
        try (EtcdClient client = connect(etcd, connector)) {
            return replace(client.keys(), OTHER_PREFIX, snapshot);
        }
    }

    private static List<String> portrait(FakeEtcd etcd, String prefix) {
        return etcd.entries(KeyRange.below(prefix)).stream()
                .map(found -> found.key().text().substring(prefix.length()) + "="
                        + found.value().text())
                .toList();
    }

    @Test
    void export_othersWriteAndDeleteMeanwhile_isAsOfOneRevision() {
        FakeEtcd etcd = filled(700);
        List<String> before = portrait(etcd, PREFIX);
        AtomicInteger reads = new AtomicInteger();
        FakeEtcdConnector disturbed = etcd.connector().faults(call -> {
            if (call.name().equals("etcd.keys.read") && reads.incrementAndGet() > 1) {
                try (EtcdClient other = connect(etcd, etcd.connector())) {
                    var _ = other.keys()
                            .put(List.of(entry(PREFIX + "pods/00699", "late"), entry(PREFIX + "pods/1", "new")));
                    var _ = other.keys().delete(KeyRange.only(Octets.utf8(PREFIX + "pods/00698")));
                }
            }
            return Fault.none();
        });
        byte[] snapshot = export(etcd, disturbed);
        assertThat(portrait(etcd, PREFIX)).isNotEqualTo(before);
        assertThat(reads).hasValueGreaterThan(3);
        FakeEtcd target = new FakeEtcd();
        assertThat(replace(target, target.connector(), snapshot)).isEqualTo(700);
        assertThat(portrait(target, OTHER_PREFIX)).isEqualTo(before);
    }

    @Test
    void export_revisionIsCompactedMeanwhile_saysWhatToDo() {
        FakeEtcd etcd = filled(200);
        AtomicInteger reads = new AtomicInteger();
        FakeEtcdConnector disturbed = etcd.connector().faults(call -> {
            if (call.name().equals("etcd.keys.read") && reads.incrementAndGet() == 2) {
                try (EtcdClient other = connect(etcd, etcd.connector())) {
                    other.keys().compact(other.keys().put(List.of(entry("/x", "x"))));
                }
            }
            return Fault.none();
        });
        assertThatThrownBy(() -> export(etcd, disturbed))
                .isInstanceOf(HcpException.class)
                .hasMessageContaining("the datastore compacted revision 202 before the snapshot was complete")
                .satisfies(thrown -> assertThat(((HcpException) thrown).kind()).isEqualTo(ErrorKind.CONFLICT));
    }

    @Test
    void export_manyPages_boundsEachAndHasKeysThatWereDeletedMeanwhile() throws IOException {
        FakeEtcd etcd = filled(1_000);
        List<KeyRange> ranges = new ArrayList<>();
        try (EtcdClient client = connect(etcd, etcd.connector())) {
            EtcdKeys watched = (EtcdKeys) Proxy.newProxyInstance(
                    EtcdKeys.class.getClassLoader(), new Class<?>[] {EtcdKeys.class}, (proxy, method, arguments) -> {
                        if (method.getName().equals("read")) {
                            ranges.add((KeyRange) arguments[0]);
                        } else if (ranges.size() == 1) {
                            var _ = client.keys()
                                    .delete(new KeyRange(
                                            Octets.utf8(PREFIX + "pods/00200"), Octets.utf8(PREFIX + "pods/00500")));
                        }
                        return method.invoke(client.keys(), arguments);
                    });

            assertThat(new KeyExport(watched, PREFIX)
                            .write(SnapshotCopyTest::head, () -> {}, KEY.recipient(), OutputStream.nullOutputStream())
                            .keys())
                    .isEqualTo(1_000);
        }
        assertThat(ranges)
                .filteredOn(range -> range.to().equals(KeyRange.below(PREFIX).to()))
                .hasSize(2);
    }

    @Test
    @Tag("data-safety")
    void replace_tenantFillsMoreThanHalfOfItsQuota_fits() {
        FakeEtcd etcd = filled(300);
        byte[] snapshot = export(etcd, etcd.connector());
        List<String> before = portrait(etcd, PREFIX);
        try (EtcdClient client = connect(etcd, etcd.connector())) {
            etcd.quota(etcd.entries(KeyRange.all()).stream()
                            .mapToLong(
                                    entry -> entry.key().size() + entry.value().size())
                            .sum()
                    * 3
                    / 2);

            var _ = new TenantKeys(client.keys(), KeySpace.DEDICATED).replace(open(snapshot), Instant.EPOCH);
        }
        assertThat(portrait(etcd, PREFIX)).isEqualTo(before);
    }

    @Test
    void export_keysWithALease_areLeftOut() {
        FakeEtcd etcd = filled(2);
        try (EtcdClient client = connect(etcd, etcd.connector())) {
            long lease = client.keys().grantLease(Duration.ofHours(1));
            var _ = client.keys()
                    .put(List.of(new KeyValue(Octets.utf8(PREFIX + "events/a"), Octets.utf8("event"), lease)));
        }
        assertThat(open(export(etcd, etcd.connector())).verify().keys()).isEqualTo(2);
    }

    @Test
    void replace_stoppedAtEachCall_resumesAndEndsAsIfItWereNot() {
        byte[] snapshot = export(filled(700), filled(700).connector());
        FakeEtcd undisturbed = occupied();
        FakeEtcdConnector whole = undisturbed.connector();
        long all = replace(undisturbed, whole, snapshot);
        List<String> expected = portrait(undisturbed, OTHER_PREFIX);
        assertThat(expected).hasSize(700);
        assertThat(whole.made()).isGreaterThan(12);
        long least = all;
        for (long call = 1; call <= whole.made(); call++) {
            for (boolean after : List.of(false, true)) {
                FakeEtcd etcd = occupied();
                FakeEtcdConnector killed = etcd.connector().crashAt(call, after);
                assertThatThrownBy(() -> replace(etcd, killed, snapshot)).isInstanceOf(Crashed.class);
                least = Math.min(least, replace(etcd, etcd.connector(), snapshot));
                assertThat(portrait(etcd, OTHER_PREFIX)).isEqualTo(expected);
                assertThat(portrait(etcd, PREFIX)).containsExactly("pods/a=another tenant's");
            }
        }
        assertThat(least).as("keys that were left when it went on").isLessThan(OPERATIONS);
    }

    /** Returns an etcd with old keys, some of which are also in the snapshot, and a key of another tenant. */
    private static FakeEtcd occupied() {
        FakeEtcd etcd = new FakeEtcd();
        try (EtcdClient client = connect(etcd, etcd.connector())) {
            for (int i = 0; i < 600; i++) {
                var _ = client.keys().put(List.of(entry(OTHER_PREFIX + "pods/%05d".formatted(2 * i), "old")));
            }
            var _ = client.keys().put(List.of(entry(PREFIX + "pods/a", "another tenant's")));
        }
        return etcd;
    }

    @Test
    void replace_anotherSnapshotWasHalfCopied_startsOver() {
        byte[] first = export(filled(300), filled(300).connector());
        FakeEtcd later = filled(310);
        byte[] second = export(later, later.connector());
        FakeEtcd etcd = new FakeEtcd();
        FakeEtcdConnector killed = etcd.connector().crashAt(6, true);
        assertThatThrownBy(() -> replace(etcd, killed, first)).isInstanceOf(Crashed.class);
        assertThat(replace(etcd, etcd.connector(), second)).isEqualTo(310);
        assertThat(portrait(etcd, OTHER_PREFIX)).isEqualTo(portrait(later, PREFIX));
    }

    @Test
    void replace_anyKeysAndValues_areCopiedInRequestsThatEtcdTakes() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        FakeEtcd etcd = new FakeEtcd();
        try (EtcdClient client = connect(etcd, etcd.connector())) {
            for (int i = 0; i < 400; i++) {
                byte[] key = new byte[1 + random.nextInt(20)];
                byte[] value = new byte[random.nextInt(10) == 0 ? random.nextInt(1_500_000) : random.nextInt(2_000)];
                random.nextBytes(key);
                random.nextBytes(value);
                var _ = client.keys().put(List.of(new KeyValue(under(key), Octets.of(value), 0)));
            }
        }
        byte[] snapshot = export(etcd, etcd.connector());
        FakeEtcd target = new FakeEtcd();
        try (EtcdClient client = connect(target, target.connector())) {
            var _ = replace(limited(client.keys()), PREFIX, snapshot);
        }
        KeyRange all = KeyRange.below(PREFIX);
        assertThat(target.entries(all).equals(etcd.entries(all)))
                .as("seed " + seed)
                .isTrue();
    }

    private static Octets under(byte[] key) {
        byte[] prefix = PREFIX.getBytes(StandardCharsets.UTF_8);
        byte[] whole = Arrays.copyOf(prefix, prefix.length + key.length);
        System.arraycopy(key, 0, whole, prefix.length, key.length);
        return Octets.of(whole);
    }

    /** Enforces the request limits of a real etcd. */
    private static EtcdKeys limited(EtcdKeys keys) {
        return (EtcdKeys) Proxy.newProxyInstance(
                EtcdKeys.class.getClassLoader(), new Class<?>[] {EtcdKeys.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("put")) {
                        List<KeyValue> entries = new ArrayList<>();
                        ((List<?>) arguments[0]).forEach(one -> entries.add((KeyValue) one));
                        assertThat(entries).hasSizeLessThanOrEqualTo(OPERATIONS);
                        assertThat(entries.stream()
                                        .mapToInt(one ->
                                                one.key().size() + one.value().size())
                                        .sum())
                                .isLessThan(REQUEST_BYTES);
                    }
                    try {
                        return method.invoke(keys, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
