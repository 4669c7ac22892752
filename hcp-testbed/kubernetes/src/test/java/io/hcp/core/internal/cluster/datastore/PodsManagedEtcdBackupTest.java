package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backup tool recreates the StatefulSet of a managed etcd with the temporary template of its first start. */
@Tag("data-safety")
class PodsManagedEtcdBackupTest extends ManagedEtcdPods {
    private static final String SET = "StatefulSet shared--etcd";
    private static final String SEED = "Secret shared--etcd-seed";
    private static final String CA = "Secret shared--etcd-ca";

    private final Map<String, ClusterObject> backups = new HashMap<>();

    @ParameterizedTest
    @CsvSource({"1, BACKGROUND", "3, BACKGROUND", "1, ORPHAN", "3, ORPHAN"})
    void apply_statefulSetHasTheInitContainerOfTheFirstStart_replacesItAndKeepsTheData(
            int members, DeletionPropagation propagation) {
        restoreStatefulSet(members, propagation);

        apply(store(members));

        assertRepaired(members);
    }

    @Test
    void apply_killedAtAnyWriteOfTheReplacement_finishesAtTheNextAttempt() {
        int write = 0;
        boolean killed;
        do {
            restoreStatefulSet(3, DeletionPropagation.BACKGROUND);
            killed = killAfter(++write, hcp -> hcp.sharedDataStores().apply(store(3)));

            apply(store(3));

            world.time().advance(Duration.ofMinutes(1)); // If only a pod's start was left, the apply had nothing to do.
            assertRepaired(3);
        } while (killed);
        assertThat(write).isGreaterThan(5);
    }

    @Test
    void apply_specHasMoreMembersThanTheBackup_addsThemAfterTheReplacement() {
        restoreStatefulSet(1, DeletionPropagation.BACKGROUND);

        apply(store(3));

        assertRepaired(3);
    }

    @ParameterizedTest
    @Tag("remedy")
    @CsvSource({"false, are lost or were replaced", "true, has started on empty volumes"})
    void apply_volumesAreLostToo_admitsNoTenantToTheEmptyEtcd(boolean isStatusLost, String problem) {
        restoreStatefulSet(1, DeletionPropagation.BACKGROUND);
        restore(SEED);
        loseVolume(0);
        if (isStatusLost) {
            loseRecordedVolumes();
        }

        assertThatThrownBy(() -> apply(store(1)))
                .hasMessageContaining(problem)
                .hasMessageContaining("hcp.io/etcd-phase=Discarded");
        assertThat(members()).isNotEmpty().allMatch(ObservedMembers::isSeeded);

        annotate(CA, "hcp.io/etcd-phase", "Discarded");
        apply(store(1));
        assertSettled(store(1));
        assertThat(etcd().users()).containsOnlyKeys("root");
    }

    @Test
    @Tag("remedy")
    void apply_backupIsFromTheStartAfterADiscard_deletesNoData() {
        restoreStatefulSet(1, DeletionPropagation.BACKGROUND);
        annotate(CA, "hcp.io/etcd-phase", "Discarded");
        loseRecordedVolumes();

        assertThatThrownBy(() -> apply(store(1))).hasMessageContaining("hcp.io/etcd-phase=Serving");

        annotate(CA, "hcp.io/etcd-phase", "Serving");
        apply(store(1));
        assertRepaired(1);
    }

    /** Pods that have not started look the same as those of a backup, so only the user can tell. */
    @Test
    @Tag("remedy")
    void apply_emptyEtcdDidNotStartAfterADiscard_asksToDeleteItsVolumes() {
        begin(1);
        loseVolume(0);
        annotate(CA, "hcp.io/etcd-phase", "Discarded");
        world.breakPods(pod -> pod.name().equals("shared--etcd-0"));
        assertThatThrownBy(() -> apply(store(1))).hasMessageContaining("was not ready");

        assertThatThrownBy(() -> apply(store(1))).hasMessageContaining("did not finish, delete its StatefulSet");

        world.breakPods(pod -> false);
        world.destroy(SET);
        loseVolume(0);
        apply(store(1));
        assertSettled(store(1));
    }

    private void loseRecordedVolumes() {
        asBackupTool((objects, lease) ->
                objects.replaceStatus(lease, object("DataStore shared").with(null, "status", "volumes")));
    }

    private void assertRepaired(int members) {
        assertThat(isSeeded(object(SET))).isFalse();
        assertThat(members()).noneMatch(ObservedMembers::isSeeded);
        assertSettled(store(members));
        assertThat(stored(ACME)).containsExactly("one");
    }

    private void restoreStatefulSet(int members, DeletionPropagation propagation) {
        world = new UnderWorld();
        backups.clear();
        world.admit(this::backUpDuringTheFirstStart, true);
        apply(store(members));
        create(ACME);
        write(ACME, "one");
        world.destroy(SET, propagation);
        restore(SET);
        world.time().advance(Duration.ofMinutes(1));
    }

    private ClusterObject backUpDuringTheFirstStart(ClusterObject written) {
        if (written.id().equals(SEED) || (written.id().equals(SET) && isSeeded(written))) {
            backups.putIfAbsent(written.id(), written);
        }
        return written;
    }

    private void restore(String id) {
        asBackupTool((objects, lease) -> objects.create(lease, Objects.requireNonNull(backups.get(id), id)));
    }

    private void asBackupTool(BiConsumer<ClusterObjects, Lease> request) {
        try (FakeUnderCluster tool = world.open();
                Lease lease = tool.acquire("kubectl")) {
            request.accept(tool.objects(), lease);
        }
    }

    private static boolean isSeeded(ClusterObject set) {
        return new ObservedMembers(new StatefulSetView(set)).isSeeded();
    }
}
