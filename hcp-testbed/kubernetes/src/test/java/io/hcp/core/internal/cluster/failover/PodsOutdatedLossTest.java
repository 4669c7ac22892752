package io.hcp.core.internal.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.view.PodView;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a process has concluded about a node earlier neither causes nor prevents a failover now. */
class PodsOutdatedLossTest extends NodeLossFixture {
    private static final Duration SOON = Duration.ofSeconds(10);

    private void cutOffFrom(Predicate<ClusterObject> pods) {
        operator.cluster.podNetwork().cutOffFrom(pods);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 12, 600})
    void lossDetectedWhileBusy_operatorCutOffAfterASuspension_changesNothing(int suspendedSeconds) {
        run(REDUNDANT);
        operator.cluster.setBusy(true);
        cutOffFrom(on("b"));
        pass(SOON);
        world.time().advance(Duration.ofSeconds(suspendedSeconds));

        cutOffFrom(on("a").negate());
        operator.cluster.setBusy(false);
        pass(SOON);

        assertThat(world.machines().statusWrites()).isEmpty();
    }

    static IntStream halfSecondsUntilTheWithdrawal() {
        return IntStream.rangeClosed(0, 2 * (int) SOON.toSeconds());
    }

    @ParameterizedTest
    @MethodSource("halfSecondsUntilTheWithdrawal")
    void operatorOverloadedAtAnyMomentAfterALoss_changesNothingFromThenOn(int halfSeconds) {
        assertNothingChangedAfter(halfSeconds, () -> operator.cluster.setBusy(true));
    }

    @ParameterizedTest
    @MethodSource("halfSecondsUntilTheWithdrawal")
    void tenantPausedAtAnyMomentAfterALoss_isLeftAloneFromThenOn(int halfSeconds) {
        assertNothingChangedAfter(halfSeconds, () -> pause("acme"));
    }

    private void assertNothingChangedAfter(int halfSecondsSinceTheLoss, Runnable event) {
        run(REDUNDANT);
        world.machines().lose("b");
        pass(Duration.ofMillis(500).multipliedBy(halfSecondsSinceTheLoss));
        int before = world.machines().statusWrites().size();

        event.run();
        pass(SOON);

        assertThat(world.machines().statusWrites()).hasSize(before);
    }

    @Test
    void operatorStallsAfterListingTheReplicas_nodeReturnsMeanwhile_changesNothing() {
        assertNothingChangedIfRightBeforeTheWrite(() -> {
            world.time().advance(SOON);
            world.machines().start("b");
        });
    }

    @Test
    void operatorOverloadedAfterListingTheReplicas_changesNothing() {
        assertNothingChangedIfRightBeforeTheWrite(() -> operator.cluster.setBusy(true));
    }

    @Test
    void operatorClosedAfterListingTheReplicas_changesNothing() {
        assertNothingChangedIfRightBeforeTheWrite(operator.maintainer::close);
    }

    private void assertNothingChangedIfRightBeforeTheWrite(Runnable event) {
        run(REDUNDANT);
        int requests = operator.cluster.requests().size();
        AtomicBoolean happened = new AtomicBoolean();
        // The list is the first request of a withdrawal, and a handshake follows it.
        cutOffFrom(probed -> {
            if (operator.cluster.requests().size() > requests && !happened.getAndSet(true)) {
                event.run();
            }
            return false;
        });

        world.machines().lose("b");
        pass(SOON.multipliedBy(3));

        assertThat(happened).isTrue();
        assertThat(world.machines().statusWrites()).isEmpty();
    }

    @Test
    void nodeSilentOnce_itsFirstReplicaStaysOutOfReach_anotherNodeStillFailsOver() {
        run(REDUNDANT, tenant("aaa").withControlPlane(plane -> plane.replicas(1)));
        String node = serving("aaa").get(0);
        String other = node.equals("c") ? "b" : "c";
        cutOffFrom(on(node));
        pass(SOON);
        cutOffFrom(pod -> new PodView(pod).tenant().equals("aaa"));
        pass(Duration.ofMinutes(2));
        assertThat(serving("acme")).hasSize(3);

        world.machines().lose(other);
        pass(SOON);

        assertThat(serving("acme")).hasSize(2).doesNotContain(other);
    }
}
