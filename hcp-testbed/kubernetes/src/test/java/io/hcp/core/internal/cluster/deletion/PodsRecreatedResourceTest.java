package io.hcp.core.internal.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.etcd.KeyRange;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.spec.form.TenantSchema;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A user creates a custom resource for data that was retained in a shared etcd, and deletes it before any reconcile. */
class PodsRecreatedResourceTest {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String ID = "t234bcdfghjkmnpq";
    private static final String CA = "Secret acme-ca";
    private static final TenantControlPlane ACME = SharingWorld.tenant("acme", ID);

    private final UnderWorld world = SharingWorld.open();
    private final HostedControlPlanes hcp = InMemoryPods.on(world.open());

    private ClusterObject olderCa;

    @BeforeEach
    void retain() {
        hcp.apply(withPolicy(DeletionPolicy.RETAIN)).awaitReady(LIMIT);
        olderCa = Objects.requireNonNull(world.objects().get(CA));
        hcp.delete("acme").await(LIMIT);
    }

    @AfterEach
    void close() {
        hcp.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETE", "SNAPSHOT"})
    void delete_specNamesAnotherDatastore_keepsDataAndCa(DeletionPolicy policy) {
        recreate(Stores.at(withPolicy(policy), DataStoreProfile.DEDICATED_ETCD));

        assertDeletionKeepsData("the retained data is in datastore \"shared\"");
    }

    @Test
    void delete_finalSnapshotButTheCaSecretIsOlder_keepsDataAndCa() {
        restoreOlderCa();
        recreate(withPolicy(DeletionPolicy.SNAPSHOT));

        assertDeletionKeepsData("no final snapshot can be taken");
    }

    @Test
    void delete_finalSnapshotButTheCaSecretIsFromTheCreation_keepsDataAndCa() {
        olderCa = Served.record(olderCa, false);
        restoreOlderCa();
        recreate(withPolicy(DeletionPolicy.SNAPSHOT));

        assertDeletionKeepsData("no final snapshot can be taken");
    }

    @Test
    void delete_damagedRecordAndAnotherIdWhileTheCaSecretIsOlder_keepsTheRetainedId() {
        restoreOlderCa();
        recreate(withPolicy(DeletionPolicy.RETAIN).withTenantId("t567bcdfghjkmnpq"));
        world.applyAsOther(Objects.requireNonNull(world.objects().get("TenantControlPlane acme"))
                .withAnnotation(TenantResource.RECORD_ANNOTATION, "{")
                .with(List.of(TenantResource.FINALIZER), "metadata", "finalizers"));

        hcp.delete("acme").await(LIMIT);

        assertThatThrownBy(() -> hcp.planDelete("acme")).hasMessageContaining("retained under tenant id " + ID);
    }

    @Test
    void delete_caSecretIsOlderAndTheSpecNamesAnotherDatastore_keepsDataAndCa() {
        restoreOlderCa();
        recreate(Stores.at(withPolicy(DeletionPolicy.DELETE), DataStoreProfile.DEDICATED_ETCD));

        assertDeletionKeepsData("the retained data cannot be found");
    }

    @Test
    void delete_specNamesTheDatastore_deletesDataAndCa() {
        recreate(withPolicy(DeletionPolicy.DELETE));

        hcp.delete("acme").await(LIMIT);

        assertThat(world.objects()).doesNotContainKey(CA);
        assertThat(world.etcd().entries(KeyRange.below("/" + ID + "/"))).isEmpty();
    }

    private static TenantControlPlane withPolicy(DeletionPolicy policy) {
        return ACME.withLifecycle(lifecycle -> {
            lifecycle.deletionPolicy(policy);
            if (policy == DeletionPolicy.SNAPSHOT) {
                lifecycle.snapshotRecipient(SnapshotKey.generate().recipient());
            }
        });
    }

    private void restoreOlderCa() {
        world.destroy(CA);
        world.applyAsOther(olderCa.with(null, "metadata", "uid").with(null, "metadata", "resourceVersion"));
    }

    private void recreate(TenantControlPlane spec) {
        ClusterObject written = new ClusterObject(Kind.TENANT, TenantSchema.TENANT.write(spec));
        world.applyAsOther(ClusterObject.named(Kind.TENANT, "tenants", "acme").with(written.object("spec"), "spec"));
    }

    private void assertDeletionKeepsData(String reason) {
        Plan plan = hcp.planDelete("acme");
        assertThat(plan.steps()).anyMatch(step -> step.reason().startsWith(reason));

        hcp.delete(plan).await(LIMIT);

        assertThat(world.objects()).containsKeys(CA, "Secret acme-sa").doesNotContainKey("TenantControlPlane acme");
        assertThat(world.etcd().entries(KeyRange.below("/" + ID + "/"))).isNotEmpty();
    }
}
