package io.hcp.testbed.engine;

import static io.hcp.testbed.engine.Samples.ACME;
import static io.hcp.testbed.engine.Samples.NAME;
import static io.hcp.testbed.engine.Samples.SOON;
import static io.hcp.testbed.engine.Samples.elsewhere;
import static io.hcp.testbed.engine.Samples.failure;
import static io.hcp.testbed.engine.Samples.steps;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hcp.api.ControlPlane;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.gateway.Records;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.FakeWorld;
import io.hcp.testbed.fake.TenantState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Wherever a restore is killed, the tenant is either fully restored or does not serve. */
class RestoreTest {
    private static final CertificateAuthority AUTHORITY = ContractEtcd.newAuthority();
    private static final int OBJECTS = 300;
    private static final String PODS = "/registry/pods/";

    @TempDir
    Path directory;

    private static <T> T in(FakeWorld world, String tenant, Function<EtcdKeys, T> work) {
        return in(world.etcdOf(tenant), work);
    }

    private static <T> T in(FakeEtcd etcd, Function<EtcdKeys, T> work) {
        try (EtcdClient client = new ContractEtcd(etcd.connector(), etcd.endpoints(), AUTHORITY).as("root")) {
            return work.apply(client.keys());
        }
    }

    private static void put(FakeWorld world, String name, String value) {
        var _ = in(
                world, NAME, keys -> keys.put(List.of(new KeyValue(Octets.utf8(PODS + name), Octets.utf8(value), 0))));
    }

    private static List<String> objects(FakeWorld world, String tenant) {
        return objects(world.etcdOf(tenant));
    }

    private static List<String> objects(FakeEtcd etcd) {
        return etcd.entries(KeyRange.all()).stream()
                .map(entry -> entry.key().text() + "=" + entry.value().text())
                .toList();
    }

    private static FakeWorld filled() {
        FakeWorld world = new FakeWorld();
        Samples.create(world, ACME);
        var _ = in(
                world,
                NAME,
                keys -> keys.put(IntStream.range(0, OBJECTS)
                        .mapToObj(
                                i -> new KeyValue(Octets.utf8(PODS + "%04d".formatted(i)), Octets.utf8("pod " + i), 0))
                        .toList()));
        return world;
    }

    private SnapshotFile snapshot(FakeWorld world) {
        return Snapshots.take(world, directory);
    }

    private static void damage(FakeWorld world) {
        put(world, "0007", "overwritten");
        put(world, "later", "made after the snapshot");
        var _ = in(world, NAME, keys -> keys.delete(KeyRange.only(Octets.utf8(PODS + "0100"))));
    }

    private static TenantRecord record(FakeWorld world, String tenant) {
        return world.state(tenant).record().map(Records.Stored::record).orElseThrow();
    }

    @Test
    void restore_inPlace_bringsTheDataBackAndNothingElse() {
        FakeWorld world = filled();
        List<String> before = objects(world, NAME);
        SnapshotFile snapshot = snapshot(world);
        assertThat(snapshot.verify().keys()).isEqualTo(OBJECTS);
        damage(world);
        TenantState damaged = world.state(NAME);
        long revision = in(
                world,
                NAME,
                keys -> keys.read(KeyRange.all(), EtcdKeys.LATEST, 1).revision());
        elsewhere(world, hcp -> {
            ControlPlane restored = hcp.restore(NAME, snapshot).awaitReady(SOON);
            assertThat(restored.lastOperation().orElseThrow().kind()).isEqualTo(PlanKind.RESTORE);
            assertThat(steps(restored.operation().orElseThrow().plan()))
                    .containsExactly(
                            "verify snapshot",
                            "provide programs",
                            "record description",
                            "stop kube-scheduler",
                            "stop kube-controller-manager",
                            "stop kube-apiserver",
                            "restore data",
                            "start kube-apiserver",
                            "start kube-controller-manager",
                            "start kube-scheduler",
                            "bind first roles",
                            "await readiness");
            assertThat(hcp.plan(NAME).isEmpty()).isTrue();
        });
        assertThat(objects(world, NAME)).isEqualTo(before);
        WorldSnapshot.assertTidy(world);
        WorldSnapshot.assertKept(damaged, world.state(NAME));
        assertThat(record(world, NAME)).isEqualTo(damaged.record().orElseThrow().record());
        assertThat(failure(() -> in(world, NAME, keys -> keys.read(KeyRange.all(), revision, 1)))
                        .kind())
                .as("who watched before lists anew")
                .isEqualTo(ErrorKind.CONFLICT);
    }

