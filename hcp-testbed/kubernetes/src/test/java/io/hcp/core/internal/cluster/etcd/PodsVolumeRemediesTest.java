package io.hcp.core.internal.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.testbed.cluster.RemediedPods;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Remedies for etcd volumes that are missing or being deleted. */
@Tag("remedy")
class PodsVolumeRemediesTest extends RemediedPods {
    private final Map<Integer, ClusterObject> backup = new TreeMap<>();

    /** Deletes claims and the pods that use them. The StatefulSet creates new, empty claims. */
    private void loseVolumes(int... members) {
        for (int member : members) {
            backup.put(member, object(CLAIM + member));
            world.destroy(CLAIM + member);
            world.destroy("Pod acme-etcd-" + member);
        }
        world.time().advance(Duration.ofMinutes(1));
    }

    /** Restores the data into the volumes that now have the same names. */
    private void restoreVolumes() {
        backup.forEach((member, claim) -> {
            if (!world.objects().containsKey(claim.id())) {
                bringBack(claim);
            }
            world.restoreVolume(
                    claim.uid().orElseThrow(), object(claim.id()).uid().orElseThrow());
        });
    }

    /** {@code kubectl patch tcp acme --subresource=status --type=merge -p '{"status":{"volumes":null}}'}. */
    private void forgetVolumesAsTold(String remedy) {
        assertThat(remedy)
                .contains(
                        "kubectl patch tcp acme --subresource=status --type=merge -p '{\"status\":{\"volumes\":null}}'");
        editStatus(resource -> resource.with(null, "status", "volumes"));
    }

    @Test
    void allVolumes_recreated_getTheirDataFromABackup() {
        create(ACME);
        loseVolumes(0);
        String remedy = refused(ErrorKind.BLOCKED, this::reconcile);
        restoreVolumes();
        forgetVolumesAsTold(remedy);
        reconcile();
        assertIsWhole();
    }

    @Test
    void allVolumes_recreated_getTheirDataFromASnapshot() {
        create(ACME);
        SnapshotFile snapshot = snapshot();
        loseVolumes(0);
        assertThat(refused(ErrorKind.BLOCKED, this::reconcile)).contains("or restore the tenant from a snapshot");
        restore("acme", snapshot);
        assertIsWhole();
    }

    @Test
    void allVolumes_goneWithTheStatefulSet_comeBackFromABackup() {
        create(ACME);
        world.destroy("StatefulSet acme-etcd");
        loseVolumes(0);
        String remedy = refused(ErrorKind.BLOCKED, this::reconcile);
        assertThat(remedy).startsWith("restore its PersistentVolumeClaims");
        restoreVolumes();
        forgetVolumesAsTold(remedy);
        reconcile();
        assertIsWhole();
    }

    @Test
    void allVolumes_ofARetainedTenantGone_comeBackFromABackup() {
        create(ACME);
        delete();
        loseVolumes(0);
        assertThat(refused(ErrorKind.BLOCKED, () -> apply(ACME))).startsWith("restore its PersistentVolumeClaims");
        restoreVolumes();
        apply(ACME);
        reconcile();
        assertIsWhole();
    }

    @Test
    void allVolumes_ofARetainedTenantGone_isRestoredFromASnapshot() {
        create(ACME);
        SnapshotFile snapshot = snapshot();
        delete();
        loseVolumes(0);
        assertThat(refused(ErrorKind.BLOCKED, () -> apply(ACME))).contains("restore the tenant from a snapshot");
        restore("acme", snapshot);
        reconcile(); // removes the state that was recorded for the retained tenant
        assertIsWhole();
    }

    @Test
    void twoOfThreeVolumes_lost_comeBackFromABackup() {
        create(THREE);
        loseVolumes(1, 2);
        String remedy = refused(ErrorKind.BLOCKED, this::reconcile);
        restoreVolumes();
        forgetVolumesAsTold(remedy);
        reconcile();
        assertIsWhole();
    }

    @Test
    void twoOfThreeVolumes_lost_tenantIsRestoredFromASnapshot() {
        create(THREE);
        SnapshotFile snapshot = snapshot();
        loseVolumes(1, 2);
        assertThat(refused(ErrorKind.BLOCKED, this::reconcile)).contains("or restore the tenant from a snapshot");
        restore("acme", snapshot);
        assertIsWhole();
    }

