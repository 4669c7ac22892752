package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.DataStoreFile;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.cluster.MaintainedPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A managed etcd loses volumes, is restored, or its maintainer is killed. */
@Tag("data-safety")
class PodsManagedEtcdLossTest extends ManagedEtcdPods {
    /** Only the nightly build kills the process after every write. */
    private static final int STRIDE = Boolean.getBoolean("hcp.full") ? 1 : 4;

    @Test
    void apply_twoOfFiveVolumesLost_replacesTheirMembers() {
        begin(5);
        loseVolume(0);
        loseVolume(3);

        apply(store(5));

        assertSettled(store(5));
        assertThat(stored(ACME)).containsExactly("one");
    }

    @Test
    @Tag("remedy")
    void apply_quorumOfVolumesLost_waitsForTheUsersChoice() {
        begin(3);
        loseVolume(0);
        loseVolume(2);

        assertThatThrownBy(() -> apply(store(3)))
                .hasMessageContaining(
                        "kubectl annotate datastores.hcp.io shared hcp.io/recover-from=data-shared--etcd-1");
        annotate("DataStore shared", "hcp.io/recover-from", "data-shared--etcd-1");
        apply(store(3));

        assertSettled(store(3));
        assertThat(stored(ACME)).containsExactly("one");
        assertThat(object("DataStore shared").annotation("hcp.io/recover-from")).isEmpty();
    }

    @Test
    @Tag("remedy")
    void apply_allVolumesLost_startsNoEmptyEtcdUntilAsked() {
        begin(1);
        loseVolume(0);

        assertThatThrownBy(() -> apply(store(1)))
                .hasMessageContaining(
                        "kubectl annotate --overwrite secret shared--etcd-ca hcp.io/etcd-phase=Discarded");
        assertThat(members()).noneMatch(PodView::isReady);

        annotate("Secret shared--etcd-ca", "hcp.io/etcd-phase", "Discarded");
        apply(store(1));
        assertSettled(store(1));
    }

    @Test
    void apply_secretOfAnUnfinishedCreationCameBack_deletesNoData() {
        begin(3);
        annotate("Secret shared--etcd-ca", "hcp.io/etcd-phase", "Creating");
        world.destroy("StatefulSet shared--etcd");

        apply(store(3));

        assertThat(stored(ACME)).containsExactly("one");
    }

    @Test
    @Tag("remedy")
    void apply_discardedByMistake_deletesNoData() {
        begin(1);
        annotate("Secret shared--etcd-ca", "hcp.io/etcd-phase", "Discarded");

        assertThatThrownBy(() -> apply(store(1))).hasMessageContaining("hcp.io/etcd-phase=Serving");
        annotate("Secret shared--etcd-ca", "hcp.io/etcd-phase", "Serving");

        assertSettled(store(1));
        assertThat(stored(ACME)).containsExactly("one");
    }

    @Test
    @Tag("remedy")
    void apply_casAndVolumesLost_waitsForARestore(@TempDir Path directory) {
        begin(1);
        DataStoreFile snapshot = snapshot(directory);
        Stream.of("StatefulSet shared--etcd", "PersistentVolumeClaim data-shared--etcd-0", "Secret shared--etcd-ca")
                .forEach(world::destroy);
        world.time().advance(Duration.ofMinutes(1));

        assertThatThrownBy(() -> apply(store(1))).hasMessageContaining("restore a snapshot of the datastore");
        assertThat(members()).isEmpty();

        with(hcp -> hcp.sharedDataStores().restore("shared", snapshot));
        create(ACME);
        assertThat(stored(ACME)).containsExactly("one");
    }

    @Test
    void restore_oneMemberCannotStart_servesWithTheOthers(@TempDir Path directory) {
        begin(3);
        DataStoreFile snapshot = snapshot(directory);
        world.breakPods(pod -> pod.name().equals("shared--etcd-2"));

        with(hcp -> hcp.sharedDataStores().restore("shared", snapshot));
        with(hcp -> assertThat(hcp.plan(ACME).steps()).isEmpty());

        world.breakPods(pod -> false);
        apply(store(3));
        assertSettled(store(3));
        assertThat(stored(ACME)).containsExactly("one");
    }

    @Test
    @Tag("data-safety")
    void restore_podDoesNotTerminate_isRefusedBeforeAVolumeIsDeleted(@TempDir Path directory) {
        begin(3);
        DataStoreFile snapshot = snapshot(directory);
        write(ACME, "two");
        world.applyAsOther(
                object("Pod shared--etcd-2").with(List.of("example.com/lost-node"), "metadata", "finalizers"));
        world.destroy("Pod shared--etcd-2");

        assertThatThrownBy(() -> with(hcp -> hcp.sharedDataStores().restore("shared", snapshot)))
                .hasMessageContaining("pod shared--etcd-2 does not terminate");

        assertThat(stored(ACME)).containsExactly("one", "two");
    }

    @Test
    void restore_unreadyPodOnALostNode_isRefusedBeforeAVolumeIsDeleted(@TempDir Path directory) {
        IntStream.range(0, 3).forEach(node -> world.machines().start("node-" + node));
        apply(store(3));
        create(ACME);
        write(ACME, "one");
        DataStoreFile snapshot = snapshot(directory);
        write(ACME, "two");
        world.machines().lose(members().get(2).node().orElseThrow());
        world.time().advance(Duration.ofMinutes(1));

        assertThatThrownBy(() -> with(hcp -> hcp.sharedDataStores().restore("shared", snapshot)))
                .hasMessageContaining("pod shared--etcd-2 does not terminate");

        assertThat(stored(ACME)).containsExactly("one", "two");
    }

