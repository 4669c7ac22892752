package io.hcp.testbed.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.RotationStatus;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.Plan;
import io.hcp.core.SnapshotBucket;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotKey;
import io.hcp.core.Snapshots;
import io.hcp.testbed.cluster.KamajiWorld;
import io.hcp.testbed.fake.FakeBucket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryPointsTest extends OnFakeCluster {
    private static final SnapshotKey KEY = SnapshotKey.generate();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void snapshots_inADirectoryOrABucket_behaveAlike(boolean inBucket, @TempDir Path directory) {
        Snapshots snapshots = inBucket
                ? hcp.snapshots(SnapshotBucket.in(new FakeBucket(), directory))
                : hcp.snapshots(SnapshotDirectory.at(directory));
        hcp.create(ACME).awaitReady(LIMIT);

        String first = snapshots.take("acme", KEY.recipient());
        cluster.settle();
        String second = snapshots.take("acme", KEY.recipient());

        assertThat(snapshots.list("acme")).containsExactly(first, second);
        assertThat(snapshots.verify(first, KEY.identity()).tenant()).isEqualTo("acme");
        assertThat(snapshots
                        .restore("acme", first, KEY.identity())
                        .awaitReady(LIMIT)
                        .status()
                        .ready())
                .isTrue();
        snapshots.delete(first);
        assertThat(snapshots.list("acme")).containsExactly(second);
        assertFails(ErrorKind.NOT_FOUND, first, () -> snapshots.verify(first, KEY.identity()));
        assertFails(ErrorKind.NOT_FOUND, first, () -> snapshots.restore("acme", first, KEY.identity()));
        assertFails(ErrorKind.NOT_FOUND, "globex", () -> snapshots.take("globex", KEY.recipient()));
    }

    @Test
    void apply_planOfAnUpgrade_takesItsSnapshotAndUpgrades(@TempDir Path directory) {
        hcp.create(ACME).awaitReady(LIMIT);
        SnapshotDirectory storage = SnapshotDirectory.at(directory);
        Plan plan = hcp.upgrades().withSnapshots(storage, KEY.recipient()).plan("acme", Upgrade.to("1.36.3"));

        hcp.apply(plan).awaitReady(LIMIT);

        assertThat(hcp.summaries("").get(0).version()).contains(KubernetesVersion.parse("1.36.3"));
        assertThat(storage.list("acme")).hasSize(1);
        assertFails(ErrorKind.PLAN_STALE, "acme", () -> hcp.apply(plan));
    }

    @Test
    void apply_planOfARotation_rotatesOnce() {
        hcp.create(ACME).awaitReady(LIMIT);
        Plan plan = hcp.rotations().plan("acme", Rotation.revoking(RotatedKey.SERVICE_ACCOUNT_KEY));

        hcp.apply(plan).awaitReady(LIMIT);

        assertFails(ErrorKind.PLAN_STALE, "acme", () -> hcp.apply(plan));
        assertThat(hcp.rotations().status("acme")).map(RotationStatus::number).contains(1);
    }

    @Test
    void apply_planOfARotationAfterAChange_startsNothing() {
        hcp.create(ACME).awaitReady(LIMIT);
        Plan plan = hcp.rotations().plan("acme", Rotation.ofEverything());
        hcp.update("acme", spec -> spec.withControlPlane(c -> c.replicas(1))).awaitReady(LIMIT);

        assertFails(ErrorKind.PLAN_STALE, "acme", () -> hcp.apply(plan));
        assertThat(hcp.rotations().status("acme")).isEmpty();
    }

    @Test
    void apply_plansOfAnAdoptionAndItsConfirmation_adoptTheTenantWithItsLabels() {
        KamajiWorld kamaji = new KamajiWorld();
        kamaji.on(library -> library.apply(library.adoptions().plan(KamajiWorld.ACME.withLabel("customer", "c1")))
                .awaitReady(KamajiWorld.LIMIT));
        kamaji.assertIsAdopted();

        kamaji.on(library -> {
            library.apply(library.adoptions().planConfirm("acme")).awaitReady(KamajiWorld.LIMIT);
            assertThat(library.list("customer=c1")).hasSize(1);
        });
        kamaji.assertIsConfirmed();
    }
}
