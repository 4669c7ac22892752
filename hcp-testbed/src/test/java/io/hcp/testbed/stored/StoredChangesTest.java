package io.hcp.testbed.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.etcd.KeyRange;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.testbed.cluster.UpgradedPods;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the tenants of format 2, some of which were stored in the middle of a rotation, an upgrade or an adoption. */
@Tag("data-safety")
class StoredChangesTest {
    private static final String FORMAT = "format-2";
    private static final Duration LIMIT = Duration.ofHours(1);

    private final UnderWorld world =
            StoredWorld.open(FORMAT, StoredWorld.IMAGINED).world();
    private final HostedControlPlanes hcp = InMemoryPods.on(world.open());

    @AfterEach
    void close() {
        hcp.close();
    }

    private ClusterObject object(String id) {
        return Objects.requireNonNull(world.objects().get(id), id);
    }

    private DataRecord record(String tenant) {
        return DataRecord.on(object("Secret " + tenant + "-ca")).orElseThrow();
    }

    private List<Optional<String>> pods() {
        return world.objects().values().stream()
                .filter(object -> object.kind().equals(Kind.POD))
                .map(ClusterObject::uid)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"own, secretbox-1", "shares, secretbox-1", "rotated, secretbox-2"})
    void reconcile_idleTenant_getsItsDataRecordAndKeepsItsPods(String tenant, String key) {
        List<Optional<String>> pods = pods();
        Optional<String> state = object("TenantControlPlane " + tenant).annotation(TenantResource.RECORD_ANNOTATION);
        assertThat(hcp.plan(tenant).steps()).isEmpty();

        hcp.reconcile(tenant).await(LIMIT);

        assertThat(pods()).isEqualTo(pods);
        assertThat(object("TenantControlPlane " + tenant).annotation(TenantResource.RECORD_ANNOTATION))
                .isEqualTo(state);
        assertThat(record(tenant).encryption().keys()).containsExactly(key);
        assertThat(record(tenant).version().orElseThrow()).hasToString("1.36.3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"distributing", "issuing", "withdrawing"})
    void reconcile_interruptedRotation_finishesIt(String tenant) {
        assertThat(hcp.rotations().status(tenant).orElseThrow().stage().toString())
                .isEqualToIgnoringCase(tenant);

        hcp.reconcile(tenant).await(LIMIT);

        assertThat(hcp.rotations().status(tenant).orElseThrow().stage()).isEqualTo(RotationStage.DONE);
        assertThat(record(tenant).encryption().keys()).containsExactly("secretbox-2");
        assertThat(hcp.plan(tenant).steps()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"checking", "upgrading"})
    void reconcile_interruptedUpgrade_finishesIt(String tenant) {
        hcp.reconcile(tenant).await(LIMIT);

        assertThat(record(tenant).version().orElseThrow()).hasToString("1.37.2");
        assertThat(hcp.plan(tenant).steps()).isEmpty();
    }

    @Test
    void reconcile_interruptedUpgradeToABadRelease_rollsItBack() {
        world.breakPods(pod -> UpgradedPods.runs(pod, "kube-apiserver:v1.37.2"));

        assertThatThrownBy(() -> hcp.reconcile("checking").await(LIMIT)).hasMessageContaining("was rolled back");

        assertThat(record("checking").version().orElseThrow()).hasToString("1.36.3");
        assertThat(hcp.plan("checking").steps()).isEmpty();
    }

    @Test
    void reconcile_interruptedAdoption_finishesItAndGetsTheRecordOnceConfirmed() {
        hcp.reconcile("acme").await(LIMIT);
        hcp.adoptions().confirm("acme").await(LIMIT);

        assertThat(record("acme").version().orElseThrow()).hasToString("1.35.4");
        assertThat(hcp.plan("acme").steps()).isEmpty();
    }

    @Test
    void apply_retainedTenant_hasItsRotatedKeysBack() {
        String id = object("Secret retained-ca")
                .annotation(TenantResource.RETAINED_ID)
                .orElseThrow();

        hcp.apply(TenantControlPlane.builder()
                        .name("retained")
                        .tenantId(id)
                        .kubernetesVersion("1.36.3")
                        .build())
                .awaitReady(LIMIT);

        assertThat(record("retained").encryption().keys()).containsExactly("secretbox-2");
    }

    @ParameterizedTest
    @CsvSource({
        "before-rotation.age, rotated, secretbox-2 secretbox-1",
        "after-rotation.age, rotated, secretbox-2",
        "after-rotation.age, copy, secretbox-2"
    })
    void restore_storedSnapshot_hasItsObjectAndKeys(String file, String tenant, String keys, @TempDir Path directory)
            throws IOException {
        hcp.restore(tenant, StoredFiles.snapshot(FORMAT, file, directory)).awaitReady(LIMIT);

        assertThat(world.ownEtcd(tenant + "-etcd").entries(KeyRange.below("/registry/secrets/")))
                .hasSize(1);
        assertThat(record(tenant).encryption().keys()).containsExactly(keys.split(" ", -1));
    }
}
