package io.hcp.core.internal.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.cluster.MaintainedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Explicit calls while another process holds the tenant's lease. */
class PodsPrecedenceTest extends MaintainedPods {
    private static final Duration A_SECOND = Duration.ofSeconds(1);

    /** A live process is seen to renew its Lease within this time. */
    private static final Duration SEEN = Duration.ofSeconds(4);

    private final Instance instance = new Instance();
    private final FakeUnderCluster other = world.open();
    private final List<String> preempted = new ArrayList<>();

    private Duration assertLocked(ThrowingCallable call) {
        long begun = world.time().nanoTime();
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        HcpException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.LOCKED))
                .hasMessageContaining("locked by " + other);
        return Duration.ofNanos(world.time().nanoTime() - begun);
    }

    @Test
    void delete_otherMaintains_isDoneOnceThatOneReleasesTheLease() {
        instance.hcp.apply(ACME).awaitReady(LIMIT);
        Lease held = other.acquire("acme");
        var _ = other.announce(() -> {}, preemption -> {
            preempted.add(preemption.tenant());
            assertThat(preemption.deletion()).isTrue();
            held.close();
        });
        instance.cluster.later(SEEN.plusSeconds(3), () -> other.pass(A_SECOND));

        instance.hcp.delete("acme").await(LIMIT);

        assertThat(preempted).isNotEmpty().containsOnly("acme");
        preempted.clear();
        other.pass(A_SECOND);
        assertThat(preempted).as("the preemption request was withdrawn").isEmpty();
    }

    @Test
    void apply_otherMaintains_doesNotCancelWhatThatOneWasAskedFor() {
        instance.hcp.apply(ACME).awaitReady(LIMIT);
        Lease held = other.acquire("acme");
        var _ = other.announce(() -> {}, preemption -> {
            assertThat(preemption.deletion()).isFalse();
            held.close();
        });
        instance.cluster.later(SEEN.plusSeconds(3), () -> other.pass(A_SECOND));

        instance.hcp.reconcile("acme").await(LIMIT);
    }

    @Test
    void delete_otherRunsAnExplicitCall_isLockedAfterTwentySeconds() {
        instance.hcp.apply(ACME).awaitReady(LIMIT);
        Lease held = other.acquire("acme");
        var _ = other.announce(() -> {}, preemption -> preempted.add(preemption.tenant()));

        assertThat(assertLocked(() -> instance.hcp.delete("acme")))
                .isBetween(Duration.ofSeconds(20), SEEN.plusSeconds(22));

        other.pass(A_SECOND);
        assertThat(preempted).as("the preemption request was withdrawn").isEmpty();
        held.close();
    }

    @Test
    void delete_otherMaintainsNothing_isLockedSoon() {
        instance.hcp.apply(ACME).awaitReady(LIMIT);
        Lease held = other.acquire("acme");

        assertThat(assertLocked(() -> instance.hcp.delete("acme"))).isLessThan(SEEN);
        held.close();
    }

    /** The tenant does not exist yet, but a caller that got NOT_FOUND would leave it behind. */
    @Test
    void delete_otherIsAboutToMakeIt_isLocked() {
        Lease held = other.acquire("acme");
        var _ = other.announce(() -> {}, preemption -> preempted.add(preemption.tenant()));

        assertThat(assertLocked(() -> instance.hcp.delete("acme"))).isLessThan(SEEN);
        held.close();
    }
}
