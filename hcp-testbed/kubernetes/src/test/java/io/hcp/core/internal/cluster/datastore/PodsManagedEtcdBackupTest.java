package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backup tool recreates the StatefulSet of a managed etcd with the temporary template of its first start. */
@Tag("data-safety")
class PodsManagedEtcdBackupTest extends ManagedEtcdPods {
    private static final String SET = "StatefulSet shared--etcd";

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
            world.time().advance(Duration.ofMinutes(1)); // A pod that the last write has deleted starts by itself.

            apply(store(3));

            assertRepaired(3);
        } while (killed);
        assertThat(write).isGreaterThan(5);
    }

    private void assertRepaired(int members) {
        assertThat(isSeeded(object(SET))).isFalse();
        assertThat(members()).noneMatch(ObservedMembers::isSeeded);
        assertSettled(store(members));
        assertThat(stored(ACME)).containsExactly("one");
    }

    private void restoreStatefulSet(int members, DeletionPropagation propagation) {
        world = new UnderWorld();
        ClusterObject backup = createAndBackUp(members);
        create(ACME);
        write(ACME, "one");
        world.destroy(SET, propagation);
        try (FakeUnderCluster tool = world.open();
                Lease lease = tool.acquire("kubectl")) {
            tool.objects().create(lease, backup);
        }
        world.time().advance(Duration.ofMinutes(1));
    }

    private ClusterObject createAndBackUp(int members) {
        List<ClusterObject> seeded = new ArrayList<>();
        world.admit(
                written -> {
                    if (written.id().equals(SET) && isSeeded(written)) {
                        seeded.add(written);
                    }
                    return written;
                },
                true);
        apply(store(members));
        return seeded.get(0);
    }

    private static boolean isSeeded(ClusterObject set) {
        return new ObservedMembers(new StatefulSetView(set)).isSeeded();
    }
}
