package io.hcp.core.internal.cluster.rotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.api.RotationStatus;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.cluster.RotationCrashes;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Keys are rotated in stages, so that no pod ever receives a credential that it does not trust. */
@Tag("data-safety")
class PodsRotationTest {
    private static final Duration LIMIT = RotatedPods.LIMIT;
    private static final Rotation AT_ONCE = RotatedPods.AT_ONCE;
    private static final SnapshotKey KEY = SnapshotKey.generate();

    private final RotatedPods pods = new RotatedPods();

    @Test
    void start_twice_leavesOnlyTheNewestKeys() {
        pods.on(hcp -> assertThat(hcp.rotations().plan("acme", AT_ONCE).steps())
                .extracting(PlanStep::id)
                .containsExactly(
                        "distribute new trust",
                        "issue certificates (new trust)",
                        "roll datastore (new trust)",
                        "roll control plane (new trust)",
                        "await rollout (new trust)",
                        "publish endpoint (new trust)",
                        "check trust",
                        "issue with new keys",
                        "issue certificates (new keys)",
                        "roll control plane (new keys)",
                        "await rollout (new keys)",
                        "publish endpoint (new keys)",
                        "record key switch",
                        "update nodes",
                        "find users of old keys",
                        "await rollout (before re-encryption)",
                        "re-encrypt objects",
                        "withdraw old keys",
                        "issue certificates (without old keys)",
                        "roll datastore (without old keys)",
                        "roll control plane (without old keys)",
                        "await rollout (without old keys)",
                        "publish endpoint (without old keys)",
                        "check withdrawal"));
        assertThat(pods.world.objects()).doesNotContainKey("Secret acme.generations");

        pods.rotate(AT_ONCE);
        pods.assertDoneWith(2);
        assertThat(pods.world.inside().written()).containsSubsequence("Job on one", RotatedPods.SECRET, "Job on one");
        pods.rotate(AT_ONCE);

        pods.assertDoneWith(3);
        assertThat(pods.world.objects())
                .containsKeys("Secret acme-encryption-secretbox-1", "Secret acme-encryption-secretbox-2");
    }

    @Test
    void status_inAProcessThatKnowsTheOldKeys_isReady() {
        try (HostedControlPlanes other = InMemoryPods.on(pods.world.open())) {
            ControlPlane tenant = other.get("acme").orElseThrow();
            assertThat(tenant.status().ready()).isTrue();

            pods.rotate(AT_ONCE);

            assertThat(tenant.status().ready()).isTrue();
            assertThat(tenant.status()
                            .condition(Condition.KEYS_ROTATED)
                            .orElseThrow()
                            .reason())
                    .isEqualTo("Done");
        }
    }

