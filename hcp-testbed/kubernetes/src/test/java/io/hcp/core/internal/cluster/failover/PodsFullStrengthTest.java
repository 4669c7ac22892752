package io.hcp.core.internal.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.view.PodView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a tenant gets its redundancy, and gets it back after the loss of a node. */
class PodsFullStrengthTest extends NodeLossFixture {

    private static final Duration LONG = Duration.ofMinutes(12);
    private static final KeyValue STORED = new KeyValue(Octets.utf8("/registry/pods/x"), Octets.utf8("1"), 0);

    private List<Optional<String>> claims() {
        return IntStream.range(0, 3)
                .mapToObj(
                        i -> object("PersistentVolumeClaim data-acme-etcd-" + i).flatMap(ClusterObject::uid))
                .toList();
    }

    private List<String> members() {
        return pods("acme")
                .filter(pod -> pod.isMember() && pod.isReady())
                .flatMap(pod -> pod.node().stream())
                .sorted()
                .toList();
    }

    private void retire(String node, boolean deleted) {
        world.machines().lose(node);
        if (deleted) {
            world.destroy("Node " + node);
        } else {
            world.applyAsOther(ClusterObject.named(Kind.NODE, "", node)
                    .with(
                            List.of(Map.of("key", "node.kubernetes.io/out-of-service", "effect", "NoExecute")),
                            "spec",
                            "taints"));
        }
    }

    @Test
    void highAvailability_turnedOnFromJava_raisesReplicasAndMembers() {
        run(ACME);
        assertThat(redundancy()).isEqualTo("SingleEtcdMember");

        operator.hcp
                .apply(operator.hcp.get("acme").orElseThrow().spec().withHighAvailability(true))
                .awaitReady(LIMIT);

        assertThat(serving("acme")).containsExactly("a", "b", "c");
        assertThat(members()).containsExactly("a", "b", "c");
        assertThat(redundancy()).isEqualTo("Redundant");
    }

    @Test
    void condition_ofANewTenant_isSetByItsCreation() {
        operator.hcp.apply(REDUNDANT).awaitReady(LIMIT);

        assertThat(redundancy()).isEqualTo("Redundant");
    }

    @Test
    void highAvailability_turnedOnByGitOps_leavesTheSpecAsWritten() {
        run();
        world.applyAsOther(description("acme"));
        rest(Duration.ofMinutes(2));
        ClusterObject edited = description("acme").with(true, "spec", "highAvailability");

        world.applyAsOther(edited);
        rest(Duration.ofMinutes(5));

        assertThat(members()).hasSize(3);
        assertThat(serving("acme")).hasSize(3);
        assertThat(object("TenantControlPlane acme").orElseThrow().object("spec"))
                .isEqualTo(edited.object("spec"));
    }

