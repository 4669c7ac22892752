package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.RemediedPods;
import io.hcp.testbed.cluster.SharingWorld;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Remedies for errors about shared datastores and the tenant data in them. */
@Tag("remedy")
class PodsStoreRemediesTest extends RemediedPods {
    private static final TenantControlPlane SHARING = SharingWorld.tenant("acme", ID);
    private static final KeyRange PART = KeyRange.below("/" + ID + "/registry/");
    private static final String STORE = "DataStore shared";

    @BeforeEach
    void share() {
        world = SharingWorld.open();
    }

    private void createSharing() {
        apply(SHARING);
        put(List.of(new KeyValue(Octets.utf8("/" + ID + "/registry/pods/default/web"), Octets.utf8("running"), 0)));
    }

    private void put(List<KeyValue> entries) {
        SharingWorld.asRoot(world, etcd -> {
            var _ = etcd.keys().put(entries);
        });
    }

    private void assertServes(String tenant) {
        with(hcp -> {
            hcp.get(tenant).orElseThrow().awaitReady(LIMIT);
            assertThat(hcp.plan(tenant).steps()).isEmpty();
        });
    }

    private boolean hasData() {
        return !world.etcd().entries(PART).isEmpty();
    }

    /** Simulates a namespace that was recreated without its tenants. */
    private List<ClusterObject> loseTenant() {
        List<ClusterObject> lost = world.objects().values().stream()
                .filter(object ->
                        object.kind().equals(Kind.TENANT) || object.name().startsWith("acme-"))
                .toList();
        edit(STORE, store -> store.with(null, "metadata", "finalizers"));
        edit(OWN, resource -> resource.with(null, "metadata", "finalizers"));
        world.destroy(OWN);
        lost.forEach(object -> world.destroy(object.id()));
        return lost;
    }

    @Test
    void dataOfATenantThatIsNotKnown_isLeftAloneByANewOne() {
        createSharing();
        loseTenant();

        assertThat(refused(ErrorKind.BLOCKED, () -> apply(SHARING)))
                .contains("omit tenantId to create an empty tenant");
        apply(TenantControlPlane.builder()
                .name("acme")
                .kubernetesVersion("1.35.4")
                .dataStore(d -> d.name("shared"))
                .build());

        assertServes("acme");
        assertThat(hasData()).isTrue();
    }

    @Test
    void dataOfATenantThatIsNotKnown_isServedOnceItsObjectsAreBack() {
        createSharing();
        List<ClusterObject> lost = loseTenant();

        assertThat(refused(ErrorKind.BLOCKED, () -> apply(SHARING)))
                .contains("restore the tenant's record and keys from a backup");
        lost.stream()
                .filter(object -> List.of(Kind.TENANT, Kind.SECRET).contains(object.kind()))
                .forEach(this::bringBack);

        reconcile();
        assertServes("acme");
        assertThat(hasData()).isTrue();
    }

    @Test
    void restore_whereATenantThatIsNotKnownHasData_isDoneUnderAnotherName() {
        createSharing();
        SnapshotFile snapshot = snapshot();
        world.etcd().laterBy(100);
        loseTenant();

        assertThat(refused(ErrorKind.BLOCKED, () -> restore("acme", snapshot)))
                .startsWith("restore the snapshot under another name");
        restore("copy", snapshot);

        assertServes("copy");
        assertThat(hasData()).isTrue();
    }

    @Test
    void dataGone_comesBackFromABackupOfTheDatastore() {
        createSharing();
        List<KeyValue> backup = world.etcd().entries(KeyRange.below("/" + ID + "/"));
        SharingWorld.asRoot(world, etcd -> {
            var _ = etcd.keys().delete(KeyRange.below("/" + ID + "/"));
        });

        assertThat(refused(ErrorKind.BLOCKED, this::reconcile)).startsWith("restore the datastore from a backup");
        put(backup);

        reconcile();
        assertServes("acme");
        assertThat(hasData()).isTrue();
    }