    @Test
    void start_withTheDefaultOverlap_withdrawsADayLater() {
        pods.rotate(Rotation.ofEverything());
        assertThat(pods.status().stage()).isEqualTo(RotationStage.ISSUED);
        pods.world.time().advance(Duration.ofHours(23));
        pods.on(hcp -> hcp.reconcile("acme").await(LIMIT));
        assertThat(pods.trusted()).containsExactly(List.of("CN=kubernetes", "CN=kubernetes-2"));

        pods.world.time().advance(Duration.ofHours(1));
        pods.on(hcp -> hcp.reconcile("acme").await(LIMIT));

        pods.assertDoneWith(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUESTED", "DISTRIBUTED", "ISSUED"})
    void takeBack_whilePaused_leavesOnlyTheFirstKeys(RotationStage stage) {
        pods.rotate(AT_ONCE.withPauseAt(stage));
        pods.on(hcp -> assertThat(hcp.plan("acme").steps()).isEmpty());
        assertThat(pods.status()).returns(stage, RotationStatus::stage).returns(true, RotationStatus::paused);

        pods.on(hcp -> hcp.rotations().takeBack("acme").await(LIMIT));

        pods.assertDoneWith(1);
    }

    @Test
    void pause_byAnotherProcessWithinAStage_completesThatStageOnly() {
        FakeUnderCluster first = pods.world.open();
        first.later(
                Duration.ofSeconds(1), () -> pods.on(other -> other.rotations().pause("acme")));

        pods.on(first, hcp -> hcp.rotations().start("acme", AT_ONCE).await(LIMIT));

        assertThat(pods.status())
                .returns(RotationStage.DISTRIBUTED, RotationStatus::stage)
                .returns(true, RotationStatus::paused);
        pods.on(hcp -> hcp.rotations().resume("acme").await(LIMIT));
        pods.assertDoneWith(2);
        pods.on(hcp -> assertThatThrownBy(() -> hcp.rotations().takeBack("acme"))
                .hasMessageContaining("cannot be rolled back"));
    }

    @Test
    @Tag("remedy")
    void start_nodeWithoutJob_isNamedAndHoldsTheWithdrawal() {
        pods.world.inside().refuse(path -> path.contains("/jobs/"));

        assertThatThrownBy(() -> pods.rotate(AT_ONCE))
                .hasMessageContainingAll(
                        "Node one: script=$(kubectl", "kubectl annotate node one --overwrite hcp.io/keys=1");

        assertThat(pods.status().users()).singleElement().asString().startsWith("Node one");
        assertThat(pods.trusted()).containsExactly(List.of("CN=kubernetes", "CN=kubernetes-2"));
        pods.world
                .inside()
                .change(
                        "acme",
                        "/api/v1/nodes/one",
                        Optional.of("{\"metadata\": {\"name\": \"one\", \"annotations\": {\"hcp.io/keys\": \"1\"}}}"));
        pods.on(hcp -> hcp.reconcile("acme").await(LIMIT));
        pods.assertDoneWith(2);
    }

    @Test
    void start_revoking_saysWhatItCostsAndDoesNotWait() {
        RotatedPods.addNode(pods.world, "off", "v1.36.3", false);
        pods.on(hcp -> assertThat(
                        hcp.rotations().plan("acme", Rotation.revoking()).toString())
                .containsIgnoringWhitespaces(
                        "rolls datastore, control plane",
                        "kubeconfigs with a certificate from the old CA",
                        "locked out"));

        pods.rotate(Rotation.revoking());

        pods.assertDoneWith(2);
        pods.on(hcp -> assertThat(hcp.get("acme")
                        .orElseThrow()
                        .status()
                        .condition(Condition.KEYS_ROTATED)
                        .orElseThrow()
                        .message())
                .endsWith("not updated: node off"));
    }

    @Test
    @Tag("remedy")
    void start_objectCannotBeWritten_keepsTheOldEncryptionKey() {
        pods.world.inside().refuse(RotatedPods.SECRET::equals);

        assertThatThrownBy(() -> pods.rotate(AT_ONCE))
                .hasMessageContainingAll(RotatedPods.SECRET, "denied by a policy");

        assertThat(pods.keys.encryptionKeys()).containsExactly(List.of("secretbox-2", "secretbox-1"));
        pods.world.inside().refuse(path -> false);
        pods.on(hcp -> hcp.reconcile("acme").await(LIMIT));
        pods.assertDoneWith(2);
    }

    @Test
    void start_badRequests_recordNothing() {
        pods.on(hcp -> assertThatThrownBy(() -> hcp.rotations()
                        .start("acme", AT_ONCE.withOverlap(Duration.ofDays(-1)).withPauseAt(RotationStage.ISSUING)))
                .isInstanceOfSatisfying(
                        InvalidSpecException.class,
                        e -> assertThat(e.problems())
                                .extracting(Problem::code)
                                .containsExactly("OverlapOutOfRange", "StageInvalid")));
        assertThat(pods.world.objects()).doesNotContainKey("Secret acme.generations");

        pods.rotate(AT_ONCE.withPauseAt(RotationStage.REQUESTED));
        assertThatThrownBy(() -> pods.rotate(Rotation.revoking()))
                .hasMessageContaining("already has a rotation in progress");
    }

    @Test
    void restore_snapshotFromBefore_bringsItsEncryptionKeyBackAndNoCa(@TempDir Path directory) {
        SnapshotDirectory snapshots = SnapshotDirectory.at(directory);
        pods.on(hcp -> snapshots.take(hcp.get("acme").orElseThrow(), KEY.recipient()));
        pods.rotate(AT_ONCE);
        pods.world.destroy("Secret acme-encryption-secretbox-1");

        pods.on(hcp -> hcp.restore(
                        "acme", SnapshotFile.of(snapshots.list("acme").get(0), KEY.identity()))
                .awaitReady(LIMIT));

        assertThat(pods.keys.encryptionKeys()).containsExactly(List.of("secretbox-2", "secretbox-1"));
        assertThat(pods.trusted()).containsExactly(List.of("CN=kubernetes-2"));
    }

    @Test
    @Tag("remedy")
    void reconcile_generationsLost_neverSignsWithTheWithdrawnCa(@TempDir Path directory) {
        SnapshotDirectory snapshots = SnapshotDirectory.at(directory.resolve("after"));
        SnapshotDirectory earlier = SnapshotDirectory.at(directory.resolve("before"));
        pods.on(hcp -> earlier.take(hcp.get("acme").orElseThrow(), KEY.recipient()));
        pods.rotate(AT_ONCE);
        pods.on(hcp -> snapshots.take(hcp.get("acme").orElseThrow(), KEY.recipient()));
        pods.world.destroy("Secret acme.generations");

        pods.on(hcp -> assertThatThrownBy(() -> hcp.reconcile("acme")).hasMessageContaining("acme.generations"));
        pods.on(hcp -> assertThatThrownBy(() ->
                        hcp.restore("acme", SnapshotFile.of(earlier.list("acme").get(0), KEY.identity())))
                .hasMessageContaining("taken before rotation 1"));

        SnapshotFile snapshot = SnapshotFile.of(snapshots.list("acme").get(0), KEY.identity());
        pods.on(hcp -> hcp.restore("acme", snapshot).awaitReady(LIMIT));
        pods.assertDoneWith(2);
        pods.on(hcp -> {
            hcp.delete("acme").await(LIMIT);
            assertThat(pods.world.objects().keySet()).noneMatch(id -> id.startsWith("Secret acme"));
            hcp.restore("acme", snapshot).awaitReady(LIMIT);
        });
        pods.assertDoneWith(2);
    }

    @Test
    @Tag("remedy")
    void apply_kmsAndBack_keepsThePluginUntilARotation() {
        TenantControlPlane beside = RotatedPods.ACME.withControlPlane(
                c -> c.kmsPlugin(p -> p.image("example.com/kms:1").socket("/var/run/kms/kms.sock")));
        pods.on(hcp -> hcp.apply(beside.withKubernetes(k -> k.encryptionAtRest(e -> e.kms(true))))
                .awaitReady(LIMIT));
        assertThat(pods.keys.ofReplicas("config.encryption.yaml"))
                .singleElement()
                .asString()
                .contains("apiVersion: v2", "unix:///var/run/kms/kms.sock");
        assertThat(pods.keys.encryptionKeys()).containsExactly(List.of("kms-1", "secretbox-1"));
        pods.on(hcp -> assertThatThrownBy(() -> hcp.apply(RotatedPods.ACME)).hasMessageContaining("KmsPluginMissing"));

        pods.on(hcp -> hcp.apply(beside).awaitReady(LIMIT));
        pods.rotate(AT_ONCE);
        pods.on(hcp -> hcp.apply(RotatedPods.ACME).awaitReady(LIMIT));

        pods.assertDoneWith(2);
    }

    @Test
    void withdrawNow_objectCannotBeWritten_keepsOnlyTheOldEncryptionKey() {
        pods.world.inside().refuse(RotatedPods.SECRET::equals);
        pods.rotate(Rotation.ofEverything());

        pods.on(hcp -> hcp.rotations().withdrawNow("acme").await(LIMIT));

        assertThat(pods.trusted()).containsExactly(List.of("CN=kubernetes-2"));
        assertThat(pods.keys.encryptionKeys()).containsExactly(List.of("secretbox-2", "secretbox-1"));
    }

    @Test
    void start_encryptedCrdIsNotServed_keepsTheOldEncryptionKey() {
        pods.on(hcp -> hcp.apply(RotatedPods.ACME.withKubernetes(k -> k.encryptionAtRest(e -> e.addResource("*.*"))))
                .awaitReady(LIMIT));
        pods.world
                .inside()
                .change(
                        "acme",
                        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.example.com",
                        Optional.of("{\"metadata\": {\"name\": \"widgets.example.com\"}}"));

        assertThatThrownBy(() -> pods.rotate(AT_ONCE))
                .hasMessageContaining("widgets.example.com, which has no served version");
    }

    @Test
    void apply_encryptionOnAgainAfterARotationWithout_usesNoWithdrawnKey() {
        pods.on(hcp -> hcp.apply(RotatedPods.ACME.withKubernetes(k -> k.encryptionAtRest(Optional.empty())))
                .awaitReady(LIMIT));
        pods.rotate(AT_ONCE);

        pods.on(hcp -> hcp.apply(RotatedPods.ACME).awaitReady(LIMIT));

        pods.assertDoneWith(2);
    }

    @Test
    void apply_kmsPluginWithTheSecretOfATenant_isRefused() {
        TenantControlPlane greedy = RotatedPods.ACME
                .withName("other")
                .withControlPlane(c -> c.kmsPlugin(p -> p.image("example.com/mine:1")
                        .socket("/dev/shm/kms.sock")
                        .secretName("acme-ca")));

        pods.on(hcp -> assertThatThrownBy(() -> hcp.apply(greedy)).hasMessageContaining("SecretNotForPlugin"));
    }

    /** Scenario pods-histories kills it at every write. */
    @ParameterizedTest
    @CsvSource({"9, false", "22, true", "45, true", "100, false"})
    void start_killedAtAWrite_isFinishedOrRolledBack(long write, boolean back) {
        assertThat(RotationCrashes.kill(pods, write, back)).isPresent();
    }
}
