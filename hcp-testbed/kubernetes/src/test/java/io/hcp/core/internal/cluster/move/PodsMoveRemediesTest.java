package io.hcp.core.internal.cluster.move;

import static io.hcp.api.model.DataStoreProfile.DEDICATED_ETCD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.testbed.cluster.SharingWorld;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves that are refused or fail leave the tenant in its datastore, and their remedies work. */
@Tag("remedy")
class PodsMoveRemediesTest extends MovingPods {
    @Test
    void apply_otherDatastoreWithoutMoveFrom_isRefused() {
        createIn(SHARED, PLAIN);

        String remedy = invalid(() -> apply(in(POSTGRESQL)));
        assertThat(used()).containsExactly(SHARED);
        apply(moving(told(remedy, "moveFrom to (\\w+)"), POSTGRESQL));

        assertSettledIn(POSTGRESQL);
    }

    @Test
    void apply_moveFromOfAnEarlierMove_permitsNoOther() {
        createIn(SHARED, PLAIN);
        apply(moving(SHARED, POSTGRESQL));

        assertThat(invalid(() -> apply(moving(SHARED, DEDICATED_ETCD)))).contains("use " + POSTGRESQL);
        assertThat(invalid(() -> apply(in(SHARED)))).contains("moveFrom to " + POSTGRESQL);
        assertSettledIn(POSTGRESQL);
    }

    @Test
    void apply_unknownTarget_isRefusedBeforeAnyWrite() {
        createIn(SHARED, PLAIN);
        ClusterObject before = object(OWN);

        assertThat(invalid(() -> apply(moving(SHARED, "missing")))).contains("apply a DataStore");
        assertThat(object(OWN)).isEqualTo(before);
    }

    @Test
    void apply_sharedEtcdFarBehind_isBlocked() {
        createIn(DEDICATED_ETCD, PLAIN);
        etcd(DEDICATED_ETCD).laterBy(1_000_000);

        assertThat(refused(ErrorKind.BLOCKED, () -> apply(moving(DEDICATED_ETCD, SHARED))))
                .contains("to PostgreSQL");
        apply(moving(DEDICATED_ETCD, POSTGRESQL));

        assertSettledIn(POSTGRESQL);
        assertThat(revision(POSTGRESQL)).isGreaterThan(1_000_000);
    }

    @Test
    void apply_kmsTenant_movesOnlyIfItsPrefixStays() {
        TenantControlPlane kms = PLAIN.withControlPlane(
                        p -> p.kmsPlugin(k -> k.image("example.com/kms:1").socket("/dev/shm/kms.sock")))
                .withKubernetes(k -> k.encryptionAtRest(e -> e.kms(true)));
        createIn(DEDICATED_ETCD, kms);

        assertThat(refused(
                        ErrorKind.BLOCKED,
                        () -> apply(kms.withDataStore(kms.dataStore().movedTo(SHARED)))))
                .contains("dedicated etcd and PostgreSQL");
        apply(kms.withDataStore(kms.dataStore().movedTo(POSTGRESQL)));

        assertSettledIn(POSTGRESQL);
    }

    @Test
    void apply_secondDataStoreOfTheSameServer_isBlockedAndDeletesNothing() {
        createIn(SHARED, PLAIN);
        with(hcp -> hcp.apply(SharingWorld.store(world).withName("alias")));

        assertThat(refused(ErrorKind.BLOCKED, () -> apply(moving(SHARED, "alias"))))
                .contains("different servers");
        assertSettledIn(SHARED);
    }

    @Test
    void apply_newVersionAndDatastore_isBlocked() {
        createIn(SHARED, PLAIN);
        TenantControlPlane both = moving(SHARED, POSTGRESQL).withKubernetesVersion("1.36.3");

        assertThat(refused(ErrorKind.BLOCKED, () -> apply(both))).contains("upgrade it in its present datastore first");
        apply(Stores.at(both, SHARED));
        apply(both);

        assertSettledIn(POSTGRESQL);
    }

    @ParameterizedTest
    @ValueSource(strings = {DEDICATED_ETCD, POSTGRESQL})
    void apply_targetRefusesAnObject_rollsBackAndIsNotRepeated(String from) {
        createIn(from, PLAIN);
        write(from, "x".repeat(2_000));
        world.etcd().requestLimit(1_500);

        String remedy = refused(ErrorKind.BLOCKED, () -> apply(moving(from, SHARED)));
        assertServesFrom(from);
        ClusterObject deployment = object("Deployment acme");
        world.etcd().requestLimit(1 << 20);
        assertThat(refused(ErrorKind.BLOCKED, this::reconcile)).isEqualTo(remedy);
        assertThat(object("Deployment acme").uid()).isEqualTo(deployment.uid());
        assertThat(condition()).contains("NotMovedYet");
        edit(OWN, resource -> resource.withAnnotation(told(remedy, "annotate tcp acme (\\S+)-"), null));
        reconcile();

        assertSettledIn(SHARED);
    }

