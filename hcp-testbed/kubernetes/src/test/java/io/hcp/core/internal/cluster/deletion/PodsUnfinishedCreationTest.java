package io.hcp.core.internal.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.Rotation;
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
    private static final String ROTATED_KEYS = "Secret acme.generations";
    private static final TenantControlPlane ACME = SharingWorld.tenant("acme", ID)
            .withKubernetes(kubernetes -> kubernetes.encryptionAtRest(encryption -> {}))
            .withLifecycle(lifecycle -> lifecycle
                    .deletionPolicy(DeletionPolicy.SNAPSHOT)
                    .snapshotRecipient(SnapshotKey.generate().recipient()));

    @Test
    void delete_creationStoppedAtAnyWriteBeforeTheLastKey_needsNoSnapshot() {
        int deleted = 0;
        for (int write = 1; ; write++) {
            UnderWorld world = createdUpTo(write);
            if (world.objects().containsKey(LAST_KEY)) {
                break;
            }
            if (world.objects().containsKey(TENANT)) {
                try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
                    hcp.delete("acme").await(LIMIT);
                }
                assertThat(world.objects()).doesNotContainKeys(TENANT, "Secret acme-ca");
                deleted++;
            }
        }
        assertThat(deleted).isGreaterThan(2);
    }

    @Test
    void delete_unfinishedTenantAndProcessKilledAtAnyWrite_finishesAtTheNextAttempt() {
        int write = 1;
        for (; ; write++) {
            UnderWorld world = createdWithoutLastKey();
            try (HostedControlPlanes dying = InMemoryPods.on(world.open().crashAt(write, true))) {
                var _ = catchThrowable(() -> dying.delete("acme").await(LIMIT));
            }
            if (!world.objects().containsKey(TENANT)) {
                break;
            }
            world.time().advance(UnderWorld.LEASE_LASTS);
            try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
                hcp.delete("acme").await(LIMIT);
            }
            assertThat(world.objects()).doesNotContainKeys(TENANT, "Secret acme-ca", "Secret acme-proxy");
        }
        assertThat(write).isGreaterThan(3);
    }

    /** The first attempt deletes the Deployment, so the second one needs other evidence that the tenant has served. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Secret acme-encryption-",
                "Secret acme-apiserver",
                "Secret acme-controller-manager",
                "Secret acme.startup-",
                ROTATED_KEYS
            })
    void delete_tenantHasLostEverythingButSomeKeys_keepsThemAtEveryAttempt(String kept) {
        UnderWorld world = SharingWorld.open();
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            hcp.apply(ACME).awaitReady(LIMIT);
            if (kept.equals(ROTATED_KEYS)) {
                hcp.rotations().start("acme", Rotation.revoking()).await(LIMIT);
            }
        }
        List<String> secrets = world.objects().keySet().stream()
                .filter(id -> id.startsWith("Secret acme"))
                .toList();
        List<String> keys = secrets.stream().filter(id -> id.startsWith(kept)).toList();
        assertThat(keys).as("%s among %s", kept, secrets).isNotEmpty();
        secrets.stream().filter(id -> !keys.contains(id)).forEach(world::destroy);
        loseData(world);
        loseStatus(world);

        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            for (int attempt = 1; attempt <= 2; attempt++) {
                assertThatThrownBy(() -> hcp.delete("acme").await(LIMIT))
                        .as("attempt %d", attempt)
                        .isInstanceOf(HcpException.class);
            }
        }
        assertThat(world.objects().keySet()).containsAll(keys);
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
            loseData(world);
        }
        loseStatus(world);

        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            assertThat(hcp.planDelete("acme").steps())
                    .extracting(step -> step.id())
                    .contains(StepTitles.SNAPSHOT);
        }
    }

    /** Returns a cluster in which the creating process died at this write, and its Lease has expired. */
    private static UnderWorld createdUpTo(int write) {
        UnderWorld world = SharingWorld.open();
        try (HostedControlPlanes dying = InMemoryPods.on(world.open().crashAt(write, true))) {
            assertThatThrownBy(() -> dying.apply(ACME).awaitReady(LIMIT)).isNotNull();
        }
        world.time().advance(UnderWorld.LEASE_LASTS);
        return world;
    }

    /** Refuses the Secret by its name, since concurrent steps make the numbers of writes differ between runs. */
    private static UnderWorld createdWithoutLastKey() {
        UnderWorld world = SharingWorld.open();
        world.admit(
                written -> {
                    if (written.id().equals(LAST_KEY)) {
                        throw new HcpException(ErrorKind.BLOCKED, "exceeded quota", "raise it");
                    }
                    return written;
                },
                true);
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            assertThatThrownBy(() -> hcp.apply(ACME).awaitReady(LIMIT)).hasMessageContaining("exceeded quota");
        }
        assertThat(world.objects())
                .containsKeys("Secret acme-ca", "Secret acme-proxy")
                .doesNotContainKey(LAST_KEY);
        return world;
    }

    private static void loseData(UnderWorld world) {
        SharingWorld.asRoot(world, etcd -> etcd.keys().delete(KeyRange.below("/" + ID + "/")));
    }

    private static void loseStatus(UnderWorld world) {
        ClusterObject tenant = Objects.requireNonNull(world.objects().get(TENANT));
        world.restore(List.of(tenant.with(null, "status")));
    }
}
