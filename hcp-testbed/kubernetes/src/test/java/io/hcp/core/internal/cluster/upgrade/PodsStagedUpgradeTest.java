package io.hcp.core.internal.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Operation;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.cluster.UpgradedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An upgrade is checked before it begins and after each replica, and is rolled back if a replica fails. */
@Tag("data-safety")
class PodsStagedUpgradeTest extends UpgradedPods {
    @Test
    void start_threeMinors_takesASnapshotAndGoesThroughEach(@TempDir Path directory) {
        hcp.apply(ACME).awaitReady(LIMIT);
        SnapshotKey key = SnapshotKey.generate();
        SnapshotDirectory snapshots = SnapshotDirectory.at(directory);
        Upgrade upgrade = LATEST.withVia(KubernetesVersion.parse("1.35.9"));

        Operation work = hcp.upgrades()
                .withSnapshots(snapshots, key.recipient())
                .start("acme", upgrade)
                .await(LIMIT);

        assertThat(work.plan().steps())
                .extracting(PlanStep::id)
                .containsSubsequence(
                        "try images and room",
                        "upgrade to 1.35.9",
                        "await rollout (1.35.9)",
                        "upgrade to 1.36.3",
                        "upgrade to 1.37.2",
                        "roll datastore (1.37.2)")
                .filteredOn(id -> id.startsWith("roll "))
                .hasSize(1);
        assertThat(work.plan().toString())
                .contains("rolls datastore, control plane")
                .containsOnlyOnce("cannot be rolled back");
        assertThat(SnapshotFile.of(snapshots.list("acme").get(0), key.identity())
                        .verify()
                        .kubernetesVersion())
                .hasToString("1.34.4");
        assertRuns("1.37.2", "3.7");
        assertThat(hcp.upgrades().start("acme", upgrade).plan().steps()).isEmpty();
    }

    @Test
    void plan_viaThatWouldNotBeUsed_isRefused() {
        hcp.apply(ACME).awaitReady(LIMIT);

        for (String unused : List.of("1.53.9", "1.37.1", "1.35.8")) {
            Upgrade upgrade = LATEST.withVia(KubernetesVersion.parse("1.35.9"), KubernetesVersion.parse(unused));
            assertThatThrownBy(() -> hcp.upgrades().plan("acme", upgrade))
                    .hasMessageContainingAll("VersionNotOnPath", unused);
        }
    }

    @Test
    void start_firstReplicaFails_leavesThePodsOfBefore() {
        hcp.apply(ACME).awaitReady(LIMIT);
        List<String> before = pods("");
        world.breakPods(pod -> runs(pod, ":v1.35.4"));

        assertThatThrownBy(() -> hcp.upgrades().start("acme", LATEST).await(LIMIT))
                .hasMessageContainingAll("to 1.35.4 was rolled back", "is not ready");

        assertThat(pods("")).isEqualTo(before);
        assertRuns("1.34.4", "3.6");
    }

    @Test
    void start_lastReplicaOfTheLastMinorFails_goesBackOneMinorAndKeepsEtcd() {
        hcp.apply(ACME).awaitReady(LIMIT);
        List<String> seen = new ArrayList<>();
        world.breakPods(pod -> {
            if (runs(pod, ":v1.37.2") && !seen.contains(pod.name())) {
                seen.add(pod.name());
            }
            return seen.indexOf(pod.name()) == 2;
        });

        assertThatThrownBy(() -> hcp.upgrades().start("acme", LATEST).await(LIMIT))
                .hasMessageContaining("was rolled back, and the tenant runs 1.36.3");

        assertRuns("1.36.3", "3.6");
    }