    /** The custom resource does not exist, so it cannot be annotated. */
    @Tag("data-safety")
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void retainedTenant_withOneOfThreeVolumes_continuesWithThat(int left) {
        create(THREE);
        delete();
        loseVolumes(IntStream.range(0, 3).filter(member -> member != left).toArray());

        String remedy = refused(ErrorKind.BLOCKED, () -> apply(THREE));
        assertThat(remedy).contains("apply the TenantControlPlane with kubectl, with spec.tenantId " + ID);
        String claim = told(remedy, "annotation hcp.io/recover-from: ([a-z0-9-]+)");
        world.applyAsOther(described(THREE).with(claim, "metadata", "annotations", TenantResource.RECOVER_FROM));

        reconcile();
        apply(THREE);
        assertIsWhole();
    }

    /** The claims of the lost volumes were recreated, and look like the surviving claim. */
    @Tag("data-safety")
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void retainedTenant_whoseVolumesWereRecreatedBefore_continuesWithTheOneThatIsLeft(int left) {
        create(THREE);
        loseVolumes(IntStream.range(0, 3).filter(member -> member != left).toArray());
        delete();

        String again = refused(ErrorKind.IO, () -> apply(THREE));
        assertThat(again)
                .endsWith(
                        "then retry (if volumes have lost their data, restore the tenant from a snapshot, or set spec.lifecycle.deletionPolicy to Retain if it is being deleted; or, if one"
                                + " volume still has the data, keep that one and delete the others: kubectl annotate tcp acme hcp.io/recover-from=CLAIM)");
        String claim = told(
                refused(ErrorKind.BLOCKED, () -> apply(THREE)),
                "kubectl annotate tcp acme hcp.io/recover-from=([a-z0-9-]+)");
        edit(OWN, resource -> resource.with(claim, "metadata", "annotations", TenantResource.RECOVER_FROM));

        reconcile();
        apply(THREE);
        assertIsWhole();
    }

    /** The surviving member has ordinal 0, so the former member count is unknown. */
    @Test
    void retainedTenant_withTheFirstOfThreeVolumes_continuesWithThat() {
        create(THREE);
        delete();
        loseVolumes(1, 2);

        String claim = told(
                refused(ErrorKind.TIMEOUT, () -> apply(THREE)),
                "kubectl annotate tcp acme hcp.io/recover-from=([a-z0-9-]+)");
        edit(OWN, resource -> resource.with(claim, "metadata", "annotations", TenantResource.RECOVER_FROM));

        reconcile();
        assertIsWhole();
    }

    @Test
    void claimBeingDeleted_tenantIsRestored_hasANewVolumeWithItsData() {
        create(ACME);
        world.destroy(CLAIM + 0);
        TenantControlPlane tuned = ACME.withDataStore(d -> d.etcd(e -> e.snapshotCount(5_000L)));

        assertThat(refused(ErrorKind.BLOCKED, () -> apply(tuned)))
                .contains("take a snapshot of the tenant and restore the tenant from it");
        restore("acme", snapshot());

        apply(tuned);
        assertIsWhole();
    }

    @Test
    void claimBeingDeleted_ofATenantToRetain_isReplacedFirst() {
        create(ACME);
        world.destroy(CLAIM + 0);

        assertThat(refused(ErrorKind.BLOCKED, this::delete))
                .contains("take a snapshot of the tenant and restore the tenant from it");
        restore("acme", snapshot());

        delete();
        apply(ACME);
        reconcile();
        assertIsWhole();
    }

    private static final TenantControlPlane LEAVING =
            ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.SNAPSHOT).snapshotRecipient(KEY.recipient()));

    /** The tenant's etcd is started again for the final snapshot. */
    private String refusedDeletionWithoutVolumes() {
        create(LEAVING);
        world.destroy("StatefulSet acme-etcd");
        loseVolumes(0);
        world.destroy(OWN);
        String remedy = refused(ErrorKind.BLOCKED, this::delete);
        assertThat(remedy).startsWith("restore the PersistentVolumeClaims from a backup");
        return remedy;
    }

    @Test
    void lastSnapshot_withoutVolumes_isAskedForOnceTheyAreBack() {
        String remedy = refusedDeletionWithoutVolumes();
        restoreVolumes();
        forgetVolumesAsTold(remedy);
        assertThat(refused(ErrorKind.TIMEOUT, this::delete)).startsWith("run a process that calls maintain(...)");
        assertThat(world.objects().keySet()).anyMatch(id -> id.startsWith("TenantSnapshot acme-last-"));
    }

    @Test
    void lastSnapshot_withoutVolumes_isGivenUpForWhatIsRetained() {
        assertThat(refusedDeletionWithoutVolumes()).contains("set spec.lifecycle.deletionPolicy to Retain");
        setDeletionPolicy("Retain");
        delete();
        restoreVolumes();
        apply(ACME);
        reconcile();
        assertIsWhole();
    }
}
