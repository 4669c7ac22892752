package io.hcp.core.internal.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.cluster.SharingWorld;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodsOrphanedMembersTest extends RequestedPods {
    private static final String TENANT = "TenantControlPlane acme";

    PodsOrphanedMembersTest() {
        super(SharingWorld.open());
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, '', BACKGROUND",
        "1, 0, '', FOREGROUND",
        "3, 012, '', BACKGROUND",
        "3, 01, 2, FOREGROUND",
        "3, 0, 12, BACKGROUND"
    })
    void deletion_withoutAStatefulSetAndWithTerminatingClaims_leavesASnapshotOfTheData(
            long members, String deletedClaims, String deletedPods, DeletionPropagation propagation) {
        begin(leavingSnapshot().with(members, "spec", "dataStore", "etcd", "members"));
        var data = stored();
        instances.remove().end();
        world.destroy("StatefulSet acme-etcd", DeletionPropagation.ORPHAN);
        deletedClaims
                .chars()
                .forEach(ordinal -> world.destroy("PersistentVolumeClaim data-acme-etcd-" + (char) ordinal));
        deletedPods.chars().forEach(ordinal -> world.destroy("Pod acme-etcd-" + (char) ordinal));

        world.destroy(TENANT, propagation);
        answering();
        awaitDeletion();

        assertThat(object(TENANT)).isEmpty();
        askForRestore("back", snapshots().get(0).name());
        pass(Duration.ofMinutes(2));
        assertThat(stored()).isNotEmpty().isEqualTo(data);
    }
}
