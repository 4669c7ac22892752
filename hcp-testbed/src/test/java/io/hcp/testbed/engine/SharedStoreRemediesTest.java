package io.hcp.testbed.engine;

import static io.hcp.testbed.engine.Samples.NAME;
import static io.hcp.testbed.engine.Samples.SOON;
import static io.hcp.testbed.engine.Samples.elsewhere;
import static io.hcp.testbed.engine.Samples.failure;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.testbed.fake.FakeWorld;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the remedies of errors about tenants that share an etcd. */
@Tag("remedy")
class SharedStoreRemediesTest {
    private static final String ID = "t234bcdfghjkmnpq";
    private static final TenantControlPlane ACME = Samples.ACME
            .withTenantId(ID)
            .withDataStore(d -> d.name(Scenario.STORE))
            .withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN));
    private static final KeyValue POD =
            new KeyValue(Octets.utf8("/" + ID + "/pods/default/web"), Octets.utf8("running"), 0);

    @TempDir
    Path directory;

    private final FakeWorld world = Scenario.sharingWorld();

    @BeforeEach
    void create() {
        Samples.create(world, ACME);
        put(POD);
    }

    private void asRoot(Consumer<EtcdClient> work) {
        try (EtcdClient etcd = world.machine().dataStores().connect(Scenario.SHARED)) {
            work.accept(etcd);
        }
    }

    private void put(KeyValue entry) {
        asRoot(etcd -> {
            var _ = etcd.keys().put(List.of(entry));
        });
    }

    /** Writes as another tenant, which raises the revision above that of the snapshot. */
    private void putOthers() {
        put(new KeyValue(Octets.utf8("/another"), Octets.utf8("tenant"), 0));
    }

    private String blocked(Consumer<HostedControlPlanes> call) {
        HcpException[] refusal = new HcpException[1];
        elsewhere(world, hcp -> refusal[0] = failure(() -> call.accept(hcp)));
        assertThat(refusal[0].kind()).as("%s", refusal[0]).isEqualTo(ErrorKind.BLOCKED);
        return refusal[0].remedy();
    }

    private void assertServes() {
        elsewhere(world, hcp -> {
            hcp.reconcile(NAME).await(SOON);
            assertThat(hcp.plan(NAME).isEmpty()).isTrue();
        });
        assertThat(world.etcd().entries(KeyRange.only(POD.key()))).hasSize(1);
    }

    @Test
    void apply_recordAndCasLost_dataLivesOnUnderAnotherName() {
        SnapshotFile snapshot = Snapshots.take(world, directory);
        putOthers();
        world.outside().editRecord(NAME, record -> Optional.empty());
        world.outside().removeAuthorities(NAME);

        assertThat(blocked(hcp -> hcp.apply(ACME)))
                .contains("or restore a snapshot of it under another name")
                .contains("or restore a snapshot under another name (snapshots include the certificates)")
                .doesNotContain("the tenant from a snapshot");
        elsewhere(world, hcp -> hcp.restore("copy", snapshot).awaitReady(SOON));

        assertThat(world.etcd().entries(KeyRange.all()))
                .filteredOn(entry -> entry.key().text().endsWith("/pods/default/web"))
                .hasSize(2);
    }

    @Test
    void restore_retainedDataIsThere_worksOnceTheTenantIsBack() {
        SnapshotFile snapshot = Snapshots.take(world, directory);
        elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));
        putOthers();

        assertThat(blocked(hcp -> hcp.restore(NAME, snapshot)))
                .contains(
                        "if the data was retained when the tenant was deleted, apply the tenant with its tenantId first");
        Samples.create(world, ACME);
        assertServes();

        elsewhere(world, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));
        assertServes();
    }

    @Test
    void apply_dataLost_worksOnceTheTenantIsRestored() {
        SnapshotFile snapshot = Snapshots.take(world, directory);
        asRoot(etcd -> {
            var _ = etcd.keys().delete(KeyRange.below("/" + ID + "/"));
        });

        assertThat(blocked(hcp -> hcp.apply(ACME)))
                .startsWith("restore the datastore from a backup, or the tenant from a snapshot");
        elsewhere(world, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));

        assertServes();
    }

    @Test
    void deleteDataStore_tenantsUseIt_worksOnceTheyAreSavedAndDeleted() {
        assertThat(blocked(hcp -> hcp.deleteDataStore(Scenario.STORE)))
                .isEqualTo(
                        "take snapshots of these tenants if their data is needed, delete the tenants, then retry. On the Kubernetes backend, hcp drain moves them to another datastore instead");
        SnapshotFile snapshot = Snapshots.take(world, directory);
        Samples.create(world, ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.DELETE)));
        elsewhere(world, hcp -> {
            hcp.delete(NAME).await(SOON);
            hcp.deleteDataStore(Scenario.STORE);
        });

        elsewhere(world, hcp -> hcp.restore(NAME, snapshot.into(own -> {})).awaitReady(SOON));
        assertThat(world.etcdOf(NAME).entries(KeyRange.all()))
                .extracting(KeyValue::key)
                .contains(Octets.utf8("/registry/pods/default/web"));
    }

    @Test
    void apply_userOfTheTenantGotAnotherRole_worksOnceThatIsTaken() {
        asRoot(etcd -> {
            etcd.auth().revokeRole(ID, ID);
            etcd.auth().grantRole(ID, "root");
        });

        elsewhere(
                world,
                hcp -> assertThat(failure(() -> hcp.apply(ACME)))
                        .hasMessageContaining("revoke its other roles with etcdctl user revoke-role"));
        asRoot(etcd -> etcd.auth().revokeRole(ID, "root"));

        assertServes();
    }
}
