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
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.testbed.fake.FakeWorld;
import io.hcp.testbed.fake.StartFailure;
import io.hcp.testbed.fake.TenantState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the remedies that errors of the local backend name when something of a tenant is lost. */
@Tag("data-safety")
@Tag("remedy")
class RemediesTest {
    private static final String COPY = "copy";

    @TempDir
    Path directory;

    private final FakeWorld world = new FakeWorld();

    private SnapshotFile createWithSnapshot() {
        return Snapshots.createAndTake(world, directory);
    }

    private HcpException refusal(TenantControlPlane desired) {
        HcpException[] refusal = new HcpException[1];
        elsewhere(world, hcp -> refusal[0] = failure(() -> hcp.apply(desired)));
        return refusal[0];
    }

    private void assertServes(String tenant) {
        Snapshots.assertServes(world, tenant);
    }

    @Test
    void recordGone_sameSpecWithTheTenantIdThatIsNamed_keepsDataAndCas() {
        var _ = createWithSnapshot();
        TenantState before = world.state(NAME);
        String id = before.record().orElseThrow().record().spec().tenantId().orElseThrow();
        world.outside().editRecord(NAME, record -> Optional.empty());

        HcpException refusal = refusal(ACME);
        assertThat(refusal.kind()).isEqualTo(ErrorKind.BLOCKED);
        assertThat(refusal.remedy()).contains("apply its last spec with tenantId " + id);

        elsewhere(world, hcp -> hcp.apply(ACME.withTenantId(id)).awaitReady(SOON));
        assertServes(NAME);
        assertThat(world.state(NAME).authorities()).isEqualTo(before.authorities());
        assertThat(world.state(NAME).encryptionKeys()).isEqualTo(before.encryptionKeys());
    }

    @Test
    void recordGone_applyInterruptedThenDeleted_stillLeavesALastSnapshot() {
        TenantControlPlane kept = ACME.withLifecycle(lifecycle ->
                lifecycle.deletionPolicy(DeletionPolicy.SNAPSHOT).snapshotRecipient(Snapshots.KEY.recipient()));
        Samples.create(world, kept);
        String id = world.state(NAME)
                .record()
                .orElseThrow()
                .record()
                .spec()
                .tenantId()
                .orElseThrow();
        world.outside().editRecord(NAME, record -> Optional.empty());
        world.outside()
                .failNextStart(
                        NAME,
                        Component.KUBE_APISERVER,
                        new StartFailure(ErrorKind.COMPONENT_FAILED, List.of("killed")));

        elsewhere(world, hcp -> {
            assertThat(failure(() -> hcp.apply(kept.withTenantId(id)).awaitReady(SOON)))
                    .hasMessageContaining("killed");
            assertThat(failure(() -> hcp.planDelete(NAME))).hasMessageContaining("no snapshot directory is configured");
        });
    }

    @Test
    void restore_recordGone_snapshotUnderAnotherNameOrTheTenantApplied() {
        SnapshotFile snapshot = createWithSnapshot();
        world.outside().editRecord(NAME, record -> Optional.empty());

        elsewhere(world, hcp -> {
            assertThat(failure(() -> hcp.restore(NAME, snapshot)).remedy())
                    .startsWith("restore the snapshot under another name, or first restore the file tenant.yaml")
                    .contains("with tenantId ");
            hcp.restore(COPY, snapshot).awaitReady(SOON);
        });
        assertServes(COPY);
    }

