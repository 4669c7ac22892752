package io.hcp.core.internal.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An upgrade by several minor versions holds the tenant's lease while it waits for a snapshot that never ends. */
class PodsSnapshotWaitTest extends EncryptedPods {
    private static final TenantControlPlane OLD = ENCRYPTED.withKubernetesVersion("1.35.4");
    private static final TenantControlPlane NEW = OLD.withKubernetesVersion("1.37.2")
            .withLifecycle(l -> l.allowMultiMinorUpgrade(true).snapshotRecipient(KEY.recipient()));

    @ParameterizedTest
    @ValueSource(strings = {"StatefulSet acme-etcd", "Service acme", "Secret acme-apiserver"})
    void apply_objectIsDeletedDuringTheWait_repairsIt(String id) {
        create(OLD);
        FakeUnderCluster cluster = world.open();
        cluster.later(Duration.ofMinutes(1), () -> {
            world.objects().values().stream()
                    .filter(object -> object.kind().equals(Kind.SNAPSHOT))
                    .forEach(snapshot -> outside((objects, lease) ->
                            objects.replaceStatus(lease, snapshot.with("Running", "status", "phase"))));
            world.destroy(id);
        });
        cluster.later(Duration.ofMinutes(3), () -> cluster.crashAt(cluster.writes() + 1, true));

        assertThatThrownBy(() -> InMemoryPods.on(cluster).apply(NEW).awaitReady(Duration.ofHours(2)));

        assertThat(world.objects()).containsKey(id);
        assertThat(images()).containsExactly("etcd:v3.6", "kube-apiserver:v1.35.4");
    }
}
