package io.hcp.testbed.engine;

import static io.hcp.testbed.engine.Samples.ACME;
import static io.hcp.testbed.engine.Samples.NAME;
import static io.hcp.testbed.engine.Samples.NEWER;
import static io.hcp.testbed.engine.Samples.SOON;
import static io.hcp.testbed.engine.Samples.failure;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.OperationState;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.gateway.JournalEntry;
import io.hcp.testbed.fake.FakeMachine;
import io.hcp.testbed.fake.FakeWorld;
import io.hcp.testbed.fake.TenantState;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A JVM that slept through the end of its lease changes nothing afterwards, whatever write it was about to make. */
public class FrozenEngineTest {
    private static final int TRIALS = 4;
    private static final long SEED = Seeds.print(FrozenEngineTest.class);

    /** A spec that is valid whatever the frozen JVM has done so far. */
    private static final TenantControlPlane OTHER =
            NEWER.withControlPlane(plane -> plane.scheduler(scheduler -> scheduler.putExtraArg("v", "3")));

    private static final TenantControlPlane ANOTHER =
            OTHER.withControlPlane(plane -> plane.scheduler(scheduler -> scheduler.putExtraArg("v", "5")));

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    /** The operation of the frozen JVM. */
    enum Work {
        CREATE,
        UPDATE,
        DELETE,
        RETAIN;

