package io.hcp.testbed.engine;

import static io.hcp.testbed.engine.Samples.SOON;
import static io.hcp.testbed.engine.Samples.failure;
import static io.hcp.testbed.engine.Samples.steps;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.api.DataStoreShare;
import io.hcp.api.DataStoreSnapshot;
import io.hcp.api.DataStoreStatus;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.etcd.Alarm;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.Component;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.DataStoreFile;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.testbed.fake.FakeWorld;
import io.hcp.testbed.fake.InMemoryControlPlanes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life cycle of tenants that share an etcd, and the data they leave in it. */
class SharedDataStoreTest {
    private static final String ACME_ID = "t234bcdfghjkmnpq";
    private static final String GLOBE_ID = "t345cdfghjkmnpqr";
    private static final TenantControlPlane ACME = sharing("acme", ACME_ID);
    private static final TenantControlPlane GLOBE = sharing("globe", GLOBE_ID);

    private final FakeWorld world = Scenario.sharingWorld();
    private final HostedControlPlanes hcp = InMemoryControlPlanes.open(world);

    private static TenantControlPlane sharing(String name, String tenantId) {
        return Samples.named(name).withTenantId(tenantId).withDataStore(d -> d.name(Scenario.STORE));
    }

    @AfterEach
    void close() {
        hcp.close();
    }

    private void create(TenantControlPlane tenant) {
        hcp.apply(tenant).awaitReady(SOON);
    }

    private void delete(String tenant) {
        hcp.delete(tenant).await(SOON);
    }

    private boolean hasKeys(String tenantId) {
        return !world.etcd().entries(KeyRange.below("/" + tenantId + "/")).isEmpty();
    }

    private static Problem problem(ThrowingCallable call) {
        HcpException thrown = failure(call);
        assertThat(thrown).isInstanceOf(InvalidSpecException.class);
        return ((InvalidSpecException) thrown).problems().get(0);
    }

    @Test
    void apply_sharingTenant_runsWithoutADedicatedEtcdAndIsAdmitted() {
        assertThat(steps(hcp.plan(ACME))).contains("admit to datastore").doesNotContain("start etcd");

        create(ACME);

        assertThat(world.state("acme").processes()).hasSize(3);
        assertThat(world.state("acme").leaves())
                .containsKey("apiserver-etcd-client")
                .doesNotContainKeys("etcd/server", "etcd/peer");
        assertThat(world.etcd().users()).containsKey(ACME_ID);
        assertThat(hasKeys(ACME_ID)).isTrue();
        assertThat(hcp.plan(ACME).isEmpty()).isTrue();
        assertThat(hcp.get("acme").orElseThrow().status().ready()).isTrue();
        assertThat(hcp.get("acme").orElseThrow().status().components()).doesNotContainKey(Component.ETCD);
        assertThat(hcp.get("acme").orElseThrow().status().supervised()).isTrue();
    }

    @Test
    void delete_oneOfTwo_leavesNothingOfItAndAllOfTheOther() {
        create(ACME);
        create(GLOBE);

        delete("acme");

        assertThat(hasKeys(ACME_ID)).isFalse();
        assertThat(world.etcd().users()).containsOnlyKeys("root", GLOBE_ID);
        assertThat(world.etcd().roles()).containsOnlyKeys(GLOBE_ID);
        assertThat(hasKeys(GLOBE_ID)).isTrue();
        assertThat(hcp.plan(GLOBE).isEmpty()).isTrue();
    }

    /**
     * An earlier version created the tenant's data without an owner key, and was killed before the bootstrap RBAC
     * existed.
     */
    @Test
    @Tag("data-safety")
    void reconcile_creationByAnEarlierVersionWasInterrupted_finishesIt() {
        create(ACME);
        world.outside()
                .editRecord(
                        "acme",
                        made -> Optional.of(TenantRecord.of(made.spec(), made.ports())
                                .asServed()
                                .withEncryption(made.encryption())));
        asRoot(etcd -> {
            var _ = etcd.keys().delete(KeyRange.only(Octets.utf8("hcp.io/owner/" + ACME_ID)));
        });

        hcp.reconcile("acme").await(SOON);

        assertThat(hcp.get("acme").orElseThrow().status().ready()).isTrue();
        delete("acme");
        assertThat(hasKeys(ACME_ID)).isFalse();
    }

