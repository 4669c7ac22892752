package io.hcp.core.internal.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.StepReport;
import io.hcp.api.progress.StepState;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderVolumes.Expansion;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodsVolumeGrowthTest extends GrowingPods {
    @ParameterizedTest
    @CsvSource({"1, 20Gi", "3, 10.2Gi"})
    void apply_largerSize_restartsNoPod(int members, String size) {
        create(of(members));
        List<String> before = memberUids();
        assertThat(steps(sized(of(members), size))).contains("grow volumes").noneMatch(id -> id.startsWith("roll"));

        apply(sized(of(members), size));

        assertThat(memberUids()).isEqualTo(before);
        assertVolumesHave(size, members);
        assertIsWhole();
    }

    @Test
    void apply_driverResizesOnlyAtMount_restartsOneMemberAtATime() {
        create(THREE);
        world.volumes().expand(Expansion.AT_MOUNT);
        List<String> before = memberUids();

        apply(sized(THREE, "20Gi"));

        assertThat(memberUids()).doesNotContainAnyElementsOf(before);
        List<Instant> created = members().stream()
                .map(pod ->
                        pod.object().instant("metadata", "creationTimestamp").orElseThrow())
                .toList();
        // A simulated pod is ready after 3 seconds.
        assertThat(created.get(1)).isAfterOrEqualTo(created.get(0).plusSeconds(3));
        assertThat(created.get(2)).isAfterOrEqualTo(created.get(1).plusSeconds(3));
        assertVolumesHave("20Gi", 3);
        assertIsWhole();
    }

    @Test
    @Tag("data-safety")
    void apply_driverResizesOnlyAtMountAndAMemberIsDown_restartsNoneUntilItIsBack() {
        create(THREE);
        world.volumes().expand(Expansion.AT_MOUNT);
        List<String> before = memberUids();
        world.breakPods(pod -> pod.name().equals("acme-etcd-1"));

        var _ = catchThrowable(() -> apply(sized(THREE, "20Gi")));
        assertThat(memberUids()).isEqualTo(before);

        world.breakPods(pod -> false);
        reconcile();
        assertVolumesHave("20Gi", 3);
        assertIsWhole();
    }

    /** Each round adds 1Gi to the same tenant, with a quota that the previous volumes have no room for. */
    @ParameterizedTest
    @CsvSource({"1, AT_MOUNT", "3, ONLINE"})
    @Tag("data-safety")
    void apply_killedAfterEachWrite_neverRaisesTheQuotaFirst_andIsFinishedByTheNextApply(
            int members, Expansion expansion) {
        world.volumes().expand(expansion);
        create(of(members));
        int write = 0;
        boolean reached = true;
        while (reached) {
            write++;
            String size = (8 + write) + "Gi";
            long quota = Quantity.parse(size).bytes() / 2;
            String flag = "--quota-backend-bytes=" + quota;
            TenantControlPlane next =
                    sized(of(members), size).withDataStore(d -> d.etcd(e -> e.quotaBackendBytes(Long.toString(quota))));

            reached = killAfter(next, write);
            if (world.objects().containsKey(SET)
                    && new StatefulSetView(object(SET)).template().mentions(flag)) {
                assertVolumesHave(size, members);
            }
            apply(next);

            assertVolumesHave(size, members);
            assertThat(members()).as("write %d", write).allMatch(pod -> pod.mentions(flag));
            assertIsWhole();
        }
        assertThat(write).isGreaterThan(members + 10);
    }

    private boolean killAfter(TenantControlPlane spec, int write) {
        FakeUnderCluster victim = world.open().crashAt(write, true);
        Throwable failure = catchThrowable(() -> {
            try (HostedControlPlanes hcp = InMemoryPods.on(victim)) {
                hcp.apply(spec).awaitReady(LIMIT);
            }
        });
        if (!victim.isCrashed()) {
            assertThat(failure).isNull();
        }
        world.time().advance(UnderWorld.LEASE_LASTS);
        return victim.writes() >= write; // A write that the API server rejects causes no crash.
    }

    @Test
    @Tag("data-safety")
    void revocation_whileAVolumeDoesNotGrow_comesFirst() {
        create(ACME);
        world.volumes().expand(Expansion.STALLED);
        var _ = refused(ErrorKind.TIMEOUT, () -> apply(sized(ACME, "20Gi")));

        assertThatThrownBy(() -> with(hcp ->
                        hcp.rotations().start("acme", Rotation.revoking()).await(LIMIT)))
                .hasMessageContaining("has 8Gi of the requested 20Gi");

        with(hcp -> assertThat(hcp.get("acme")
                        .orElseThrow()
                        .lastOperation()
                        .orElseThrow()
                        .steps())
                .filteredOn(step -> step.state() == StepState.DONE)
                .extracting(StepReport::id)
                .contains("roll control plane (without old keys)"));
    }

    @Test
    void apply_withMoreMembers_growsBeforeTheyJoin() {
        create(ACME);
        assertThat(steps(larger(THREE))).containsSubsequence("grow volumes", "add members");

        apply(larger(THREE));

        assertIsLarger(3);
    }

    @Test
    @Tag("data-safety")
    void apply_whileAMemberHasLostItsVolume_replacesItToo() {
        create(THREE);
        world.destroy(CLAIM + 1);
        world.destroy("Pod acme-etcd-1");
        world.time().advance(Duration.ofMinutes(1));

        apply(larger(THREE));

        assertIsLarger(3);
    }

    @Test
    void apply_whileAMemberIsStranded_doesNotWaitForItsVolume() {
        Stream.of("a", "b", "c").forEach(world.machines()::start);
        create(THREE);
        world.machines().start("d");
        world.machines().lose("b");
        world.destroy("Node b");
        world.time().advance(Duration.ofMinutes(10));
        assertThat(steps(larger(THREE))).containsSubsequence("grow volumes", "replace stranded member");

        apply(larger(THREE));

        assertIsLarger(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.36.4", "1.37.2"})
    void apply_withAnUpgrade_growsBeforeTheMembersRestart(String version) {
        create(ACME.withKubernetesVersion("1.36.3"));
        TenantControlPlane next = larger(ACME).withKubernetesVersion(version);
        assertThat(steps(next))
                .filteredOn(id -> id.startsWith("grow") || id.startsWith("roll datastore"))
                .hasSizeGreaterThan(1)
                .startsWith("grow volumes");

        apply(next);

        assertIsLarger(1);
    }

    @Test
    void apply_retainedTenant_growsBeforeEtcdStarts() {
        create(THREE);
        delete();
        assertThat(steps(larger(THREE))).containsSubsequence("grow volumes", "start datastore");

        apply(larger(THREE));

        assertIsLarger(3);
    }

    @Test
    void restore_snapshotFromBeforeTheGrowth_keepsTheSize() {
        create(ACME);
        SnapshotFile snapshot = snapshot();
        apply(larger(ACME));

        restore("acme", snapshot);

        assertIsLarger(1);
    }

    @Test
    void reconcile_olderStatefulSetComesBack_replacesIt() {
        create(ACME);
        ClusterObject older = object(SET);
        apply(larger(ACME));
        world.destroy(SET);
        bringBack(older);

        reconcile();

        assertIsLarger(1);
    }

    @Test
    void reconcile_volumeIsSmallerThanAnUnchangedSpec_isNotBlocked() {
        create(ACME);
        world.volumes().expand(Expansion.FORBIDDEN);
        ClusterObject claim = object(CLAIM + 0);
        world.restore(List.of(claim.with("6Gi", "spec", "resources", "requests", "storage")
                .with("6Gi", "status", "capacity", "storage")));

        with(hcp -> {
            assertThat(hcp.plan("acme").obstacles()).isEmpty();
            assertThat(hcp.plan("acme").steps()).isEmpty();
        });
    }
}
