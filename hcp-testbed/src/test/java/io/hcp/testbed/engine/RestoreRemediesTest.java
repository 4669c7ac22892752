package io.hcp.testbed.engine;

import static io.hcp.testbed.engine.Samples.ACME;
import static io.hcp.testbed.engine.Samples.NAME;
import static io.hcp.testbed.engine.Samples.SOON;
import static io.hcp.testbed.engine.Samples.elsewhere;
import static io.hcp.testbed.engine.Samples.failure;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.EncryptionProvider;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.testbed.fake.FakeWorld;
import io.hcp.testbed.fake.StartFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the remedies of errors about snapshots. */
@Tag("remedy")
class RestoreRemediesTest {
    private static final String COPY = "copy";

    @TempDir
    Path directory;

    private final FakeWorld world = new FakeWorld();

    private static String blocked(FakeWorld world, Consumer<HostedControlPlanes> call) {
        HcpException[] refusal = new HcpException[1];
        elsewhere(world, hcp -> refusal[0] = failure(() -> call.accept(hcp)));
        assertThat(refusal[0].kind()).as("%s", refusal[0]).isEqualTo(ErrorKind.BLOCKED);
        return refusal[0].remedy();
    }

    private String blocked(Consumer<HostedControlPlanes> call) {
        return blocked(world, call);
    }

    private void assertRestoredUnderAnotherName(SnapshotFile snapshot) {
        assertThat(blocked(hcp -> hcp.restore(NAME, snapshot))).isEqualTo("restore it under another name");
        elsewhere(world, hcp -> hcp.restore(COPY, snapshot).awaitReady(SOON));
        Snapshots.assertServes(world, COPY);
    }

    @Test
    void restore_tenantHasOtherKeys_worksUnderAnotherName() {
        SnapshotFile snapshot = Snapshots.createAndTake(world, directory);
        world.state(NAME)
                .encryptionKeys()
                .keySet()
                .forEach(key -> world.outside().removeEncryptionKey(NAME, key));

        assertRestoredUnderAnotherName(snapshot);
    }

    @Test
    void restore_anotherTenantHasTheName_worksUnderAnotherName() {
        SnapshotFile snapshot = Snapshots.createAndTake(world, directory);
        elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));
        Samples.create(world, ACME);

        assertRestoredUnderAnotherName(snapshot);
    }

    private static void snapshot(HostedControlPlanes hcp) {
        try {
            var _ = hcp.get(NAME).orElseThrow().snapshot(new ByteArrayOutputStream(), Snapshots.KEY.recipient());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void failNextStart() {
        world.outside()
                .failNextStart(
                        NAME,
                        Component.KUBE_APISERVER,
                        new StartFailure(ErrorKind.COMPONENT_FAILED, List.of("killed")));
    }

    @Test
    void snapshot_creationWasInterrupted_worksOnceItIsReconciled() {
        failNextStart();
        elsewhere(
                world,
                hcp -> assertThat(failure(() -> hcp.apply(ACME).awaitReady(SOON)))
                        .hasMessageContaining("killed"));

        assertThat(blocked(RestoreRemediesTest::snapshot))
                .isEqualTo("call reconcile(\"acme\"), wait for it to finish, then take the snapshot");
        elsewhere(world, hcp -> hcp.reconcile(NAME).await(SOON));

        elsewhere(world, RestoreRemediesTest::snapshot);
    }

    @Test
    void snapshot_restoreWasInterrupted_worksOnceItIsFinished() {
        SnapshotFile snapshot = Snapshots.createAndTake(world, directory);
        world.outside().editRecord(NAME, record -> Optional.of(record.asRestoring("an-interrupted-one")));

        for (Consumer<HostedControlPlanes> call :
                List.<Consumer<HostedControlPlanes>>of(RestoreRemediesTest::snapshot, hcp -> hcp.reconcile(NAME))) {
            assertThat(blocked(call))
                    .isEqualTo("finish the restore by calling restore again, with the same snapshot or another one");
        }
        elsewhere(world, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));

        elsewhere(world, RestoreRemediesTest::snapshot);
        Snapshots.assertServes(world, NAME);
    }

    @Test
    void snapshot_deletionWasInterrupted_worksOnceTheRetainedDataIsBack() {
        Samples.create(world, ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN)));
        Snapshots.putPod(world);
        TenantControlPlane kept =
                world.state(NAME).record().orElseThrow().record().spec();
        world.outside().editRecord(NAME, record -> Optional.of(record.asDeleting()));

        assertThat(blocked(RestoreRemediesTest::snapshot))
                .isEqualTo("call delete(\"acme\") again to finish the deletion, then apply the tenant with tenantId "
                        + kept.tenantId().orElseThrow() + " to recover its data");
        elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));
        elsewhere(world, hcp -> hcp.apply(kept).awaitReady(SOON));

        elsewhere(world, RestoreRemediesTest::snapshot);
        Snapshots.assertServes(world, NAME);
    }

    @Test
    void delete_noPlaceForTheLastSnapshot_keepsTheDataAsRetained() {
        TenantControlPlane last = ACME.withLifecycle(
                l -> l.deletionPolicy(DeletionPolicy.SNAPSHOT).snapshotRecipient(Snapshots.KEY.recipient()));
        Samples.create(world, last);
        Snapshots.putPod(world);

        assertThat(blocked(hcp -> hcp.delete(NAME))).endsWith("or set spec.lifecycle.deletionPolicy to Retain");
        TenantControlPlane kept = ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN));
        Samples.create(world, kept);
        String id = world.state(NAME)
                .record()
                .orElseThrow()
                .record()
                .spec()
                .tenantId()
                .orElseThrow();
        elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));

        Samples.create(world, kept.withTenantId(id));
        Snapshots.assertServes(world, NAME);
    }

    /** AES-GCM also authenticates the object's etcd key. */
    @Test
    void restore_objectsCanBeReadInOnePlaceOnly_worksThere() {
        FakeWorld sharing = Scenario.sharingWorld();
        Samples.create(
                sharing,
                ACME.withDataStore(d -> d.name(Scenario.STORE))
                        .withKubernetes(k -> k.encryptionAtRest(e -> e.provider(EncryptionProvider.AESGCM))));
        SnapshotFile snapshot = Snapshots.take(sharing, directory);
        elsewhere(sharing, hcp -> hcp.delete(NAME).await(SOON));

        for (Consumer<HostedControlPlanes> call : List.<Consumer<HostedControlPlanes>>of(
                hcp -> hcp.restore(COPY, snapshot), hcp -> hcp.restore(NAME, snapshot.into(own -> {})))) {
            assertThat(blocked(sharing, call))
                    .isEqualTo("restore it as tenant \"acme\", and into the datastore that it was taken from");
        }
        elsewhere(sharing, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));

        elsewhere(sharing, hcp -> assertThat(hcp.plan(NAME).isEmpty()).isTrue());
    }
}
