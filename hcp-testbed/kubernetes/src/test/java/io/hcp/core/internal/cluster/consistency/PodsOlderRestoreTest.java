package io.hcp.core.internal.cluster.consistency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Rotation;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.testbed.cluster.EncryptedPods;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The custom resource is replaced by a copy from before or during a restore. */
@Tag("data-safety")
class PodsOlderRestoreTest extends EncryptedPods {
    private void failToRestore(SnapshotFile snapshot) {
        world.breakPods(pod -> true);
        assertThatThrownBy(() -> restore("acme", snapshot)).isInstanceOf(HcpException.class);
        world.breakPods(pod -> false);
    }

    private void replaceWith(ClusterObject copy) {
        edit(OWN, live -> copy.with(live.resourceVersion().orElseThrow(), "metadata", "resourceVersion"));
        editStatus(live -> live.with(null, "status"));
    }

    @Test
    @Tag("remedy")
    void reconcile_copyFromBeforeAnUnfinishedRestore_startsNoApiServer() {
        create(ACME);
        SnapshotFile snapshot = snapshot();
        ClusterObject before = object(OWN);
        failToRestore(snapshot);

        replaceWith(before);

        assertThat(refused(ErrorKind.BLOCKED, this::reconcile)).contains("calling restore again");
        assertThat(world.apiServers().ready("acme")).isEmpty();
        restore("acme", snapshot);
        assertIsWhole();
    }

    @Test
    void reconcile_copyFromDuringACompletedRestore_keepsServing() {
        create(ACME);
        SnapshotFile snapshot = snapshot();
        failToRestore(snapshot);
        ClusterObject during = object(OWN);
        restore("acme", snapshot);
        List<String> pods = podUids();

        replaceWith(during);
        reconcile();

        assertThat(podUids()).isEqualTo(pods);
        assertIsWhole();
    }

    /** An earlier library version marks only the custom resource. */
    @Test
    void reconcile_earlierLibraryHasBegunAnotherRestore_staysBlocked() {
        create(ACME);
        restore("acme", snapshot());

        edit(
                OWN,
                tenant -> TenantResource.with(
                        tenant, new TenantResource(tenant).record().asRestoring("other")));

        assertThat(refused(ErrorKind.BLOCKED, this::reconcile)).contains("calling restore again");
    }

    @Test
    void reconcile_earlierLibraryHasCompletedTheRestore_isNotBlocked() {
        create(ACME);
        failToRestore(snapshot());

        edit(
                OWN,
                tenant -> TenantResource.with(
                                tenant, new TenantResource(tenant).record().asRestored())
                        .withAnnotation(
                                "hcp.io/restored-at", world.time().instant().toString()));

        with(hcp -> assertThat(hcp.plan("acme").obstacles()).isEmpty());
    }

    @Test
    void reconcile_copyFromARestoreOfAnEarlierLibrary_isBlockedOnlyUntilTheCurrentOneIsBack() {
        create(ACME);
        ClusterObject current = object(OWN);
        replaceWith(TenantResource.with(
                current, new TenantResource(current).record().asRestoring("earlier")));
        refused(ErrorKind.BLOCKED, this::reconcile);

        replaceWith(current);
        reconcile();

        assertIsWhole();
    }

    @Test
    void reconcile_copyFromBeforeACompletedRestore_checksTheRestoredCredentials() {
        create(ACME);
        ClusterObject before = object(OWN);
        restore("acme", snapshot());

        edit(OWN, live -> before.with(live.resourceVersion().orElseThrow(), "metadata", "resourceVersion"));

        with(hcp ->
                assertThat(hcp.plan("acme").steps()).extracting(PlanStep::id).contains("bind first roles"));
    }

    @Test
    @Tag("remedy")
    void restore_userAcceptsTheKeysOfAnOlderSnapshot_readsWithTheWithdrawnKey() {
        create(ENCRYPTED);
        SnapshotFile snapshot = snapshot();
        rotate(Rotation.revoking());
        world.destroy("Secret acme.generations");

        String annotation =
                told(refused(ErrorKind.BLOCKED, () -> restore("acme", snapshot)), "secret acme-ca (\\S+)-$");
        edit("Secret acme-ca", secret -> secret.withAnnotation(annotation, null));
        restore("acme", snapshot);

        assertThat(encryptionKeys()).containsExactly("secretbox-2", "secretbox-1");
        assertIsWhole();
    }

    @Test
    void reconcile_correctedCopyFromDuringACompletedRestore_keepsServing() {
        create(ACME);
        SnapshotFile snapshot = snapshot();
        ClusterObject before = object(OWN);
        failToRestore(snapshot);
        replaceWith(before);
        refused(ErrorKind.BLOCKED, this::reconcile);
        ClusterObject corrected = object(OWN);
        restore("acme", snapshot);

        replaceWith(corrected);
        reconcile();

        assertIsWhole();
    }

    @Test
    void restore_recoveryFromAMemberWasRequested_endsThatRequest() {
        create(ACME);
        SnapshotFile snapshot = snapshot();
        edit(OWN, tenant -> tenant.withAnnotation(TenantResource.RECOVER_FROM, "data-acme-etcd-0"));

        restore("acme", snapshot);

        assertThat(object(OWN).annotation(TenantResource.RECOVER_FROM)).isEmpty();
        assertIsWhole();
    }
}