    @Test
    void plan_eachReasonOfThePreflight_isAnObstacle() {
        hcp.apply(ACME.withKubernetes(k -> k.putFeatureGate("BtreeWatchCache", true))
                        .withControlPlane(
                                c -> c.controllerManager(a -> a.putExtraArg("concurrent-service-syncs", "2"))))
                .awaitReady(LIMIT);
        RotatedPods.addNode(world, "old", "v1.33.13", true);
        RotatedPods.addNode(world, "recent", "v1.34.4-eks", true);
        world.loads()
                .requestDeprecated(
                        "acme",
                        "group=\"storage.k8s.io\",removed_release=\"1.37\",resource=\"volumeattributesclasses\",version=\"v1beta1\"");
        world.inside()
                .change(
                        "acme",
                        "/apis/storage.k8s.io/v1beta1/volumeattributesclasses/fast",
                        Optional.of(
                                "{\"metadata\": {\"managedFields\": [{\"manager\": \"helm\", \"apiVersion\": \"storage.k8s.io/v1beta1\"}]}}"));

        assertThat(hcp.upgrades().plan("acme", LATEST).obstacles())
                .extracting(Obstacle::problem)
                .satisfiesExactlyInAnyOrder(
                        gate -> assertThat(gate).contains("BtreeWatchCache"),
                        flag -> assertThat(flag).contains("concurrent-service-syncs"),
                        nodes -> assertThat(nodes).endsWith("too old for Kubernetes 1.37: old (v1.33.13)"),
                        api -> assertThat(api).contains("storage.k8s.io/v1beta1", "written by helm"));
        assertThat(hcp.upgrades()
                        .plan("acme", LATEST.withIgnoreRemovedApis(true))
                        .obstacles())
                .hasSize(3);
        assertThatThrownBy(() -> hcp.upgrades().start("acme", LATEST)).isInstanceOf(HcpException.class);
        assertThat(hcp.plan("acme").steps()).isEmpty();
    }

    @Test
    @Tag("remedy")
    void start_imageOfTheLastMinorOrRoomIsMissing_replacesNothing() {
        hcp.apply(ACME).awaitReady(LIMIT);
        List<String> before = pods("");
        for (String image : List.of("kube-scheduler:v1.37", "etcd:v3.7")) {
            world.pods().lackImages(name -> name.contains(image));
            assertThatThrownBy(() -> hcp.upgrades().start("acme", LATEST).await(LIMIT))
                    .hasMessageContaining(image);
        }
        world.pods().lackImages(name -> false);
        world.pods()
                .refuse(
                        pod -> !pod.objects("spec", "containers").toString().contains("cpu=10m"),
                        "exceeded quota: small");
        assertThatThrownBy(() -> hcp.upgrades().start("acme", LATEST).await(LIMIT))
                .hasMessageContaining("exceeded quota: small");
        assertThat(pods("")).isEqualTo(before);
        assertRuns("1.34.4", "3.6");

        world.pods().refuse(pod -> false, "");
        hcp.upgrades().start("acme", Upgrade.to("1.35.4")).await(LIMIT);
        assertRuns("1.35.4", "3.6");
    }

    @Test
    void reconcile_restoredWithTheNextEtcdAmidTheRollout_neverGoesBack(@TempDir Path directory) {
        SnapshotKey key = SnapshotKey.generate();
        Path snapshot = SnapshotDirectory.at(directory)
                .take(hcp.apply(ACME.withKubernetesVersion("1.36.3")).awaitReady(LIMIT), key.recipient());
        interruptRollout();
        assertThatThrownBy(() -> hcp.apply(ACME.withKubernetesVersion("1.37.2").withControlPlane(c -> c.replicas(2))))
                .hasMessageContaining("is being upgraded");
        hcp.restore("acme", SnapshotFile.of(snapshot, key.identity())).awaitReady(LIMIT);
        world.breakPods(pod -> runs(pod, ":v1.37.2"));

        assertThatThrownBy(() -> hcp.reconcile("acme").await(LIMIT)).hasMessageNotContaining("rolled back");

        assertThat(pods("etcd:v3.7")).hasSize(1);
    }

    private void interruptRollout() {
        FakeUnderCluster victim = world.open();
        victim.later(Duration.ofSeconds(15), () -> victim.crashAt(victim.writes() + 1, true));
        assertThatThrownBy(
                () -> InMemoryPods.on(victim).upgrades().start("acme", LATEST).await(LIMIT));
        world.time().advance(UnderWorld.LEASE_LASTS);
    }

    /** Scenario pods-histories kills it at every write. */
    @ParameterizedTest
    @CsvSource({"9, false", "20, true", "30, false", "40, false", "41, false"})
    void start_killedAtAWrite_isFinishedOrRolledBack(long write, boolean fails) {
        assertThat(kill(write, fails).isCrashed()).isTrue();
    }
}
