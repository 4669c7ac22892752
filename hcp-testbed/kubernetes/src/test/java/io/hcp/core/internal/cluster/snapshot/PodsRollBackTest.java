package io.hcp.core.internal.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.Upgrade;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotBucket;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.cluster.UpgradedPods;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeBucket;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots from before, during and after an upgrade. */
@Tag("data-safety")
class PodsRollBackTest extends EncryptedPods {
    private static final List<String> BEFORE = List.of("etcd:v3.6", "kube-apiserver:v1.35.4");

    @BeforeEach
    void createTenant() {
        create(ENCRYPTED);
    }

    private void rollBack(SnapshotFile snapshot) {
        with(hcp -> hcp.upgrades().rollBack("acme", snapshot).awaitReady(LIMIT));
    }

    @Test
    void rollBack_afterAnUpgradeAndARevocation_hasTheOldVersionAndKeepsAddressAndKeys() {
        SnapshotFile snapshot = keptSnapshot();
        upgrade("1.37.2");
        rotate(Rotation.revoking());
        Optional<String> endpoint = object(OWN).text("status", "endpoint");

        rollBack(snapshot);

        assertThat(images()).isEqualTo(BEFORE);
        assertThat(object(OWN).text("status", "endpoint")).isEqualTo(endpoint);
        assertThat(trusted()).containsExactly("CN=kubernetes-2");
        assertThat(encryptionKeys()).containsExactly("secretbox-2", "secretbox-1");
        assertIsWhole();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 8, 14, 18})
    void rollBack_killedAtAWrite_isFinishedByRepeatingTheCall(long write) {
        SnapshotFile snapshot = keptSnapshot();
        upgrade("1.37.2");
        FakeUnderCluster victim = world.open().crashAt(write, true);
        assertThatThrownBy(() -> InMemoryPods.on(victim)
                        .upgrades()
                        .rollBack("acme", snapshot)
                        .awaitReady(LIMIT))
                .isInstanceOfAny(HcpException.class, Crashed.class);
        assertThat(victim.isCrashed()).isTrue();
        world.time().advance(UnderWorld.LEASE_LASTS);

        rollBack(snapshot);

        assertThat(images()).isEqualTo(BEFORE);
        assertIsWhole();
    }

    @Test
    @Tag("remedy")
    void restore_snapshotOfALaterMinor_isRefusedUntilTheTenantIsUpgraded() {
        SnapshotFile older = keptSnapshot();
        upgrade("1.37.2");
        SnapshotFile newer = keptSnapshot();
        rollBack(older);

        String remedy = refused(ErrorKind.BLOCKED, () -> restore("acme", newer));
        assertThat(images()).isEqualTo(BEFORE);

        upgrade(told(remedy, "upgrade the tenant to (\\S+) first"));
        restore("acme", newer);
        assertIsWhole();
    }

    @Test
    @Tag("remedy")
    void restore_upgradedTenantWasRetained_saysHowToBringItBackFirst() {
        SnapshotFile snapshot = keptSnapshot();
        upgrade("1.37.2");
        delete();

        String remedy = refused(ErrorKind.BLOCKED, () -> restore("acme", snapshot));

        apply(ENCRYPTED.withKubernetesVersion(told(remedy, "and version (\\S+) to bring it back")));
        rollBack(snapshot);
        assertThat(images()).isEqualTo(BEFORE);
        assertIsWhole();
    }

    @Test
    void snapshot_whileABadReleaseIsChecked_hasTheVersionThatWorked() {
        world.breakPods(pod -> UpgradedPods.runs(pod, "kube-apiserver:v1.36.3"));
        List<SnapshotFile> taken = new ArrayList<>();
        FakeUnderCluster process = world.open();
        process.later(Duration.ofMinutes(2), () -> {
            assertThat(images()).contains("kube-apiserver:v1.36.3");
            taken.add(keptSnapshot());
        });
        try (HostedControlPlanes hcp = InMemoryPods.on(process)) {
            assertThatThrownBy(() ->
                            hcp.upgrades().start("acme", Upgrade.to("1.36.3")).await(LIMIT))
                    .hasMessageContaining("was rolled back");
        }

        world = new UnderWorld();
        restore("acme", taken.get(0));

        assertThat(images()).isEqualTo(BEFORE);
    }

    @Test
    void retain_snapshotOfAnUpgrade_isKept() {
        SnapshotDirectory snapshots = SnapshotDirectory.at(directory);
        with(hcp -> hcp.upgrades()
                .withSnapshots(snapshots, KEY.recipient())
                .start("acme", Upgrade.to("1.36.3"))
                .await(LIMIT));
        List<Path> beforeUpgrade = snapshots.list("acme");
        var _ = keptSnapshot();

        assertThat(snapshots.retain("acme", 0)).hasSize(1);

        assertThat(snapshots.list("acme")).hasSize(1).isEqualTo(beforeUpgrade);
    }

    @Test
    void rollBack_upgradeIsUnfinished_endsIt() {
        SnapshotFile snapshot = keptSnapshot();
        edit(
                OWN,
                new UpgradeState(
                        Optional.empty(),
                        KubernetesVersion.parse("1.35.4"),
                        List.of(KubernetesVersion.parse("1.36.3")),
                        true,
                        Optional.empty(),
                        false,
                        List.of(),
                        OptionalInt.empty())::on);

        rollBack(snapshot);
        reconcile();

        assertThat(images()).isEqualTo(BEFORE);
    }

    @Test
    void retain_snapshotOfAnUpgradeInABucket_isKept() {
        SnapshotBucket bucket = SnapshotBucket.in(new FakeBucket(), directory);
        with(hcp -> hcp.upgrades()
                .withSnapshots(bucket, KEY.recipient())
                .start("acme", Upgrade.to("1.36.3"))
                .await(LIMIT));
        List<String> beforeUpgrade = bucket.list("acme");
        with(hcp -> assertThat(bucket.take(hcp.get("acme").orElseThrow(), KEY.recipient()))
                .isNotIn(beforeUpgrade));

        assertThat(bucket.retain("acme", 0)).hasSize(1);

        assertThat(bucket.list("acme")).hasSize(1).isEqualTo(beforeUpgrade);
    }

    @Test
    @Tag("remedy")
    void reconcile_gitOpsSetsTheVersionAgainAfterARollBack_waitsUntilTheUserAsks() {
        SnapshotFile snapshot = keptSnapshot();
        upgrade("1.36.3");
        edit(OWN, tenant -> tenant.with("1.37.2", "spec", "kubernetes", "version"));
        rollBack(snapshot);

        edit(OWN, tenant -> tenant.with("1.36.3", "spec", "kubernetes", "version"));

        assertUpgradesOnlyOnRequest();
    }

    @Test
    @Tag("remedy")
    void reconcile_copyFromBeforeARollBack_waitsUntilTheUserAsks() {
        putBackACopyFromBeforeTheRollBackOf("1.36.3");

        assertUpgradesOnlyOnRequest();
    }

    @Test
    @Tag("remedy")
    void reconcile_copyFromBeforeARollBackOfEtcd_acceptsTheFormerVersion() {
        putBackACopyFromBeforeTheRollBackOf("1.37.2");
        List<String> pods = podUids();

        refused(ErrorKind.INVALID_SPEC, this::reconcile); // The spec skips a minor version.
        edit(OWN, tenant -> tenant.with("1.35.4", "spec", "kubernetes", "version"));
        reconcile();

        assertThat(podUids()).isEqualTo(pods);
        assertIsWhole();
    }

    private void putBackACopyFromBeforeTheRollBackOf(String version) {
        SnapshotFile snapshot = keptSnapshot();
        upgrade(version);
        ClusterObject copy = object(OWN);
        rollBack(snapshot);
        edit(OWN, live -> copy.with(live.resourceVersion().orElseThrow(), "metadata", "resourceVersion"));
    }

    private void assertUpgradesOnlyOnRequest() {
        String annotation = told(refused(ErrorKind.BLOCKED, this::reconcile), "annotate tcp acme (\\S+)-$");
        assertThat(images()).isEqualTo(BEFORE);

        edit(OWN, tenant -> tenant.withAnnotation(annotation, null));
        reconcile();

        assertThat(images()).contains("kube-apiserver:v1.36.3");
        assertIsWhole();
    }
}