    @Test
    void restore_storedSpecIsRefused_changesNothing(@TempDir Path directory) {
        begin(1);
        DataStoreFile snapshot = snapshot(directory);
        world.applyAsOther(object("DataStore shared").with("3.6.16", "spec", "managedEtcd", "version"));
        List<PodView> before = members();

        assertThatThrownBy(() -> with(hcp -> hcp.sharedDataStores().restore("shared", snapshot)))
                .hasMessageContaining("etcd is never downgraded");

        assertThat(members()).isEqualTo(before);
    }

    @Test
    void restore_tenantsHaveMovedSince_keepsNoOutdatedOrPartialCopy(@TempDir Path directory) {
        begin(1);
        TenantControlPlane own = MaintainedPods.tenant("globe").withTenantId(GLOBE.tenantId());
        create(own);
        write(GLOBE, "half of a move");
        DataStoreFile snapshot = snapshot(directory);
        with(hcp -> hcp.sharedDataStores().restore("shared", snapshot));
        create(own.withDataStore(own.dataStore().movedTo("shared")));
        create(ACME.withDataStore(ACME.dataStore().movedTo(DataStoreProfile.DEDICATED_ETCD)));

        with(hcp -> hcp.sharedDataStores().restore("shared", snapshot));

        assertThat(stored(ACME)).isEmpty();
        assertThat(stored(GLOBE)).isEmpty();
        assertThat(etcd().users()).containsOnlyKeys("root");
    }

    @Test
    void apply_caOfTheMembersLost_changesNothing() {
        begin(1);
        world.destroy("Secret shared--etcd-ca");
        SortedMap<String, ClusterObject> before = world.objects();

        assertThatThrownBy(() -> apply(store(1))).hasMessageContaining("Secret shared--etcd-ca with the CA");

        assertThat(world.objects()).isEqualTo(before);
    }

    @Test
    @Tag("remedy")
    void restore_allVolumesLost_bringsBackTheTenantsOfTheSnapshot(@TempDir Path directory) {
        begin(3);
        DataStoreFile snapshot = snapshot(directory);
        write(ACME, "later");
        create(GLOBE);
        long seen = revision();
        IntStream.range(0, 3).forEach(this::loseVolume);

        with(hcp -> hcp.sharedDataStores().restore("shared", snapshot));

        assertSettled(store(3));
        assertThat(stored(ACME)).containsExactly("one");
        assertThat(revision()).isGreaterThan(seen);
        with(hcp -> {
            assertThat(hcp.plan(ACME).steps()).isEmpty();
            assertThatThrownBy(() -> hcp.reconcile("globe").await(LIMIT)).hasMessageContaining("snapshot");
        });
        assertThat(etcd().users()).containsOnlyKeys("root", "t234bcdfghjkmnpq");
    }

    @Test
    void restore_unusableSnapshot_changesNothing(@TempDir Path directory) throws IOException {
        begin(1);
        apply(store(1).withName("other"));
        DataStoreFile snapshot = snapshot(directory);
        SortedMap<String, ClusterObject> before = world.objects();

        assertThatThrownBy(() -> with(hcp -> hcp.sharedDataStores().restore("other", snapshot)))
                .hasMessageContaining("is one of \"shared\"");
        Path file = directory.resolve("shared.age");
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 1));
        assertThatThrownBy(() -> with(hcp -> hcp.sharedDataStores().restore("shared", snapshot)))
                .hasMessageContaining("is damaged or incomplete");

        assertThat(world.objects()).isEqualTo(before);
    }

    @Test
    void create_killedAfterAnyWrite_isFinishedByTheNextApply() {
        killAfterWrites(
                () -> world = new UnderWorld(), hcp -> hcp.sharedDataStores().apply(store(3)), () -> {
                    apply(store(3));
                    assertSettled(store(3));
                    assertThat(etcd().users()).containsOnlyKeys("root");
                });
    }

    @Test
    void replacement_killedAfterAnyWrite_isFinishedByTheNextApply() {
        Runnable lose = () -> {
            begin(3);
            loseVolume(1);
        };
        killAfterWrites(lose, hcp -> hcp.sharedDataStores().apply(store(3)), () -> {
            apply(store(3));
            assertSettled(store(3));
            assertThat(stored(ACME)).containsExactly("one");
        });
    }

    @Test
    void restore_killedAfterAnyWrite_neverServesPartOfTheData(@TempDir Path directory) {
        begin(1);
        DataStoreFile snapshot = snapshot(directory);
        killAfterWrites(() -> begin(1), hcp -> hcp.sharedDataStores().restore("shared", snapshot), () -> {
            try {
                apply(store(1));
            } catch (HcpException e) {
                assertThat(e.remedy()).startsWith("restore a snapshot of the datastore again");
                with(hcp -> hcp.sharedDataStores().restore("shared", snapshot));
            }
            assertSettled(store(1));
            assertThat(stored(ACME)).containsExactly("one");
        });
    }

    private void killAfterWrites(Runnable before, Consumer<HostedControlPlanes> work, Runnable after) {
        boolean killed = true;
        for (int write = 1; killed; write += STRIDE) {
            before.run();
            killed = killAfter(write, work);
            assertThatCode(after::run).as("write %d", write).doesNotThrowAnyException();
        }
    }
}