    @Test
    void restore_tenantThatIsGone_makesItWithItsCasAndLaterRevisions() {
        FakeWorld world = filled();
        List<String> before = objects(world, NAME);
        SnapshotFile snapshot = snapshot(world);
        TenantState lost = world.state(NAME);
        elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));
        assertThat(world.tenants()).isEmpty();
        elsewhere(world, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));
        assertThat(objects(world, NAME)).isEqualTo(before);
        WorldSnapshot.assertTidy(world);
        assertThat(world.state(NAME).authorities()).isEqualTo(lost.authorities());
        assertThat(world.state(NAME).encryptionKeys()).isEqualTo(lost.encryptionKeys());
        assertThat(record(world, NAME).spec())
                .isEqualTo(lost.record().orElseThrow().record().spec());
        long revision = in(
                world,
                NAME,
                keys -> keys.read(KeyRange.all(), EtcdKeys.LATEST, 1).revision());
        assertThat(revision).isGreaterThan(100_000_000);
    }

    @Test
    void restore_anotherName_makesACopyBesideTheOriginal() {
        FakeWorld world = filled();
        SnapshotFile snapshot = snapshot(world);
        elsewhere(world, hcp -> hcp.restore("copy", snapshot).awaitReady(SOON));
        assertThat(objects(world, "copy")).isEqualTo(objects(world, NAME));
        WorldSnapshot.assertTidy(world);
        assertThat(record(world, "copy").spec().tenantId())
                .isPresent()
                .isNotEqualTo(record(world, NAME).spec().tenantId());
    }

    @Test
    void restore_sharedDatastore_replacesTheTenantsPartAlone() {
        FakeWorld world = Scenario.sharingWorld();
        TenantControlPlane sharing =
                ACME.withTenantId("t234bcdfghjkmnpq").withDataStore(store -> store.name(Scenario.STORE));
        Samples.create(world, sharing);
        Samples.create(world, sharing.withName("globe").withTenantId("t345cdfghjkmnpqr"));
        SnapshotFile snapshot = snapshot(world);
        List<String> before = objects(world.etcd());
        var _ = in(
                world.etcd(),
                keys -> keys.put(
                        List.of(new KeyValue(Octets.utf8("/t234bcdfghjkmnpq/pods/late"), Octets.utf8("late"), 0))));
        elsewhere(world, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));
        assertThat(objects(world.etcd())).isEqualTo(before);
        elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));
        assertThat(objects(world.etcd())).isNotEqualTo(before);
        elsewhere(world, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));
        assertThat(objects(world.etcd())).isEqualTo(before);
    }

    @Test
    @Tag("remedy")
    void restore_intoADatastoreOfAnotherKind_movesTheTenant() {
        FakeWorld world = Scenario.sharingWorld();
        Samples.create(world, ACME);
        put(world, "one", "pod");
        SnapshotFile snapshot = snapshot(world);
        SnapshotFile shared = snapshot.into(store -> store.name(Scenario.STORE));
        elsewhere(
                world,
                hcp -> assertThat(failure(() -> hcp.restore(NAME, shared)))
                        .hasMessageContaining("tenant \"acme\" keeps its objects in a dedicated etcd")
                        .hasMessageContaining("to move the tenant, take a new snapshot"));

        elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));
        elsewhere(
                world,
                hcp -> assertThat(failure(() -> hcp.restore(NAME, shared)))
                        .hasMessageContaining("resource versions would go backwards")
                        .hasMessageContaining("into a dedicated etcd"));
        assertThat(world.tenants()).isEmpty();
        world.etcd().laterBy(1_000_000_000);
        long latest = in(
                world.etcd(),
                keys -> keys.read(KeyRange.all(), EtcdKeys.LATEST, 1).revision());
        var _ = in(world.etcd(), keys -> {
            keys.compact(latest);
            return true;
        });
        elsewhere(world, hcp -> hcp.restore(NAME, shared).awaitReady(SOON));
        String id = record(world, NAME).spec().tenantId().orElseThrow();
        assertThat(objects(world.etcd()))
                .containsExactly("/" + id + "/pods/one=pod", "hcp.io/owner/" + id + "=directory/imagined/" + NAME);
        WorldSnapshot.assertTidy(world);

        SnapshotFile back = snapshot(world).into(ownEtcd -> {});
        elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));
        elsewhere(world, hcp -> hcp.restore(NAME, back).awaitReady(SOON));
        assertThat(objects(world, NAME)).containsExactly(PODS + "one=pod");
    }

    /** kine accepts requests of up to 2 MiB. */
    @Test
    @Tag("remedy")
    void restore_objectIsTooLargeForTheTarget_isRefusedFirstAndWorksWithAHigherLimit() {
        FakeWorld world = Scenario.sharingWorld();
        Samples.create(world, ACME);
        world.etcdOf(NAME).store(new KeyValue(Octets.utf8(PODS + "large"), Octets.of(new byte[1_600_000]), 0));
        SnapshotFile snapshot = snapshot(world);
        SnapshotFile shared = snapshot.into(store -> store.name(Scenario.STORE));
        world.etcd().laterBy(1_000_000_000);

        for (SnapshotFile moved : List.of(shared, snapshot.into(ownEtcd -> {}))) {
            elsewhere(
                    world,
                    hcp -> assertThat(failure(() -> hcp.restore("copy", moved)))
                            .hasMessageContaining("pods/large")
                            .hasMessageContaining("raise etcd's max-request-bytes"));
        }
        assertThat(world.tenants()).containsExactly(NAME);

        world.etcd().requestLimit(2 << 20);
        elsewhere(world, hcp -> hcp.restore("copy", shared).awaitReady(SOON));
    }

    /** The original tenant may still be running on another machine. */
    @Test
    void restore_dataOfAnUnknownTenantIsThere_isLeftAlone() {
        FakeWorld world = Scenario.sharingWorld();
        Samples.create(world, ACME.withTenantId("t234bcdfghjkmnpq").withDataStore(store -> store.name(Scenario.STORE)));
        SnapshotFile snapshot = snapshot(world);
        elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));
        var _ = in(
                world.etcd(),
                keys -> keys.put(List.of(new KeyValue(Octets.utf8("/t234bcdfghjkmnpq/x"), Octets.utf8("x"), 0))));
        elsewhere(
                world,
                hcp -> assertThat(failure(() -> hcp.restore(NAME, snapshot)))
                        .hasMessageContaining("it may be running elsewhere")
                        .hasMessageContaining("restore the snapshot under another name"));
        assertThat(objects(world.etcd())).contains("/t234bcdfghjkmnpq/x=x");
    }

    /** The tenant never had an etcd CA. */
    @Test
    void restore_tenantThatSharedADatastore_intoADedicatedEtcd() {
        FakeWorld world = Scenario.sharingWorld();
        Samples.create(world, ACME.withDataStore(store -> store.name(Scenario.STORE)));
        SnapshotFile snapshot = snapshot(world).into(ownEtcd -> {});
        elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));
        elsewhere(world, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));
        assertThat(record(world, NAME).spec().dataStore().name()).isEmpty();
        WorldSnapshot.assertTidy(world);
        elsewhere(world, hcp -> assertThat(hcp.plan(NAME).isEmpty()).isTrue());
    }

    @Test
    void restore_tenantOfTheSameNameOnly_isRefused() {
        FakeWorld world = filled();
        SnapshotFile snapshot = snapshot(world);
        elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));
        Samples.create(world, ACME);
        elsewhere(
                world,
                hcp -> assertThat(failure(() -> hcp.restore(NAME, snapshot)))
                        .hasMessageContaining("\"acme\" has a different id")
                        .hasMessageContaining("restore it under another name"));
    }

    @Test
    void restore_damagedEnd_changesNothing() throws IOException {
        FakeWorld world = filled();
        SnapshotFile snapshot = snapshot(world);
        Path file = directory.resolve("acme.age");
        byte[] content = Files.readAllBytes(file);
        content[content.length - 1] ^= 1;
        Files.write(file, content);
        damage(world);
        List<String> before = objects(world, NAME);
        TenantState state = world.state(NAME);
        elsewhere(world, hcp -> {
            HcpException failure = failure(() -> hcp.restore(NAME, snapshot).awaitReady(SOON));
            assertThat(failure.kind()).isEqualTo(ErrorKind.SNAPSHOT_UNREADABLE);
        });
        assertThat(objects(world, NAME)).isEqualTo(before);
        assertThat(world.state(NAME).processes()).isEqualTo(state.processes());
        assertThat(world.state(NAME).record()).isEqualTo(state.record());
    }

    @Test
    @Tag("remedy")
    void restore_killedAtEachWrite_nothingServesUntilItWasFinished() {
        FakeWorld first = filled();
        SnapshotFile snapshot = snapshot(first);
        List<String> expected = objects(first, NAME);
        damage(first);
        long writes = writes(first, snapshot);
        int blocked = 0;
        for (long write = 1; write <= writes; write++) {
            FakeWorld world = filled();
            // The same tenant: it has the id and the keys of the snapshot's.
            elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));
            elsewhere(world, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));
            damage(world);
            try (Jvm killed = Jvm.on(world.machine().crashAfterWrites(write))) {
                var _ = catchThrowable(
                        () -> killed.hcp().restore(NAME, snapshot).awaitReady(SOON));
                assertThat(killed.machine().isCrashed()).isTrue();
            }
            if (record(world, NAME).restoring().isPresent()) {
                blocked++;
                elsewhere(world, RestoreTest::assertRefusesToServe);
            }
            elsewhere(world, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));
            assertThat(objects(world, NAME)).as("killed at write " + write).isEqualTo(expected);
            WorldSnapshot.assertTidy(world);
        }
        assertThat(blocked).isGreaterThan(5);
    }

    private static long writes(FakeWorld world, SnapshotFile snapshot) {
        try (Jvm jvm = Jvm.on(world)) {
            jvm.hcp().restore(NAME, snapshot).awaitReady(SOON);
            return jvm.machine().writes();
        }
    }

    private static void assertRefusesToServe(HostedControlPlanes hcp) {
        assertThat(failure(() -> hcp.apply(ACME)))
                .hasMessageContaining("is being restored from snapshot")
                .hasMessageContaining("finish the restore by calling restore again, with the same snapshot");
        assertThat(failure(() -> hcp.reconcile(NAME)).kind()).isEqualTo(ErrorKind.BLOCKED);
    }
}
