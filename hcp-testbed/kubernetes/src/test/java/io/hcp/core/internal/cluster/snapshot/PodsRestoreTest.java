package io.hcp.core.internal.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Member;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tenant's data is recovered from the other etcd members, or from a snapshot if none is left. */
class PodsRestoreTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final CertificateAuthority AUTHORITY = ContractEtcd.newAuthority();
    private static final SnapshotKey KEY = SnapshotKey.generate();
    private static final String TENANT_ID = "t234bcdfghjkmnpq";
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.36.3")
            .tenantId(TENANT_ID)
            .dataStore(d -> d.etcd(e -> e.members(3)))
            .build();
    private static final String PODS = "/registry/pods/";

    /** Each trial creates a tenant with its keys. Odd, so that kills alternate between before and after a write. */
    private static final int STRIDE = 3;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private static void on(FakeUnderCluster cluster, Consumer<HostedControlPlanes> work) {
        try (HostedControlPlanes hcp = InMemoryPods.on(cluster)) {
            work.accept(hcp);
        }
    }

    private static UnderWorld created() {
        return created(ACME);
    }

    private static UnderWorld created(TenantControlPlane acme) {
        UnderWorld world = new UnderWorld();
        on(world.open(), hcp -> hcp.apply(acme).awaitReady(LIMIT));
        put(world, "one", "1");
        put(world, "two", "2");
        // Records the tenant's volumes.
        on(world.open(), hcp -> hcp.reconcile("acme").await(LIMIT));
        return world;
    }

    private static <T> T in(FakeEtcd etcd, Function<EtcdKeys, T> work) {
        try (EtcdClient client = new ContractEtcd(etcd.connector(), etcd.endpoints(), AUTHORITY).as("root")) {
            return work.apply(client.keys());
        }
    }

    private static void put(UnderWorld world, String name, String value) {
        KeyValue entry = new KeyValue(Octets.utf8(PODS + name), Octets.utf8(value), 0);
        var _ = in(world.ownEtcd("acme-etcd"), keys -> keys.put(List.of(entry)));
    }

    private static List<String> stored(UnderWorld world, String tenant) {
        return world.ownEtcd(tenant + "-etcd").entries(KeyRange.below(PODS)).stream()
                .map(entry -> entry.value().text())
                .toList();
    }

    private static long revision(UnderWorld world, String tenant) {
        return in(
                world.ownEtcd(tenant + "-etcd"),
                keys -> keys.read(KeyRange.all(), EtcdKeys.LATEST, 1).revision());
    }

    private static String authority(UnderWorld world, String tenant) {
        return Objects.requireNonNull(world.objects().get("Secret " + tenant + "-ca"))
                .object("data")
                .toString();
    }

    private SnapshotFile snapshot(UnderWorld world) {
        Path file = directory.resolve("acme.age");
        on(world.open(), hcp -> {
            try {
                var _ = hcp.get("acme").orElseThrow().snapshot(Files.newOutputStream(file), KEY.recipient());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return SnapshotFile.of(file, KEY.identity());
    }

    private static Consumer<HostedControlPlanes> restore(String tenant, SnapshotFile snapshot) {
        return hcp -> hcp.restore(tenant, snapshot).awaitReady(LIMIT);
    }

    private static void loseAllVolumes(UnderWorld world) {
        for (int i = 0; i < 3; i++) {
            world.destroy("PersistentVolumeClaim data-acme-etcd-" + i);
            world.destroy("Pod acme-etcd-" + i);
        }
    }

    /** The volumes are the only copy besides the snapshot, and new members could not start. */
    @Test
    @Tag("data-safety")
    void restore_etcdImageMissing_keepsTheVolumes() {
        UnderWorld world = created();
        SnapshotFile snapshot = snapshot(world);
        world.pods().lackImages(image -> image.contains("/etcd:"));
        for (int member = 0; member < 3; member++) {
            world.destroy("Pod acme-etcd-" + member);
        }
        Set<String> volumes = volumes(world);
        assertThatThrownBy(() -> on(world.open(), restore("acme", snapshot))).hasMessageContaining("/etcd:");
        assertThat(volumes(world)).isEqualTo(volumes).hasSize(3);
        world.pods().lackImages(image -> false);
        on(world.open(), restore("acme", snapshot));
        assertThat(stored(world, "acme")).containsExactly("1", "2");
    }

    private static Set<String> volumes(UnderWorld world) {
        return world.objects().values().stream()
                .filter(object -> object.kind().equals(Kind.VOLUME_CLAIM))
                .map(claim -> claim.uid().orElseThrow())
                .collect(Collectors.toSet());
    }

    @Test
    void restore_allVolumesLost_hasTheDataAndNoOlderRevisions() {
        UnderWorld world = created();
        SnapshotFile snapshot = snapshot(world);
        put(world, "later", "3");
        long seen = revision(world, "acme");
        String authority = authority(world, "acme");
        loseAllVolumes(world);

        on(world.open(), restore("acme", snapshot));

        assertThat(stored(world, "acme")).containsExactly("1", "2");
        assertThat(revision(world, "acme")).isGreaterThan(seen);
        assertThat(authority(world, "acme")).isEqualTo(authority);
        assertThat(world.objects()).doesNotContainKey("Secret acme-etcd-seed");
        on(world.open(), hcp -> assertThat(hcp.plan("acme").steps()).isEmpty());
    }

    /** A restore that is killed after it has deleted the claims leaves this state too. */
    @Test
    void restore_statusListsClaimsButNoneAndNoStatefulSetExists_forgetsThem() {
        UnderWorld world = created();
        SnapshotFile snapshot = snapshot(world);
        world.destroy("StatefulSet acme-etcd");
        loseAllVolumes(world);

        on(world.open(), restore("acme", snapshot));

        assertThat(stored(world, "acme")).containsExactly("1", "2");
        on(world.open(), hcp -> assertThat(hcp.plan("acme").obstacles()).isEmpty());
    }

    @Test
    void restore_tenantDeletedAndCopy_letInWhomTheyLetInBefore() {
        UnderWorld world = created();
        SnapshotFile snapshot = snapshot(world);
        String authority = authority(world, "acme");
        on(world.open(), restore("copy", snapshot));
        on(world.open(), hcp -> hcp.delete("acme").await(LIMIT));
        on(world.open(), restore("acme", snapshot));

        for (String tenant : List.of("acme", "copy")) {
            assertThat(stored(world, tenant)).as(tenant).containsExactly("1", "2");
            assertThat(authority(world, tenant)).as(tenant).isEqualTo(authority);
        }
        on(
                world.open(),
                hcp -> assertThat(hcp.get("copy").orElseThrow().spec().tenantId())
                        .isNotEqualTo(hcp.get("acme").orElseThrow().spec().tenantId()));
    }

    @Test
    void restore_killedAtEachWrite_isFinishedByAnotherAndNothingServesBefore() {
        SnapshotFile snapshot = snapshot(created());
        FakeUnderCluster whole = created().open();
        on(whole, restore("acme", snapshot));
        for (long write = 1; write <= whole.writes(); write += STRIDE) {
            UnderWorld world = created();
            put(world, "later", "3");
            FakeUnderCluster victim = world.open().crashAt(write, write % 2 == 0);
            try {
                on(victim, restore("acme", snapshot));
            } catch (HcpException | Crashed e) {
                assertThat(victim.isCrashed()).as("%s", e).isTrue();
            }
            world.time().advance(UnderWorld.LEASE_LASTS);
            on(world.open(), hcp -> {
                if (!hcp.plan("acme").obstacles().isEmpty()) {
                    HcpException refused = catchThrowableOfType(
                            HcpException.class, () -> hcp.reconcile("acme").await(LIMIT));
                    assertThat(refused.kind()).isEqualTo(ErrorKind.BLOCKED);
                    assertThat(refused).hasMessageContaining("is being restored from snapshot");
                }
            });
            on(world.open(), restore("acme", snapshot));
            assertThat(stored(world, "acme")).as("killed at write %d", write).containsExactly("1", "2");
        }
        System.out.printf("restore: killed at every third of %d writes%n", whole.writes());
    }

    private static void loseVolume(UnderWorld world) {
        world.destroy("PersistentVolumeClaim data-acme-etcd-1");
        world.destroy("Pod acme-etcd-1");
        world.time().advance(Duration.ofMinutes(1));
    }

    private static void assertThreeVote(UnderWorld world, String what) {
        FakeEtcd etcd = world.ownEtcd("acme-etcd");
        try (EtcdClient client = new ContractEtcd(etcd.connector(), etcd.endpoints(), AUTHORITY).as("root")) {
            assertThat(client.cluster().members()).as(what).hasSize(3).noneMatch(Member::learner);
        }
        assertThat(stored(world, "acme")).as(what).containsExactly("1", "2");
        on(world.open(), hcp -> {
            hcp.get("acme").orElseThrow().awaitReady(LIMIT);
            assertThat(hcp.plan("acme").steps()).as(what).isEmpty();
        });
    }

    @Test
    void reconcile_memberLostItsVolume_copiesFromTheOthers() {
        UnderWorld world = created();
        loseVolume(world);

        on(world.open(), hcp -> {
            assertThat(hcp.plan("acme").steps().get(0).reason())
                    .isEqualTo("members lost their volumes: data-acme-etcd-1");
            hcp.reconcile("acme").await(LIMIT);
        });

        assertThreeVote(world, "replaced");
    }

    @Test
    void reconcile_killedAtEachWriteOfReplacement_isFinishedByAnother() {
        UnderWorld undisturbed = created();
        loseVolume(undisturbed);
        FakeUnderCluster whole = undisturbed.open();
        on(whole, hcp -> hcp.reconcile("acme").await(LIMIT));
        for (long write = 1; write <= whole.writes(); write++) {
            UnderWorld world = created();
            loseVolume(world);
            FakeUnderCluster victim = world.open().crashAt(write, write % 2 == 0);
            try {
                on(victim, hcp -> hcp.reconcile("acme").await(LIMIT));
            } catch (HcpException | Crashed e) {
                assertThat(victim.isCrashed()).as("%s", e).isTrue();
            }
            world.time().advance(UnderWorld.LEASE_LASTS);
            on(world.open(), hcp -> hcp.reconcile("acme").await(LIMIT));
            assertThreeVote(world, "killed at write " + write);
        }
        System.out.printf("replacement: killed at %d writes%n", whole.writes());
    }

    private static void grow(HostedControlPlanes hcp) {
        hcp.apply(ACME).awaitReady(LIMIT);
    }

    private static UnderWorld withOneMember() {
        return created(ACME.withDataStore(d -> d.etcd(e -> e.members(1))));
    }

    @Test
    void apply_moreMembers_copyFromTheFirstWhileTheApiServes() {
        UnderWorld world = withOneMember();

        on(world.open(), hcp -> {
            assertThat(hcp.plan(ACME).apiGap()).isZero();
            assertThat(hcp.plan(ACME).steps())
                    .extracting(PlanStep::id)
                    .containsSubsequence("add members", "roll control plane", "await rollout", "roll datastore");
            grow(hcp);
        });

        assertThreeVote(world, "added");
    }

    /** No other member has the data, and the member cannot add others until it runs. */
    @Test
    void apply_moreMembersAndTheOnlyOneIsBroken_isRepairedFirst() {
        UnderWorld world = withOneMember();
        world.breakPods(pod ->
                pod.name().startsWith("acme-etcd-") && !pod.tree().toString().contains("--heartbeat-interval=150"));

        on(
                world.open(),
                hcp -> hcp.apply(ACME.withDataStore(
                                d -> d.etcd(e -> e.members(3).heartbeatInterval(Duration.ofMillis(150)))))
                        .awaitReady(LIMIT));

        assertThreeVote(world, "mended");
    }

    @Test
    void restore_specEditedBeforeItServes_isNotDoneTwice() {
        UnderWorld world = created();
        SnapshotFile snapshot = snapshot(world);
        FakeUnderCluster cluster = world.open();
        AtomicBoolean written = new AtomicBoolean();
        cluster.later(Duration.ofSeconds(1), () -> editOnceRestored(cluster, world, written));
        on(cluster, hcp -> {
            hcp.restore("acme", snapshot).operation().orElseThrow().await(LIMIT);
            assertThat(hcp.get("acme")
                            .orElseThrow()
                            .lastOperation()
                            .orElseThrow()
                            .toString())
                    .contains("kind=RECONCILE");
        });
        assertThat(written).isTrue();
        assertThat(stored(world, "acme")).containsExactlyInAnyOrder("1", "2", "3");
    }

    /** The tenant starts slowly enough for a progress update, whose response shows the edit. */
    private static void editOnceRestored(FakeUnderCluster cluster, UnderWorld world, AtomicBoolean written) {
        if (world.objects().containsKey("Deployment acme") && isRestored(world)) {
            world.applyAsOther(
                    ClusterObject.named(Kind.TENANT, "tenants", "acme").with(3, "spec", "controlPlane", "replicas"));
            put(world, "later", "3");
            written.set(true);
            world.breakPods(pod -> pod.name().matches("acme-[0-9a-f]+-.*"));
            cluster.later(Duration.ofSeconds(30), () -> world.breakPods(pod -> false));
        } else {
            cluster.later(Duration.ofSeconds(1), () -> editOnceRestored(cluster, world, written));
        }
    }

    private static boolean isRestored(UnderWorld world) {
        return Objects.requireNonNull(world.objects().get("TenantControlPlane acme"))
                .annotation("hcp.io/restored-at")
                .isPresent();
    }

    @Test
    void apply_killedAtEachWriteOfMoreMembers_isFinishedByAnother() {
        UnderWorld undisturbed = withOneMember();
        FakeUnderCluster whole = undisturbed.open();
        on(whole, PodsRestoreTest::grow);
        for (long write = 1; write <= whole.writes(); write += STRIDE) {
            UnderWorld world = withOneMember();
            FakeUnderCluster victim = world.open().crashAt(write, write % 2 == 0);
            try {
                on(victim, PodsRestoreTest::grow);
            } catch (HcpException | Crashed e) {
                assertThat(victim.isCrashed()).as("%s", e).isTrue();
            }
            world.time().advance(UnderWorld.LEASE_LASTS);
            on(world.open(), PodsRestoreTest::grow);
            assertThreeVote(world, "killed at write " + write);
        }
        System.out.printf("more members: killed at every third of %d writes%n", whole.writes());
    }
}