    @Test
    void delete_retaining_keepsTheDataAndRevokesAccess_untilItComesBack() {
        TenantControlPlane kept = ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN));
        create(kept);

        delete("acme");

        assertThat(hasKeys(ACME_ID)).isTrue();
        assertThat(world.etcd().users()).containsOnlyKeys("root");

        create(kept);

        assertThat(world.etcd().users()).containsKey(ACME_ID);
        assertThat(hcp.plan(kept).isEmpty()).isTrue();
    }

    @Test
    void defragment_storeIsFull_serves() {
        SharedDataStore store = hcp.dataStore(Scenario.STORE).orElseThrow();
        asRoot(etcd -> {
            long id = etcd.cluster().members().get(0).id();
            world.etcd().raise(new Alarm(id, Alarm.Kind.NO_SPACE));
        });
        assertThat(store.status().ready().status()).isEqualTo(Status.FALSE);
        assertThat(store.status().ready().message())
                .contains("etcd has exceeded its quota and rejects writes")
                .contains("call defragment() on the datastore");

        assertThat(store.defragment()).isNotNegative();

        assertThat(store.status().ready().status()).isEqualTo(Status.TRUE);
    }

    @Test
    void plan_permissionsRevoked_isDriftAndRepaired() {
        create(ACME);
        asRoot(etcd -> etcd.auth().deleteUser(ACME_ID));

        assertThat(steps(hcp.plan("acme"))).containsExactly("admit to datastore", "await readiness");

        hcp.reconcile("acme").await(SOON);
        assertThat(hcp.plan("acme").isEmpty()).isTrue();
    }

    @Test
    void plan_dataGone_isBlocked() {
        create(ACME);
        asRoot(etcd -> etcd.keys().delete(KeyRange.below("/" + ACME_ID + "/")));

        HcpException thrown = failure(() -> hcp.apply(ACME));

        assertThat(thrown.kind()).isEqualTo(ErrorKind.BLOCKED);
        assertThat(thrown).hasMessageContaining("datastore \"shared\" no longer has the data of tenant \"acme\"");
    }

    private void asRoot(Consumer<EtcdClient> work) {
        try (EtcdClient etcd = world.machine().dataStores().connect(Scenario.SHARED)) {
            work.accept(etcd);
        }
    }

    @Test
    void apply_unknownStore_isAProblem() {
        assertThat(problem(() -> hcp.plan(ACME.withDataStore(d -> d.name("nowhere")))))
                .isEqualTo(new Problem(
                        "DataStoreUnknown",
                        "spec.dataStore.name",
                        "nowhere",
                        "apply a DataStore of this name first, or use one of [shared]"));
    }

    @Test
    void apply_anotherStoreForATenantThatExists_isAProblem() {
        create(ACME);

        Problem away = problem(() -> hcp.plan(Samples.named("acme").withTenantId(ACME_ID)));

        assertThat(away.code()).isEqualTo("Immutable");
        assertThat(away.path()).isEqualTo("spec.dataStore.name");
        assertThat(away.remedy()).startsWith("use shared, or create a new tenant: this field is immutable");
    }

    @Test
    void apply_idOfAnotherTenantOrAnAdministrator_isRefusedAndNothingIsWritten() {
        create(ACME);
        asRoot(etcd -> {
            etcd.auth().addUser("operator1");
            etcd.auth().grantRole("operator1", "root");
            etcd.auth().addUser("monitoring");
            etcd.auth().addRole("readers");
            etcd.auth().grantRole("monitoring", "readers");
        });

        HcpException taken = failure(() -> create(sharing("globe", ACME_ID)));
        Problem administrator = problem(() -> create(sharing("globe", "operator1")));

        assertThat(taken).hasMessageContaining("has data under the tenant id of \"globe\"");
        assertThat(administrator.code()).isEqualTo("TenantIdTaken");
        assertThat(problem(() -> create(sharing("globe", "monitoring"))).code()).isEqualTo("TenantIdTaken");
        assertThat(world.etcd().users().get("monitoring")).containsExactly("readers");
        assertThat(world.state("globe").directory()).isFalse();
        assertThat(world.etcd().users().get("operator1")).containsExactly("root");
    }

    @Test
    void delete_storeInUse_isBlocked_thenForgotten() {
        create(ACME);

        HcpException used = failure(() -> hcp.deleteDataStore(Scenario.STORE));
        delete("acme");
        hcp.deleteDataStore(Scenario.STORE);

        assertThat(used.kind()).isEqualTo(ErrorKind.BLOCKED);
        assertThat(used).hasMessageContaining("datastore \"shared\" is used by [acme]");
        assertThat(hcp.dataStores()).isEmpty();
        assertThat(failure(() -> hcp.deleteDataStore(Scenario.STORE)).kind()).isEqualTo(ErrorKind.NOT_FOUND);
    }

    @Test
    void apply_storeThatIsNotSafe_isRefusedAndNotStored() {
        world.etcd().version("3.6.9");

        HcpException thrown = failure(() -> hcp.apply(Scenario.SHARED.withName("other")));

        assertThat(thrown.kind()).isEqualTo(ErrorKind.BLOCKED);
        assertThat(thrown.remedy()).contains("3.6.14");
        assertThat(hcp.dataStore("other")).isEmpty();
    }

    @Test
    void apply_storeWithBadFields_reportsAll() {
        DataStore wrong = DataStore.builder()
                .name("Shared")
                .etcd(e -> e.addEndpoint("http://10.0.0.1:2379")
                        .administrator("a/b")
                        .signer("signer"))
                .build();

        InvalidSpecException thrown = (InvalidSpecException) failure(() -> hcp.apply(wrong));

        assertThat(thrown.problems())
                .extracting(Problem::code)
                .containsExactly("DataStoreNameInvalid", "EndpointInvalid", "SecretNameInvalid");
    }

    @Test
    void status_usedAndUsable_reportsTenantsAndProblems() {
        create(ACME);
        create(GLOBE);

        DataStoreStatus well = hcp.dataStore(Scenario.STORE).orElseThrow().status();
        world.etcd().run(world.etcd().endpoints().get(0), false);
        Condition away = hcp.dataStore(Scenario.STORE).orElseThrow().status().ready();

        assertThat(well.ready().status()).isEqualTo(Status.TRUE);
        assertThat(well.usedBy()).containsExactly("acme", "globe");
        assertThat(away.status()).isEqualTo(Status.FALSE);
        assertThat(away.message()).contains("connection refused").contains("Remedy");
    }

    @Test
    void usage_severalTenants_reportsEachIncludingRetainedOnes() {
        create(ACME);
        create(GLOBE.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN)));
        delete("globe");

        List<DataStoreShare> shares =
                hcp.dataStore(Scenario.STORE).orElseThrow().usage();

        assertThat(shares).extracting(DataStoreShare::tenantId).containsExactly(ACME_ID, GLOBE_ID);
        assertThat(shares).extracting(DataStoreShare::tenant).containsExactly(Optional.of("acme"), Optional.empty());
        assertThat(shares).allMatch(share -> share.keys() == 1 && share.bytes() > ACME_ID.length());
    }

    @Test
    void snapshot_wholeStore_isReadByItsKeyAloneAndOnlyIfItIsWhole(@TempDir Path directory) throws IOException {
        create(ACME);
        SnapshotKey key = SnapshotKey.generate();
        Path file = directory.resolve("shared.age");

        DataStoreSnapshot taken =
                hcp.dataStore(Scenario.STORE).orElseThrow().snapshot(Files.newOutputStream(file), key.recipient());
        byte[] content = Files.readAllBytes(file);
        Path cut = Files.write(directory.resolve("cut.age"), Arrays.copyOf(content, content.length - 1));

        assertThat(taken.revision()).isPositive();
        assertThat(DataStoreFile.of(file, key.identity()).verify()).isEqualTo(taken);
        assertThat(failure(() -> DataStoreFile.of(cut, key.identity()).verify()).kind())
                .isEqualTo(ErrorKind.SNAPSHOT_UNREADABLE);
        assertThat(failure(() -> DataStoreFile.of(file, SnapshotKey.generate().identity())
                                .verify())
                        .getMessage())
                .contains("is not encrypted for this key");
    }

    @Test
    void restore_etcdutlIsMissing_leavesNoDecryptedData(@TempDir Path directory) throws IOException {
        create(ACME);
        SnapshotKey key = SnapshotKey.generate();
        Path file = directory.resolve("shared.age");
        var _ = hcp.dataStore(Scenario.STORE).orElseThrow().snapshot(Files.newOutputStream(file), key.recipient());
        DataStoreFile snapshot = DataStoreFile.of(file, key.identity());
        Map<String, URI> members = Map.of("etcd-0", URI.create("https://etcd-0:2380"));

        HcpException failure =
                failure(() -> snapshot.restore(members, directory.resolve("data"), directory.resolve("missing")));

        assertThat(failure).hasMessageContaining("missing");
        assertThat(directory.resolve("data")).doesNotExist();
        assertThat(directory.resolve("data.partial/db")).doesNotExist();
    }

    @Test
    void restore_directoryIsThere_touchesNothing(@TempDir Path directory) {
        DataStoreFile any = DataStoreFile.of(directory.resolve("none.age"), "AGE-SECRET-KEY-1");

        assertThat(failure(() -> any.restore(Map.of(), directory, Path.of("/etcdutl")))
                        .getMessage())
                .contains(directory + " already exists and may contain etcd data");
    }
}
