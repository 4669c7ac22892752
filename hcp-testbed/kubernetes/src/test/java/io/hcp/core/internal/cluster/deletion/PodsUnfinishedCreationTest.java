package io.hcp.core.internal.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.etcd.KeyRange;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tenant in a shared etcd is deleted with policy {@code Snapshot}, but lacks the keys that a snapshot contains. */
class PodsUnfinishedCreationTest {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String ID = "t234bcdfghjkmnpq";
    private static final String TENANT = "TenantControlPlane acme";
    private static final String LAST_KEY = "Secret acme-sa";
    private static final TenantControlPlane ACME = SharingWorld.tenant("acme", ID)
            .withLifecycle(lifecycle -> lifecycle
                    .deletionPolicy(DeletionPolicy.SNAPSHOT)
                    .snapshotRecipient(SnapshotKey.generate().recipient()));

    @Test
    void delete_creationStoppedAtAnyWriteBeforeTheLastKey_needsNoSnapshot() {
        int deleted = 0;
        for (int write = 1; ; write++) {
            UnderWorld world = SharingWorld.open();
            try (HostedControlPlanes dying = InMemoryPods.on(world.open().crashAt(write, true))) {
                assertThatThrownBy(() -> dying.apply(ACME).awaitReady(LIMIT)).isNotNull();
            }
            if (world.objects().containsKey(LAST_KEY)) {
                break;
            }
            if (world.objects().containsKey(TENANT)) {
                world.time().advance(UnderWorld.LEASE_LASTS);
                try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
                    hcp.delete("acme").await(LIMIT);
                }
                assertThat(world.objects()).doesNotContainKeys(TENANT, "Secret acme-ca");
                deleted++;
            }
        }
        assertThat(deleted).isGreaterThan(2);
    }

    /** Without data, the remaining keys are still needed for a backup of the datastore. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void planDelete_tenantHasLostItsCaAndStatus_stillNeedsTheSnapshot(boolean hasLostItsData) {
        UnderWorld world = SharingWorld.open();
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            hcp.apply(ACME).awaitReady(LIMIT);
        }
        world.destroy("Secret acme-ca");
        world.destroy("Deployment acme");
        if (hasLostItsData) {
            SharingWorld.asRoot(world, etcd -> etcd.keys().delete(KeyRange.below("/" + ID + "/")));
        }
        ClusterObject tenant = Objects.requireNonNull(world.objects().get(TENANT));
        world.restore(List.of(tenant.with(null, "status")));

        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            assertThat(hcp.planDelete("acme").steps())
                    .extracting(step -> step.id())
                    .contains(StepTitles.SNAPSHOT);
        }
    }
}
