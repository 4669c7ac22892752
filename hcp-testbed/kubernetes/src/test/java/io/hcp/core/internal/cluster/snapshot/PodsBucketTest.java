package io.hcp.core.internal.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.ControlPlane;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.RecoveredTenant;
import io.hcp.core.RecoveredTenant.Outcome;
import io.hcp.core.SnapshotBucket;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.core.TenantRecovery;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeBucket;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots in a bucket, and the recovery of tenants from it into another under cluster. */
@Tag("data-safety")
class PodsBucketTest {
    private static final SnapshotKey KEY = SnapshotKey.generate();
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final KeyValue POD = new KeyValue(Octets.utf8("/registry/pods/one"), Octets.utf8("one"), 0);

    private final UnderWorld lost = new UnderWorld();
    private final UnderWorld empty = new UnderWorld();
    private final HostedControlPlanes before = InMemoryPods.on(lost.open());
    private final HostedControlPlanes after = InMemoryPods.on(empty.open());
    private final FakeBucket bucket = new FakeBucket();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path spool;

    @AfterEach
    void close() {
        before.close();
        after.close();
    }

    private SnapshotBucket snapshots() {
        return SnapshotBucket.in(bucket, spool);
    }

    private static TenantControlPlane named(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion("1.36.3")
                .networkProfile(network -> network.hostname(name + ".example.com"))
                .build();
    }

    private ControlPlane create(String name) {
        ControlPlane tenant = before.apply(named(name)).awaitReady(LIMIT);
        lost.ownEtcd(name + "-etcd").store(POD);
        return tenant;
    }

    private String take(ControlPlane tenant) {
        lost.time().pause(Duration.ofSeconds(1));
        return snapshots().take(tenant, KEY.recipient());
    }

    private List<RecoveredTenant> recover(HostedControlPlanes hcp) {
        return snapshots().recovery(KEY.identity()).parallelism(1).run(hcp);
    }

    private List<Path> spooled() throws IOException {
        try (Stream<Path> files = Files.walk(spool)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void take_bucketKeepsHalf_failsIsNotListedAndIsFinishedByResume() throws IOException {
        ControlPlane acme = create("acme");
        bucket.store(content -> Arrays.copyOf(content, content.length / 2));

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> take(acme)).hasMessageContaining("does not return the same content");
        }
        assertThat(snapshots().list("acme")).isEmpty();
        assertThat(spooled()).hasSize(1);
        assertThat(bucket.objects()).hasSize(1);

        bucket.store(UnaryOperator.identity());
        List<String> finished = snapshots().resume();

        assertThat(snapshots().list("acme")).hasSize(1).isEqualTo(finished);
        assertThat(spooled()).isEmpty();
        assertThat(SnapshotFile.of(snapshots().download(finished.get(0), spool.resolve("acme.age")), KEY.identity())
                        .verify()
                        .tenant())
                .isEqualTo("acme");
    }

    @Test
    void retain_lockedSnapshots_stayListedUntilTheLockEnds() {
        ControlPlane acme = create("acme");
        List<String> taken = List.of(take(acme), take(acme));
        bucket.lock(name -> name.endsWith(".age"));

        assertThat(snapshots().retain("acme", 1)).isEmpty();
        assertThat(snapshots().list("acme")).isEqualTo(taken);

        bucket.lock(name -> false);
        assertThat(snapshots().retain("acme", 1)).containsExactly(taken.get(0));
        assertThat(bucket.objects().keySet()).hasSize(2).allMatch(object -> object.startsWith(taken.get(1)));
    }

    @Test
    void recover_anotherHasTheAddress_tenantGetsANewOneAndKeepsNameCaAndData() throws IOException {
        ControlPlane acme = create("acme");
        var _ = take(acme);
        ControlPlane other = after.apply(named("other")).awaitReady(LIMIT);
        assertThat(address(after, "other")).isEqualTo(address(before, "acme"));

        assertThat(recover(after)).singleElement().satisfies(tenant -> {
            assertThat(tenant.outcome()).as(tenant.message()).isEqualTo(Outcome.RESTORED);
            assertThat(tenant.message())
                    .isEqualTo(acme.endpoint() + ", whose host name must resolve to " + address(after, "acme"));
        });

        assertThat(address(after, "acme"))
                .isNotEqualTo(address(after, other.spec().name()));
        assertThat(empty.ownEtcd("acme-etcd").entries(KeyRange.below("/registry/pods/")))
                .containsExactly(POD);
        assertThat(spooled()).isEmpty();
        empty.ownEtcd("acme-etcd").store(new KeyValue(Octets.utf8("/registry/pods/two"), Octets.utf8("two"), 0));
        assertThat(recover(after)).extracting(RecoveredTenant::outcome).containsExactly(Outcome.PRESENT);
        assertThat(empty.ownEtcd("acme-etcd").entries(KeyRange.below("/registry/pods/")))
                .hasSize(2);
    }