    @Test
    void apply_imageOfTheTargetMissing_neverStopsTheTenantAndCanBeCancelled() {
        createIn(SHARED, PLAIN);
        ClusterObject deployment = object("Deployment acme");
        world.pods().lackImages(image -> image.contains("kine") || image.contains("/etcd:"));

        for (String target : List.of(POSTGRESQL, DEDICATED_ETCD)) {
            assertThat(refused(ErrorKind.BLOCKED, () -> apply(moving(SHARED, target))))
                    .contains("set spec.dataStore back");
            apply(in(SHARED));

            assertSettledIn(SHARED);
            assertThat(used()).containsExactly(SHARED);
            assertThat(object("Deployment acme").uid()).isEqualTo(deployment.uid());
        }
    }

    @Test
    void reconcile_customResourceFromBeforeTheMove_neverServesTheOutdatedCopy() {
        createIn(SHARED, PLAIN);
        ClusterObject older = object(OWN);
        apply(moving(SHARED, POSTGRESQL));
        write(POSTGRESQL, "written later");
        edit(OWN, resource -> resource.with(null, "metadata", "finalizers"));
        world.destroy(OWN);
        bringBack(older);

        String remedy = invalid(this::reconcile);
        assertThat(writable()).containsExactly(POSTGRESQL);
        editTo(in(told(remedy, "use (\\w+), or")));
        reconcile();

        assertSettledIn(POSTGRESQL);
        assertThat(stored(POSTGRESQL)).contains("written later");
    }

    @Test
    void apply_copyInASecondDataStoreOfTheTargetsServer_keepsTheData() {
        createIn(SHARED, PLAIN);
        failToMove();
        with(hcp -> hcp.apply(hcp.dataStore(POSTGRESQL).orElseThrow().spec().withName("alias")));

        apply(moving(SHARED, "alias"));

        assertSettledIn(POSTGRESQL);
    }

    @Test
    void drain_afterAFailure_usesTheNewTarget() {
        createIn(SHARED, PLAIN);
        failToMove();

        with(hcp -> hcp.sharedDataStores().drain(SHARED, DEDICATED_ETCD));

        assertSettledIn(DEDICATED_ETCD);
    }

    @Test
    void otherChanges_afterAFailedMove_areAppliedInTheSource() {
        createIn(SHARED, PLAIN);
        failToMove();

        with(hcp -> {
            hcp.update("acme", t -> t.withControlPlane(p -> p.replicas(3))).awaitReady(LIMIT);
            hcp.rotations()
                    .start("acme", Rotation.builder().revoke(true).build())
                    .await(LIMIT);
        });

        assertServesFrom(SHARED);
        assertThat(world.apiServers().ready("acme")).hasSize(3);
        assertThat(refused(ErrorKind.BLOCKED, this::reconcile)).contains("hcp.io/failed-move");
    }

    @Test
    void reconcile_newVersionAndDatastoreFromGit_upgradesAndThenMoves() {
        createIn(SHARED, PLAIN);
        editTo(moving(SHARED, POSTGRESQL));
        edit(OWN, resource -> resource.with("1.36.3", "spec", "kubernetes", "version"));

        reconcile();
        assertServesFrom(SHARED);
        reconcile();

        assertSettledIn(POSTGRESQL);
        assertThat(object(OWN).text("status", "version")).contains("1.36.3");
    }

    @Test
    void apply_moveBackFailsAndIsReverted_leavesOneWritableDatastoreAndNoFailure() {
        createIn(SHARED, PLAIN);
        apply(moving(SHARED, POSTGRESQL));
        write(POSTGRESQL, "x".repeat(2_000));
        world.etcd().requestLimit(1_500);
        var _ = refused(ErrorKind.BLOCKED, () -> apply(moving(POSTGRESQL, SHARED)));

        apply(moving(SHARED, POSTGRESQL));

        assertSettledIn(POSTGRESQL);
        assertThat(object(OWN).annotation(DataLocation.FAILED_MOVE)).isEmpty();
    }

    private void failToMove() {
        world.pods().lackImages(image -> image.contains("kine"));
        var _ = refused(ErrorKind.BLOCKED, () -> apply(moving(SHARED, POSTGRESQL)));
        world.pods().lackImages(image -> false);
    }

    private static String invalid(Runnable call) {
        InvalidSpecException refused = catchThrowableOfType(InvalidSpecException.class, call::run);
        assertThat(refused).isNotNull();
        return refused.problems().get(0).remedy();
    }
}
