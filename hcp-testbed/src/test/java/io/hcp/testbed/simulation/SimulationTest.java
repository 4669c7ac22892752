package io.hcp.testbed.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The histories that each build runs. {@code -Dhcp.history=TEXT} runs one that a failure has printed instead. */
@Tag("data-safety")
class SimulationTest {
    private static final int HISTORIES = 60;

    static Stream<History> histories() {
        return Optional.ofNullable(System.getProperty("hcp.history"))
                .map(text -> Stream.of(History.parse(text)))
                .orElseGet(() -> LongStream.rangeClosed(1, HISTORIES).mapToObj(History::random));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("histories")
    void history_run_keepsTheInvariants(History history) {
        Simulation.Result result = Simulation.run(history);

        assertThat(result.violation())
                .withFailMessage(() -> result.shrunk().toString())
                .isEmpty();
    }

    /** Without these events, the invariants of the failover are never evaluated. */
    @ParameterizedTest
    @CsvSource({"5, replica withdrawn", "235, operator overloaded", "200, operator absent", "225, operator cut off"})
    void history_withNodeFaults_reachesTheEventAndKeepsTheInvariants(long seed, String event) {
        Simulation.Result result = Simulation.run(History.random(seed));

        assertThat(result.violation()).isEmpty();
        assertThat(result.trace().counts()).containsKey(event);
    }

    @Test
    void history_withUpdates_hasAcknowledgedOnes() {
        Simulation.Result result = Simulation.run(
                History.parse("1,SHARED,RETAIN,UPDATE:1:0,UPDATE:2:0,KUBECTL_APPLY:3:300,UPDATE:4097:0"));

        assertThat(result.violation()).isEmpty();
        assertThat(result.trace().counts()).containsKey("update acknowledged");
    }

    @Test
    void history_withAManagedEtcd_servesFromItWhileAVolumeIsLost() {
        Simulation.Result result = Simulation.run(History.parse(
                "1,SHARED,RETAIN,ENTER_MANAGED_ETCD:1:60000,ENTER_MANAGED_ETCD:2:120000,MANAGED_ETCD_FAULT:1:60000"));

        assertThat(result.violation()).isEmpty();
        assertThat(result.trace().counts())
                .containsKeys("moved from SHARED_ETCD to MANAGED_ETCD", "volume of the managed etcd lost");
    }

    /** Both histories break an invariant if the rotation does not wait for terminating replicas. */
    @ParameterizedTest
    @CsvSource({"3, node-2 is lost", "7, are lost together"})
    void rotation_whileANodeIsLost_keepsTheInvariants(int variant, String fault) {
        Simulation.Result result = Simulation.run(
                History.parse("1,SHARED,RETAIN,NODE_FAULT:%1$d:20000,ROTATE:%1$d:600000".formatted(variant)));

        assertThat(result.violation()).isEmpty();
        assertThat(result.story()).anyMatch(line -> line.contains(fault));
        assertThat(result.trace().counts()).containsKey("rotation done");
    }

    @Test
    void hibernate_claimIsBeingDeleted_staysAwake() {
        Simulation.Result result = Simulation.run(
                History.parse("362203326,THREE_MEMBERS,DELETE,HIBERNATE:2179:0,KUBECTL_DELETE_CLAIM:4693:0"));

        assertThat(result.violation()).isEmpty();
        assertThat(result.trace().counts()).containsKey("stayed awake");
    }

    @Test
    void hibernate_waitingRestoreReplacesTheDeletedClaim_fallsAsleep() {
        Simulation.Result result = Simulation.run(
                History.parse(
                        "362203326,THREE_MEMBERS,DELETE,KUBECTL_SNAPSHOT:0:8000,KUBECTL_RESTORE:1539:20000,KUBECTL_RESTORE:986:300,KUBECTL_EDIT_OBJECT:7479:0,HIBERNATE:2179:0,KUBECTL_DELETE_CLAIM:4693:0"));

        assertThat(result.violation()).isEmpty();
        assertThat(result.trace().counts())
                .containsEntry(Model.RESTORE_BEGUN, 2)
                .containsKey("fell asleep");
    }

    @Test
    void history_sameSeed_sendsTheSameRequestsAtTheSameTimes() {
        History history = History.random(2);
        long digest = Simulation.run(history).trace().digest();

        assertThat(Simulation.run(History.parse(history.toString())).trace().digest())
                .isEqualTo(digest);
        assertThat(Simulation.run(new History(3, history.store(), history.policy(), history.steps()))
                        .trace()
                        .digest())
                .isNotEqualTo(digest);
    }

    @Test
    void shrink_failureThatNeedsTwoSteps_leavesThese() {
        History history = History.random(1);
        List<History.Step> cause =
                List.of(history.steps().get(3), history.steps().get(8));

        assertThat(history.shrink(shorter -> shorter.steps().containsAll(cause)).steps())
                .isEqualTo(cause);
    }
}