    private static IpAddress address(HostedControlPlanes hcp, String tenant) {
        return hcp.get(tenant).orElseThrow().spec().networkProfile().address().orElseThrow();
    }

    @Test
    @Tag("remedy")
    void recover_oneIsDamagedAndOneWasCreatedEmpty_theyFailAloneAndTheSecondComesOnceItIsDeleted() {
        ControlPlane globe = create("globe");
        var _ = take(globe) + take(create("initech"));
        Objects.requireNonNull(bucket.objects().get(take(create("acme"))))[300] ^= 1;
        after.apply(named("globe").withTenantId(globe.spec().tenantId())).awaitReady(LIMIT);

        List<RecoveredTenant> first = recover(after);

        assertThat(first)
                .extracting(RecoveredTenant::outcome)
                .containsExactly(Outcome.FAILED, Outcome.FAILED, Outcome.RESTORED);
        assertThat(first.get(0).message()).contains("is not the snapshot that was taken");
        assertThat(first.get(1).message()).contains("delete the tenant, and recover again");
        after.delete("globe").await(LIMIT);
        assertThat(recover(after))
                .extracting(RecoveredTenant::outcome)
                .containsExactly(Outcome.FAILED, Outcome.RESTORED, Outcome.PRESENT);
    }

    @Test
    void recover_killedAtAWrite_isFinishedByTheNextRun() {
        var _ = take(create("acme"));
        FakeUnderCluster whole = empty.open();
        try (HostedControlPlanes hcp = InMemoryPods.on(whole)) {
            assertThat(recover(hcp)).extracting(RecoveredTenant::outcome).containsExactly(Outcome.RESTORED);
        }
        for (long write = 1; write <= whole.writes(); write += 5) {
            UnderWorld world = new UnderWorld();
            FakeUnderCluster victim = world.open().crashAt(write, write % 2 == 0);
            try (HostedControlPlanes hcp = InMemoryPods.on(victim)) {
                assertThat(recover(hcp)).hasSize(1);
            } catch (IllegalStateException | HcpException | Crashed e) {
                assertThat(victim.isCrashed()).as("%s", e).isTrue();
            }
            world.time().advance(UnderWorld.LEASE_LASTS);

            try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
                assertThat(recover(hcp))
                        .as("killed at write %d", write)
                        .allMatch(tenant -> tenant.outcome() != Outcome.FAILED);
                assertThat(hcp.get("acme").orElseThrow().status().ready()).isTrue();
            }
            assertThat(world.ownEtcd("acme-etcd").entries(KeyRange.below("/registry/pods/")))
                    .containsExactly(POD);
        }
    }

    @Test
    void recovery_newestSnapshotIsForAnotherKey_restoresTheOneBeforeAndSaysSo() {
        ControlPlane acme = create("acme");
        String readable = take(acme);
        lost.time().pause(Duration.ofMinutes(5));
        String other = snapshots().take(acme, SnapshotKey.generate().recipient());

        assertThat(recover(after)).singleElement().satisfies(tenant -> {
            assertThat(tenant.outcome()).isEqualTo(RecoveredTenant.Outcome.RESTORED);
            assertThat(tenant.snapshot()).isEqualTo(readable);
            assertThat(tenant.message()).contains(other + " is encrypted for another key");
        });
    }

    @Test
    @Tag("remedy")
    void drill_sharesTheBucket_isNotTakenForTheOriginal() {
        ControlPlane acme = create("acme");
        String first = take(acme);
        try (HostedControlPlanes drill = InMemoryPods.on(lost.elsewhere().open())) {
            assertThat(recover(drill)).extracting(RecoveredTenant::outcome).containsExactly(Outcome.RESTORED);
            String original = take(acme);
            String copy = take(drill.get("acme").orElseThrow());

            RecoveredTenant refused = recover(after).get(0);
            assertThat(refused.outcome()).isEqualTo(Outcome.FAILED);
            assertThat(snapshots().retain("acme", 1)).containsExactly(first);

            TenantRecovery byName = snapshots().recovery(KEY.identity()).only(List.of("acme"));
            assertThat(byName.plan().get(0).snapshot()).isEqualTo(copy);
            Instant moment = Instant.parse(refused.message().replaceFirst(".*from before ", ""));
            assertThat(byName.before(moment).run(after).get(0))
                    .returns(Outcome.RESTORED, RecoveredTenant::outcome)
                    .returns(original, RecoveredTenant::snapshot);
        }
    }
}