        FakeWorld world() {
            FakeWorld world = new FakeWorld().startUpTakes(Duration.ofMillis(50));
            if (this == RETAIN) {
                Samples.create(world, ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN)));
            } else if (this != CREATE) {
                Samples.create(world, ACME);
            }
            return world;
        }

        Operation begin(HostedControlPlanes hcp) {
            return switch (this) {
                case CREATE -> hcp.apply(ACME).operation().orElseThrow();
                case UPDATE -> hcp.apply(NEWER).operation().orElseThrow();
                case DELETE, RETAIN -> hcp.delete(NAME);
            };
        }
    }

    /** The action of the other JVM in the meantime. */
    enum Meanwhile {
        FINISHED,
        DESCRIBED_OTHERWISE,
        DELETED,
        REPLACED;

        void happens(Work work, HostedControlPlanes second) {
            switch (this) {
                case FINISHED -> finish(work, second);
                case DESCRIBED_OTHERWISE -> describeOtherwise(second);
                case DELETED -> delete(second);
                case REPLACED -> {
                    delete(second);
                    second.apply(ACME).awaitReady(SOON);
                }
            }
        }

        private static void finish(Work work, HostedControlPlanes second) {
            switch (work) {
                case CREATE -> second.apply(ACME).awaitReady(SOON);
                case UPDATE -> second.apply(NEWER).awaitReady(SOON);
                case DELETE, RETAIN -> delete(second);
            }
        }

        private static void describeOtherwise(HostedControlPlanes second) {
            try {
                second.apply(OTHER).awaitReady(SOON);
            } catch (HcpException e) {
                assertThat(e.kind()).isEqualTo(ErrorKind.DELETING);
                delete(second);
                second.apply(OTHER).awaitReady(SOON);
            }
        }

        /** Deletes the tenant if it exists. */
        private static void delete(HostedControlPlanes second) {
            try {
                second.delete(NAME).await(SOON);
            } catch (HcpException e) {
                assertThat(e.kind()).isEqualTo(ErrorKind.NOT_FOUND);
            }
        }
    }

    /** All state that the frozen JVM could change. */
    private record Snapshot(
            TenantState state,
            List<String> tenants,
            Map<String, TenantState> retained,
            Map<Integer, Set<String>> ports) {
        static Snapshot of(FakeWorld world) {
            return new Snapshot(world.state(NAME), world.tenants(), world.retained(), world.keptPorts());
        }
    }

    static Stream<Arguments> situations() {
        return Arrays.stream(Work.values())
                .flatMap(work -> Arrays.stream(Meanwhile.values()).map(meanwhile -> Arguments.of(work, meanwhile)));
    }

    @ParameterizedTest(name = "{0}, meanwhile {1}")
    @MethodSource("situations")
    void thawed_anotherHasTheTenant_changesNothing(Work work, Meanwhile meanwhile) throws Exception {
        freezeAtWrites(work, meanwhile, TRIALS);
    }

    /** Tries every write; a normal build tries only a sample. */
    public static void freezeAtAllWrites() throws Exception {
        FrozenEngineTest test = new FrozenEngineTest();
        try {
            for (Work work : Work.values()) {
                for (Meanwhile meanwhile : Meanwhile.values()) {
                    test.freezeAtWrites(work, meanwhile, Integer.MAX_VALUE);
                }
            }
        } finally {
            test.end();
        }
    }

    private void freezeAtWrites(Work work, Meanwhile meanwhile, int trials) throws Exception {
        long writes = writesOf(work);
        assertThat(writes).isGreaterThan(5);
        for (long write : Seeds.some(
                LongStream.rangeClosed(1, writes).boxed().toList(),
                trials,
                SEED + meanwhile.name().hashCode())) {
            try {
                freeze(work, write, meanwhile);
            } catch (AssertionError e) {
                throw new AssertionError("frozen before write %d of %d".formatted(write, writes), e);
            }
        }
    }

    private static long writesOf(Work work) {
        FakeMachine machine = work.world().machine();
        try (HostedControlPlanes hcp = Samples.open(machine)) {
            work.begin(hcp).await(SOON);
        }
        return machine.writes();
    }

    @SuppressWarnings("try") // closing the loser, too, changes nothing
    private void freeze(Work work, long write, Meanwhile meanwhile) throws Exception {
        FakeWorld world = work.world();
        FakeMachine frozen = world.machine().freezeBeforeWrite(write);
        FakeMachine awake = world.machine();
        try (HostedControlPlanes first = Samples.open(frozen);
                HostedControlPlanes second = Samples.open(awake)) {
            Future<Operation> begun = threads.submit(() -> work.begin(first));
            frozen.awaitBlocked();
            world.time().advance(FakeWorld.LEASE_LASTS);
            meanwhile.happens(work, second);
            Snapshot before = Snapshot.of(world);

            frozen.thaw();
            Operation operation = begun.get(10, TimeUnit.MINUTES);
            HcpException lost = failure(() -> operation.await(SOON));
            assertLost(lost, operation);
            assertTellsOfTheOther(first, world);
            first.close();

            assertThat(Snapshot.of(world)).isEqualTo(before);
            assertUndisturbed(second, awake, world);
        }
    }

    private static void assertLost(HcpException lost, Operation operation) {
        assertThat(lost.kind()).as(String.valueOf(lost.getMessage())).isEqualTo(ErrorKind.LOCKED);
        // Another step may have noticed the loss earlier, while the other JVM still held the lease.
        assertThat(lost)
                .hasMessageContaining("may no longer change tenant \"acme\"")
                .hasMessageMatching("(?s).*it is held by (no process|process \\d+)\\..*");
        assertThat(operation.report().state()).isEqualTo(OperationState.FAILED);
        assertThat(operation.report().problem()).contains(String.valueOf(lost.getMessage()));
    }

    private static void assertTellsOfTheOther(HostedControlPlanes first, FakeWorld world) {
        assertThat(first.get(NAME).isPresent())
                .isEqualTo(world.state(NAME).record().isPresent());
        first.get(NAME).ifPresent(handle -> {
            assertThat(handle.operation()).isEmpty();
            assertThat(handle.lastOperation())
                    .isEqualTo(world.state(NAME).journal().map(JournalEntry::operation));
            assertThat(handle.lastOperation().orElseThrow().state()).isEqualTo(OperationState.DONE);
            assertThat(handle.status().supervised()).isFalse();
        });
    }

    private static void assertUndisturbed(HostedControlPlanes second, FakeMachine awake, FakeWorld world) {
        if (world.state(NAME).record().isEmpty()) {
            assertThat(world.state(NAME)).isEqualTo(new FakeWorld().state(NAME));
            return;
        }
        assertThat(second.plan(NAME).isEmpty()).isTrue();
        assertThat(second.get(NAME).orElseThrow().status().supervised()).isTrue();
        long acquired = awake.calls().get("machine.acquire");
        second.apply(ANOTHER).awaitReady(SOON);
        assertThat(second.plan(ANOTHER).isEmpty()).isTrue();
        assertThat(awake.calls().get("machine.acquire"))
                .as("the lease was kept")
                .isEqualTo(acquired);
    }
}