    @Test
    void dataGone_comesBackFromASnapshotOfTheTenant() {
        createSharing();
        SnapshotFile snapshot = snapshot();
        SharingWorld.asRoot(world, etcd -> {
            var _ = etcd.keys().delete(KeyRange.below("/" + ID + "/"));
        });

        assertThat(refused(ErrorKind.BLOCKED, this::reconcile)).contains("or the tenant from a snapshot");
        restore("acme", snapshot);

        assertServes("acme");
        assertThat(hasData()).isTrue();
    }

    @Test
    void datastoreBeingDeleted_newTenantsUseOneOfAnotherName() {
        createSharing();
        world.destroy(STORE);

        assertThat(refused(ErrorKind.BLOCKED, () -> apply(SharingWorld.tenant("globe", "t999bcdfghjkmnpq"))))
                .startsWith("create a DataStore with another name");
        DataStore again = DataStore.builder()
                .from(SharingWorld.store(world))
                .name("shared-2")
                .build();
        with(hcp -> hcp.apply(again));
        apply(SharingWorld.tenant("globe", "t999bcdfghjkmnpq").withDataStore(d -> d.name("shared-2")));

        assertServes("globe");
        assertServes("acme");
    }

    @Test
    void datastoreOfATenantThatCannotBeRead_isDeletedOnceThatIsCorrected() {
        createSharing();
        edit(OWN, resource -> resource.with("what?", "spec", "unknown"));

        assertThat(refused(ErrorKind.BLOCKED, () -> with(hcp -> hcp.deleteDataStore("shared"))))
                .startsWith("correct their specs");
        edit(OWN, resource -> resource.with(null, "spec", "unknown"));
        delete();

        with(hcp -> hcp.deleteDataStore("shared"));
        assertThat(world.objects()).doesNotContainKey(STORE);
    }

    @Test
    void datastoreWithAForeignCluster_getsAnotherName() {
        world.applyAsOther(ClusterObject.named(Kind.DATABASE_CLUSTER, "tenants", "databases")
                .with(2, "spec", "instances"));
        DataStore store = DataStore.builder()
                .name("databases")
                .cloudNativePg(c -> c.storageSize("1Gi"))
                .build();

        assertThat(refused(ErrorKind.BLOCKED, () -> with(hcp -> hcp.apply(store))))
                .startsWith("give the datastore another name");
        DataStore other = DataStore.builder()
                .name("databases-2")
                .cloudNativePg(c -> c.storageSize("1Gi"))
                .build();

        var _ = refused(ErrorKind.TIMEOUT, () -> with(hcp -> hcp.apply(other))); // no operator runs here
        assertThat(world.objects()).containsKey("Cluster databases-2");
        assertThat(object("Cluster databases").object("spec")).hasToString("{instances=2}");
    }

    private void snapshotAt(Instant moment) {
        with(hcp -> {
            try {
                var _ = hcp.get("acme")
                        .orElseThrow()
                        .snapshot(moment, OutputStream.nullOutputStream(), KEY.recipient());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** No other point in time would help. */
    @Test
    void snapshotOfAMoment_fromADatastoreWithoutABackup_isUnsupportedForAnyMoment() {
        createSharing();
        Instant now = world.time().instant();

        for (Instant moment : List.of(now.minusSeconds(60), now.plusSeconds(3600))) {
            assertThat(refused(ErrorKind.UNSUPPORTED, () -> snapshotAt(moment))).startsWith("take snapshots, or ");
        }
    }

    /** No PostgreSQL cluster is simulated, so the call for a past time fails when it reads the credentials. */
    @Test
    void snapshotOfAMoment_inTheFuture_isBegunForOneInThePast() {
        createSharing();
        Map<String, Object> backup =
                Map.of("destinationPath", "s3://backups/tenants", "credentials", Map.of("secretName", "backups"));
        edit(
                STORE,
                store -> store.with(
                        Map.of("cloudNativePg", Map.of("storage", Map.of("size", "1Gi"), "backup", backup)), "spec"));
        Instant now = world.time().instant();

        assertThat(refused(ErrorKind.BLOCKED, () -> snapshotAt(now.plusSeconds(3600))))
                .isEqualTo("specify a time in the past");
        assertThat(refused(ErrorKind.IO, () -> snapshotAt(now.minusSeconds(60))))
                .startsWith("create it");
    }
}
