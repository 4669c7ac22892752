package io.hcp.core.internal.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.fake.UnderMachines;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodsFailoverTest extends NodeLossFixture {

    private static final Duration SOON = Duration.ofSeconds(8);
    private static final Duration BEFORE_KUBERNETES = UnderMachines.GRACE.minusSeconds(5);

    @Test
    void nodeLost_replica_leavesItsServiceAndKeepsItsMetadata() {
        run(REDUNDANT);
        List<Object> before = pods("acme")
                .<Object>map(pod ->
                        pod.object().with(null, "metadata", "resourceVersion").object("metadata"))
                .toList();

        world.machines().lose("b");
        pass(SOON);

        assertThat(serving("acme")).containsExactly("a", "c");
        assertThat(pods("acme")
                        .<Object>map(pod -> pod.object()
                                .with(null, "metadata", "resourceVersion")
                                .object("metadata")))
                .isEqualTo(before);
        assertThat(world.machines().statusWrites()).hasSize(1);
    }

    @Test
    void nodeReturns_withoutAnOperator_itsReplicaServesAgain() {
        run(REDUNDANT);
        world.machines().lose("b");
        pass(SOON);
        operator.cluster.kill();

        world.machines().start("b");

        assertThat(serving("acme")).containsExactly("a", "b", "c");
    }

    @Test
    void nodeLost_withTheResponsibleOperator_theOtherOneFailsOver() {
        run(REDUNDANT);
        var _ = maintained();
        pass(Duration.ofSeconds(10));

        operator.cluster.kill();
        world.machines().lose("a");
        pass(SOON);

        assertThat(serving("acme")).containsExactly("b", "c");
    }

    @Test
    void nodeLost_withoutAnOperator_kubernetesFailsOverAndReplacesTheReplica() {
        operator.hcp.apply(REDUNDANT).awaitReady(LIMIT);

        world.machines().lose("b");
        pass(BEFORE_KUBERNETES);
        assertThat(serving("acme")).contains("b");
        pass(Duration.ofMinutes(1));
        var _ = world.objects();
        pass(SOON);

        assertThat(serving("acme")).hasSize(3).doesNotContain("b");
    }

    @Test
    void twoNodesLostTogether_nothingIsChanged() {
        run(REDUNDANT);

        world.machines().lose("a");
        world.machines().lose("b");
        pass(BEFORE_KUBERNETES);

        assertThat(world.machines().statusWrites()).isEmpty();
    }

    @Test
    void operatorCutOff_fromAllOtherNodes_changesNothing() {
        run(REDUNDANT);

        operator.cluster.podNetwork().cutOffFrom(on("a").negate());
        pass(Duration.ofMinutes(2));

        assertThat(world.machines().statusWrites()).isEmpty();
    }

    @Test
    void operatorCutOff_fromOneLiveNode_givesWayToItsKubelet() {
        run(REDUNDANT);

        operator.cluster.podNetwork().cutOffFrom(on("b"));
        pass(Duration.ofMinutes(2));

        assertThat(world.machines().statusWrites()).hasSize(1);
        assertThat(serving("acme")).containsExactly("a", "b", "c");
    }

    @Test
    void operatorCutOff_withReplicasOnOnlyTwoNodes_changesNothing() {
        run(ACME);

        operator.cluster.podNetwork().cutOffFrom(on(serving("acme").get(0)).negate());
        pass(Duration.ofMinutes(1));

        assertThat(world.machines().statusWrites()).isEmpty();
    }

    @Test
    void nodeThatNeverAnswered_isLeftAloneAndRarelyProbed() {
        operator.cluster.podNetwork().cutOffFrom(pod -> true);
        run(REDUNDANT);
        long before = operator.cluster.podNetwork().handshakes();

        world.machines().lose("b");
        pass(Duration.ofSeconds(30));

        assertThat(world.machines().statusWrites()).isEmpty();
        assertThat(operator.cluster.podNetwork().handshakes()).isEqualTo(before);
    }

    @Test
    void operatorOverloaded_changesNothingUntilItHasCaughtUp() {
        run(REDUNDANT);
        operator.cluster.setBusy(true);

        world.machines().lose("b");
        pass(Duration.ofSeconds(20));
        assertThat(world.machines().statusWrites()).isEmpty();
        operator.cluster.setBusy(false);
        pass(SOON);

        assertThat(serving("acme")).containsExactly("a", "c");
    }

    @Test
    void lastReplica_stays() {
        run(REDUNDANT, tenant("single").withControlPlane(plane -> plane.replicas(1)));
        String node = serving("single").get(0);

        world.machines().lose(node);
        pass(SOON);

        assertThat(serving("single")).containsExactly(node);
        assertThat(serving("acme")).doesNotContain(node);
    }

    @ParameterizedTest
    @CsvSource({"0, DONE", "1, TRY_AGAIN"})
    void lastReplica_othersWithdrawnAtTheSameMoment_isPutBack(int lostResponses, ReplicaWithdrawal.Outcome outcome) {
        run(REDUNDANT);
        WatchedPod replica = pods("acme")
                .filter(pod -> pod.isReplica() && on("b").test(pod.object()))
                .map(WatchedPod::of)
                .findFirst()
                .orElseThrow();
        world.machines().lose("b");
        operator.cluster.answerLate("replaceStatus Pod", lostResponses);
        // The handshake with another replica is the last request before the write.
        operator.cluster.podNetwork().cutOffFrom(probed -> {
            Stream.of("a", "c").forEach(this::withdrawAsOtherProcess);
            return false;
        });

        assertThat(new ReplicaWithdrawal(operator.cluster, operator.cluster.time()).attempt(replica, () -> true))
                .isEqualTo(outcome);

        assertThat(world.machines().statusWrites())
                .filteredOn(write -> on("b").test(write.pod()))
                .extracting(write -> new PodView(write.pod()).isReady())
                .containsExactly(false, true);
        assertThat(serving("acme")).containsExactly("b");
    }

    private void withdrawAsOtherProcess(String node) {
        world.machines().lose(node);
        pods("acme")
                .filter(pod -> pod.isReplica() && on(node).test(pod.object()))
                .forEach(pod -> world.open()
                        .objects()
                        .replacePodStatus(
                                pod.markedUnready("NodeSilent", "", world.time().instant())));
    }

    @Test
    void pausedTenant_isLeftAlone() {
        run(REDUNDANT);
        pause("acme");

        world.machines().lose("b");
        pass(BEFORE_KUBERNETES);

        assertThat(world.machines().statusWrites()).isEmpty();
    }

    @Test
    void failedWrite_isRepeated() {
        run(REDUNDANT);
        operator.cluster.fail("replaceStatus Pod", 2);

        world.machines().lose("b");
        pass(Duration.ofSeconds(12));

        assertThat(serving("acme")).containsExactly("a", "c");
    }

    @Test
    void probes_withManyTenants_growOnlyWithTheNodes() {
        run(IntStream.range(0, 8)
                .mapToObj(i -> tenant("t" + i).withControlPlane(plane -> plane.replicas(3)))
                .toArray(TenantControlPlane[]::new));
        long before = operator.cluster.podNetwork().handshakes();

        pass(Duration.ofMinutes(1));

        assertThat(operator.cluster.podNetwork().handshakes() - before).isBetween(3L * 15, 3L * 31);
    }

    /** The replica may still serve clients on its side of a partition, with the old keys. */
    @Test
    void rotation_withAWithdrawnReplica_endsOnlyWhenThatReplicaIsKnownToHaveStopped() {
        run(REDUNDANT);
        world.machines().lose("b");
        pass(SOON);
        Rotation keys = Rotation.builder()
                .addKey(RotatedKey.SERVICE_ACCOUNT_KEY)
                .overlap(Duration.ZERO)
                .build();

        assertThatThrownBy(() -> operator.hcp.rotations().start("acme", keys).await(LIMIT))
                .hasMessageContaining("did not terminate");

        world.destroy("Node b");
        world.machines().start("d");
        rest(Duration.ofMinutes(20));
        assertThat(new StatusView(object("TenantControlPlane acme").orElseThrow())
                        .condition(Condition.KEYS_ROTATED)
                        .map(Condition::status))
                .contains(Condition.Status.TRUE);
    }
}