    @Test
    void highAvailability_withFewerReplicas_keepsThree() {
        run(REDUNDANT);

        assertThat(operator.hcp
                        .plan(REDUNDANT.withControlPlane(plane -> plane.replicas(2)))
                        .steps())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1})
    void highAvailability_withAnInvalidCount_isRefused(int count) {
        run(REDUNDANT);

        assertThatThrownBy(() -> operator.hcp.plan(REDUNDANT.withControlPlane(plane -> plane.replicas(count))))
                .hasMessageContaining("spec.controlPlane.replicas");
        assertThatThrownBy(() ->
                        operator.hcp.plan(REDUNDANT.withDataStore(store -> store.etcd(etcd -> etcd.members(count)))))
                .hasMessageContaining("spec.dataStore.etcd.members");
    }

    @Test
    void condition_nodesLostAndBack_namesTheSinglePointOfFailure() {
        run(REDUNDANT);

        world.machines().lose("b");
        rest(Duration.ofMinutes(3));
        assertThat(redundancy()).isEqualTo("EtcdMemberDown");
        world.machines().start("b");
        rest(Duration.ofMinutes(1));

        assertThat(redundancy()).isEqualTo("Redundant");
    }

    @Test
    void condition_noReplicaReady_isFalse() {
        run(REDUNDANT);

        world.breakPods(pod -> new PodView(pod).isReplica());
        pass(Duration.ofMinutes(2));
        assertThat(redundancy()).isEqualTo("NoReadyReplica");

        world.breakPods(pod -> false);
        rest(LONG);
        assertThat(redundancy()).isEqualTo("Redundant");
    }

    @ParameterizedTest
    @CsvSource({"true, 3", "false, 2"})
    void nodeReturns_replicas_spreadOutOnlyWithTheOption(boolean rebalance, int nodes) {
        run(REDUNDANT.withControlPlane(plane -> plane.rebalance(rebalance)));
        world.machines().lose("b");
        rest(Duration.ofMinutes(3));

        world.machines().start("b");
        rest(LONG);

        assertThat(serving("acme")).hasSize(3);
        assertThat(Set.copyOf(serving("acme"))).hasSize(nodes);
        assertThat(operator.cluster.requests().stream().filter("evict Pod"::equals))
                .hasSize(nodes - 2);
    }

    @Test
    void nodeReturns_butCannotRunTheReplica_noReplicaIsEvicted() {
        run(REDUNDANT);
        world.machines().lose("b");
        rest(Duration.ofMinutes(3));

        world.pods().refuse(pod -> true, "exceeded quota");
        world.machines().start("b");
        rest(LONG);

        assertThat(serving("acme")).hasSize(3).doesNotContain("b");
        assertThat(phase("acme")).isEqualTo("Ready");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeRetired_member_isReplacedOnAFreeNode(boolean deleted) {
        run(REDUNDANT);
        world.ownEtcd("acme-etcd").store(STORED);
        world.machines().start("d");

        retire("b", deleted);
        rest(LONG);

        assertThat(members()).containsExactly("a", "c", "d");
        assertThat(world.etcdOfMember("acme-etcd-1").orElseThrow().entries(KeyRange.only(STORED.key())))
                .hasSize(1);
        assertThat(redundancy()).isEqualTo("Redundant");
    }

    @Test
    void nodeOnlyUnreachable_member_keepsItsVolume() {
        run(REDUNDANT);
        world.machines().start("d");
        List<Optional<String>> before = claims();

        world.machines().lose("b");
        rest(LONG);

        assertThat(claims()).isEqualTo(before);
    }

    @Test
    void nodeRetired_withoutAFreeNode_memberKeepsItsVolume() {
        run(REDUNDANT);
        List<Optional<String>> before = claims();

        retire("b", true);
        rest(LONG);

        assertThat(claims()).isEqualTo(before);
    }

    @Test
    void nodeRetired_whileAnotherMemberIsDown_memberKeepsItsVolume() {
        run(REDUNDANT);
        world.machines().start("d");
        List<Optional<String>> before = claims();

        world.breakPods(pod -> pod.name().equals("acme-etcd-0"));
        retire("b", true);
        rest(LONG);

        assertThat(claims()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void replacement_killedAfterAWrite_isFinishedByTheNextProcess(int write) {
        operator.hcp.apply(REDUNDANT).awaitReady(LIMIT);
        world.ownEtcd("acme-etcd").store(STORED);
        world.machines().start("d");
        retire("b", true);
        operator.cluster.crashAt(operator.cluster.writes() + write, true);
        var _ = catchThrowable(() -> operator.hcp.reconcile("acme").await(LIMIT));
        assertThat(operator.cluster.isCrashed()).isTrue();

        Instance next = maintained();
        rest(LONG);

        assertThat(members()).containsExactly("a", "c", "d");
        assertThat(world.etcdOfMember("acme-etcd-1").orElseThrow().entries(KeyRange.only(STORED.key())))
                .hasSize(1);
        assertThat(next.hcp.plan("acme").steps()).isEmpty();
    }
}
