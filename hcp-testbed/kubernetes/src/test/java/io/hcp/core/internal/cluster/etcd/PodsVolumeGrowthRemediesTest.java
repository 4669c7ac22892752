package io.hcp.core.internal.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.progress.ListenerDispatch;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderVolumes.Expansion;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Remedies for a volume size that is refused, or that the volumes do not reach. */
@Tag("remedy")
class PodsVolumeGrowthRemediesTest extends GrowingPods {
    private void createWithKubectl() {
        world.applyAsOther(described(ACME));
        reconcile();
        create(ACME);
    }

    private void submit(TenantControlPlane spec) {
        world.applyAsOther(described(spec));
        reconcile();
    }

    @Test
    void classCannotExpand_blocksBeforeAnyWrite_untilItAllowsExpansion() {
        create(THREE);
        world.volumes().expand(Expansion.FORBIDDEN);
        Map<String, Object> spec = object(OWN).object("spec");
        ClusterObject set = object(SET);

        assertThat(refused(ErrorKind.BLOCKED, () -> apply(larger(THREE))))
                .startsWith("set allowVolumeExpansion in the StorageClass")
                .contains("snapshot", "move");
        assertThat(object(OWN).object("spec")).isEqualTo(spec);
        assertThat(object(SET)).isEqualTo(set);

        world.volumes().expand(Expansion.ONLINE);
        apply(larger(THREE));
        assertIsLarger(3);
    }

    @Test
    void classCannotExpand_withGitOps_keepsRepairingUntilTheEditIsReverted() {
        createWithKubectl();
        world.volumes().expand(Expansion.FORBIDDEN);
        assertThat(refused(ErrorKind.BLOCKED, () -> submit(larger(ACME)))).contains("storage.size back to 8Gi");

        world.destroy("Deployment acme");
        FakeUnderCluster cluster = world.open();
        try (Engine operator = new Engine(
                new ClusterBackend(cluster, cluster.time(), new Random(1)), new ListenerDispatch(HcpListener.NONE))) {
            operator.reconcileInBackground("acme").await(LIMIT);
        }
        assertThat(world.objects()).containsKey("Deployment acme");

        assertThat(new StatusView(object(OWN)).isFalse(Condition.RECONCILED)).isTrue();
        assertThat(members()).noneMatch(pod -> pod.mentions(QUOTA_FLAG));

        submit(ACME);
        assertVolumesHave("8Gi", 1);
        assertIsWhole();
    }

    @Test
    void classCannotExpand_restoreInPlace_createsLargerVolumes() {
        createWithKubectl();
        SnapshotFile snapshot = snapshot();
        world.volumes().expand(Expansion.FORBIDDEN);
        var _ = refused(ErrorKind.BLOCKED, () -> submit(larger(ACME)));

        restore("acme", snapshot);

        assertIsLarger(1);
    }

    @Test
    void volumeDoesNotGrow_keepsTheQuota_andTheSizeCanBeSetBack() {
        create(THREE);
        world.volumes().expand(Expansion.STALLED);

        String remedy = refused(ErrorKind.TIMEOUT, () -> apply(larger(THREE)));
        assertThat(new StatefulSetView(object(SET)).template().mentions(QUOTA_FLAG))
                .isFalse();
        assertThat(new StatusView(object(OWN)).isFalse(Condition.RECONCILED)).isTrue();

        apply(sized(THREE, told(remedy, "storage.size back to (\\w+)")));
        assertVolumesHave("8Gi", 3);
        assertIsWhole();
    }

    @Test
    void volumeDoesNotGrow_withGitOps_theEditCanBeReverted() {
        createWithKubectl();
        world.volumes().expand(Expansion.STALLED);
        var _ = refused(ErrorKind.TIMEOUT, () -> submit(larger(ACME)));

        submit(ACME);

        assertVolumesHave("8Gi", 1);
        assertIsWhole();
    }

    @Test
    void smallerSizeOrOtherClass_isRefused_fromJavaAndKubectl() {
        createWithKubectl();
        submit(sized(ACME, "20Gi"));
        assertThat(object(OWN).object("spec"))
                .isEqualTo(described(sized(ACME, "20Gi")).object("spec"));
        TenantControlPlane fast =
                sized(ACME, "30Gi").withDataStore(d -> d.etcd(e -> e.storage(s -> s.storageClassName("fast"))));

        for (Consumer<TenantControlPlane> client : List.<Consumer<TenantControlPlane>>of(this::apply, this::submit)) {
            assertThatThrownBy(() -> client.accept(sized(ACME, "10Gi")))
                    .isInstanceOf(InvalidSpecException.class)
                    .hasMessageContaining("spec.dataStore.etcd.storage.size is \"10Gi\"")
                    .hasMessageContaining("use 20Gi or more");
            assertThatThrownBy(() -> client.accept(fast))
                    .isInstanceOf(InvalidSpecException.class)
                    .hasMessageContaining("storage.storageClassName is \"fast\"");
        }

        submit(sized(ACME, "20Gi"));
        assertVolumesHave("20Gi", 1);
        assertIsWhole();
    }
}