    @Test
    void casAndKeysGone_tenantRestoredFromASnapshot_hasThemAgain() {
        SnapshotFile snapshot = createWithSnapshot();
        TenantState before = world.state(NAME);
        world.outside().removeAuthorities(NAME);
        before.encryptionKeys().keySet().forEach(key -> world.outside().removeEncryptionKey(NAME, key));

        HcpException refusal = refusal(ACME);
        assertThat(refusal.kind()).isEqualTo(ErrorKind.PKI_DAMAGED);
        assertThat(refusal.remedy())
                .contains("or restore the tenant from a snapshot (snapshots include the certificates)");

        elsewhere(world, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));
        assertServes(NAME);
        assertThat(world.state(NAME).authorities()).isEqualTo(before.authorities());
        assertThat(world.state(NAME).encryptionKeys()).isEqualTo(before.encryptionKeys());
    }

    @Test
    void encryptionKeyGone_snapshotRestoredUnderAnotherName_hasIt() {
        SnapshotFile snapshot = createWithSnapshot();
        world.outside()
                .removeEncryptionKey(
                        NAME,
                        world.state(NAME).encryptionKeys().keySet().iterator().next());

        HcpException refusal = refusal(ACME);
        assertThat(refusal.kind()).isEqualTo(ErrorKind.PKI_DAMAGED);
        assertThat(refusal.remedy()).contains("or restore a snapshot under another name (snapshots include the keys)");

        elsewhere(world, hcp -> hcp.restore(COPY, snapshot).awaitReady(SOON));
        assertServes(COPY);
    }

    @Test
    void datastoreGone_tenantRestoredFromASnapshot_hasItsDataAgain() {
        SnapshotFile snapshot = createWithSnapshot();
        world.outside().removeDatastore(NAME);

        HcpException refusal = refusal(ACME);
        assertThat(refusal.kind()).isEqualTo(ErrorKind.BLOCKED);
        assertThat(refusal.remedy()).contains("or the tenant from a snapshot");

        elsewhere(world, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));
        assertServes(NAME);
    }

    @Test
    void lastSnapshotWithoutData_policyCorrectedInTheRecord_isDeleted() {
        TenantControlPlane kept = ACME.withLifecycle(lifecycle ->
                lifecycle.deletionPolicy(DeletionPolicy.SNAPSHOT).snapshotRecipient(Snapshots.KEY.recipient()));
        Samples.create(world, kept);
        world.outside().kill(NAME, Component.ETCD);
        world.outside().removeDatastore(NAME);

        elsewhere(world, hcp -> {
            assertThat(failure(() -> hcp.delete(NAME).await(SOON)).remedy())
                    .endsWith("if you have neither, set spec.lifecycle.deletionPolicy to Delete in its tenant.yaml");
            world.outside()
                    .editRecord(
                            NAME,
                            record -> Optional.of(record.withSpec(record.spec()
                                    .withLifecycle(lifecycle -> lifecycle.deletionPolicy(DeletionPolicy.DELETE)))));
            hcp.delete(NAME).await(SOON);
        });
        assertThat(world.tenants()).isEmpty();
    }

    @Test
    void lastSnapshotWithoutEtcd_reconciled_lacksOnlyAPlaceToKeepIt() {
        TenantControlPlane kept = ACME.withLifecycle(lifecycle ->
                lifecycle.deletionPolicy(DeletionPolicy.SNAPSHOT).snapshotRecipient(Snapshots.KEY.recipient()));
        Samples.create(world, kept);
        world.outside().kill(NAME, Component.ETCD);

        elsewhere(world, hcp -> {
            assertThat(hcp.planDelete(NAME).obstacles())
                    .singleElement()
                    .satisfies(obstacle -> assertThat(obstacle.remedy())
                            .isEqualTo("call reconcile(\"acme\") first, which starts etcd"));
            hcp.reconcile(NAME).await(SOON);
            assertThat(failure(() -> hcp.planDelete(NAME))).hasMessageContaining("no snapshot directory is configured");
        });
    }

    /** Simulates a record of the first library version, which assigned no ids. */
    @Test
    void retainedWithoutAnId_applied_getsOneAndComesBack() {
        TenantControlPlane kept = ACME.withLifecycle(lifecycle -> lifecycle.deletionPolicy(DeletionPolicy.RETAIN));
        Samples.create(world, kept);
        Snapshots.putPod(world);
        world.outside()
                .editRecord(
                        NAME,
                        record -> Optional.of(record.withSpec(record.spec().withTenantId(Optional.empty()))));

        elsewhere(
                world,
                hcp -> assertThat(failure(() -> hcp.delete(NAME)).remedy())
                        .isEqualTo("apply the tenant's spec first, which assigns an id"));
        Samples.create(world, kept);
        TenantControlPlane identified =
                world.state(NAME).record().orElseThrow().record().spec();
        elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));

        Samples.create(world, identified);
        assertServes(NAME);
    }

    private void setRenderRevision(int revision) {
        world.outside()
                .editRecord(
                        NAME,
                        record -> Optional.of(new TenantRecord(
                                record.spec(),
                                record.ports(),
                                record.encryption(),
                                revision,
                                record.servedVersion(),
                                true,
                                record.published(),
                                false)));
    }

    @Test
    void rulesOfALaterVersion_snapshotTaken_hasTheData() {
        var _ = createWithSnapshot();
        setRenderRevision(Blueprint.RENDER_REVISION + 1);

        assertThat(refusal(ACME).remedy())
                .isEqualTo("use the library version that last changed the tenant, or a later one; this version can"
                        + " still take snapshots of it");
        SnapshotFile snapshot = Snapshots.take(world, directory);
        setRenderRevision(Blueprint.RENDER_REVISION); // as if the later version was used

        Samples.create(world, ACME);
        elsewhere(world, hcp -> hcp.restore(NAME, snapshot).awaitReady(SOON));
        assertServes(NAME);
    }
}
