package io.hcp.core.internal.cluster.move;

import static io.hcp.api.model.DataStoreProfile.DEDICATED_ETCD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.UnderVolumes;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("data-safety")
class PodsMoveTest extends MovingPods {
    @ParameterizedTest
    @MethodSource("directions")
    void apply_anotherDatastore_movesAndKeepsTheSourceUntilConfirmed(String from, String to) {
        createIn(from, PLAIN);
        etcd(from).laterBy(500);
        long seen = revision(from);

        apply(moving(from, to));

        assertSettledIn(to);
        assertThat(revision(to)).isGreaterThan(seen);
        assertThat(used()).containsExactlyInAnyOrder(from, to);
        assertThat(condition()).contains("AwaitingConfirmation");
        assertThat(object(OWN).text("status", "dataStore")).contains(to);
        with(hcp -> assertThat(hcp.plan(moving(from, to)).steps()).isEmpty());
        with(hcp -> assertThat(hcp.plan(in(to)).irreversible()).hasSize(1));

        apply(in(to));

        assertSettledIn(to);
        assertThat(used()).containsExactly(to);
        assertThat(condition()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("directions")
    void reconcile_tenantFromGit_movesAndLeavesItsSpecAlone(String from, String to) {
        world.applyAsOther(described(in(from)));
        reconcile();
        write(from, "one");
        write(from, "two");

        for (TenantControlPlane spec : List.of(moving(from, to), in(to), moving(to, from), in(from))) {
            editTo(spec);
            ClusterObject written = object(OWN);
            reconcile();

            assertSettledIn(Stores.of(spec));
            assertThat(object(OWN).object("spec")).isEqualTo(written.object("spec"));
            assertThat(object(OWN).observedGeneration()).isEqualTo(written.generation());
        }
        assertThat(used()).containsExactly(from);
    }

    @ParameterizedTest
    @MethodSource("directions")
    void apply_backBeforeTheConfirmation_replacesTheOutdatedCopy(String from, String to) {
        createIn(from, PLAIN);
        write(from, "deleted later");
        apply(moving(from, to));
        delete(to, "deleted later");
        write(to, "written later");
        long seen = revision(to);

        apply(moving(to, from));

        assertSettledIn(from);
        assertThat(stored(from)).containsExactly("one", "two", "written later");
        assertThat(revision(from)).isGreaterThan(seen);
    }

    @Test
    void plan_move_showsTheDowntimeAndWhatIsDropped() {
        createIn(SHARED, PLAIN);

        with(hcp -> assertThat(hcp.plan(moving(SHARED, POSTGRESQL)).toString())
                .contains(
                        "spec.dataStore.moveFrom",
                        "restarts control plane",
                        "keys; events are dropped",
                        "API: unavailable for up to"));
        assertThat(used()).containsExactly(SHARED);
    }

    @Test
    void apply_threeMembers_movesInAndOut() {
        createIn(SHARED, PLAIN);
        TenantControlPlane three = moving(SHARED, DEDICATED_ETCD).withDataStore(d -> d.etcd(e -> e.members(3)));

        apply(three);
        assertSettledIn(DEDICATED_ETCD);
        assertThat(object(OWN).texts("status", "volumes")).hasSize(3);
        apply(moving(DEDICATED_ETCD, POSTGRESQL));

        assertSettledIn(POSTGRESQL);
        assertThat(used()).containsExactly(DEDICATED_ETCD, POSTGRESQL);
    }

    @Test
    void apply_newTenantWithMoveFrom_startsInItsDatastore() {
        apply(moving(DEDICATED_ETCD, SHARED));
        write(SHARED, "one");
        write(SHARED, "two");

        assertSettledIn(SHARED);
        assertThat(used()).containsExactly(SHARED);
    }

    @ParameterizedTest
    @MethodSource("directions")
    void delete_unconfirmedMove_leavesNothingInEitherDatastore(String from, String to) {
        createIn(from, PLAIN);
        apply(moving(from, to));

        delete();

        assertThat(used()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("directions")
    void delete_retainedBeforeTheConfirmation_returnsWithBothCopies(String from, String to) {
        createIn(from, ACME);
        TenantControlPlane moved = moving(from, to).withLifecycle(ACME.lifecycle());
        apply(moved);
        delete();

        apply(moved);
        assertSettledIn(to);
        assertThat(used()).containsExactlyInAnyOrder(from, to);
        apply(Stores.at(moved, to));

        assertThat(used()).containsExactly(to);
    }

    @Test
    void snapshotAndRestore_beforeTheMoveHasBegun_useTheSource() {
        createIn(SHARED, PLAIN);
        editTo(moving(SHARED, POSTGRESQL));
        SnapshotFile snapshot = snapshot();
        write(SHARED, "after the snapshot");

        with(hcp -> hcp.restore("acme", snapshot).awaitReady(LIMIT));
        assertThat(stored(SHARED)).containsExactly("one", "two");
        reconcile();

        assertSettledIn(POSTGRESQL);
    }

    @ParameterizedTest
    @MethodSource("directions")
    void restore_snapshotFromBeforeTheMove_goesIntoThePresentDatastore(String from, String to) {
        createIn(from, PLAIN);
        SnapshotFile snapshot = snapshot();
        apply(moving(from, to));
        write(to, "after the snapshot");

        restore("acme", snapshot);

        assertSettledIn(to);
        assertThat(stored(to)).containsExactly("one", "two");
        assertThat(used()).containsExactlyInAnyOrder(from, to);
    }

    @Test
    void drain_secondTenantCannotMove_stopsThereAndContinuesLater() {
        createIn(SHARED, PLAIN);
        TenantControlPlane unfit = SharingWorld.tenant("beta", "an-id-of-kamaji");
        for (TenantControlPlane other : List.of(unfit, SharingWorld.tenant("gamma", "t345cdfghjkmnpqr"))) {
            apply(other);
            world.etcd()
                    .store(new KeyValue(
                            Octets.utf8("/" + other.tenantId().orElseThrow() + "/pods/web"), Octets.utf8("web"), 0));
        }

        with(hcp -> {
            assertThatThrownBy(() -> hcp.sharedDataStores().drain(SHARED, POSTGRESQL))
                    .hasMessageContaining("an-id-of-kamaji");
            assertThat(hcp.list())
                    .extracting(tenant -> Stores.of(tenant.spec()))
                    .containsExactly(POSTGRESQL, SHARED, SHARED);
            hcp.delete("beta").await(LIMIT);

            assertThat(hcp.sharedDataStores().drain(SHARED, POSTGRESQL)).containsExactly("acme", "gamma");
            assertThatThrownBy(() -> hcp.deleteDataStore(SHARED)).hasMessageContaining("not confirmed");
            assertThat(hcp.sharedDataStores().confirmDrain(SHARED)).containsExactly("acme", "gamma");
            hcp.deleteDataStore(SHARED);
        });
        assertSettledIn(POSTGRESQL);
    }

    @Test
    void move_outOfGrownVolumesAndBack_createsThemWithTheSizeInTheSpec() {
        createIn(DEDICATED_ETCD, PLAIN);
        TenantControlPlane grown = PLAIN.withDataStore(d -> d.etcd(e -> e.storage(s -> s.size("20Gi"))));
        apply(grown.withDataStore(grown.dataStore().movedTo(SHARED)));
        world.volumes().expand(UnderVolumes.Expansion.FORBIDDEN);

        apply(moving(SHARED, DEDICATED_ETCD).withDataStore(d -> d.etcd(e -> e.storage(s -> s.size("30Gi")))));

        assertThat(object(CLAIM + 0).text("status", "capacity", "storage")).contains("30Gi");
        assertThat(stored(DEDICATED_ETCD)).containsExactly("one", "two");
    }
}
