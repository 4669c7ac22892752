package io.hcp.testbed.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.testbed.fake.Call;
import io.hcp.testbed.fake.FakeMachine;
import io.hcp.testbed.fake.FakeWorld;
import io.hcp.testbed.fake.Fault;
import io.hcp.testbed.fake.Faults;
import io.hcp.testbed.fake.TenantState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One gateway call fails; the caller retries as needed, with the same engine or a new one each time.
 *
 * @param undisturbed the result without a fault
 * @param call the call that fails
 */
public record FaultTrial(Scenario scenario, Undisturbed undisturbed, Call call, Fault fault) {
    private static final int ASKED = 3;

    /** The factor by which a fault may increase the number of calls, through replanning or a repeated step. */
    private static final long MOST = 2;

    private static final Set<String> SCENARIOS = Set.of(
            "create with a port and encryption",
            "several",
            "delete",
            "put aside",
            "bring back otherwise",
            "create sharing",
            "delete sharing",
            "bring back sharing");

    /**
     * A run without faults.
     *
     * @param portrait the final state of the world
     * @param calls the number of gateway calls
     */
    record Undisturbed(String portrait, long calls) {}

    public static Stream<Scenario> scenarios() {
        return Scenario.all().filter(scenario -> SCENARIOS.contains(scenario.name()));
    }

    /** Lists all trials of a scenario: each call, with each fault that it can have. */
    public static List<FaultTrial> of(Scenario scenario) {
        List<Call> calls = Collections.synchronizedList(new ArrayList<>());
        FakeWorld world = scenario.prepared();
        FakeMachine machine = world.machine().faults(call -> {
            calls.add(call);
            return Fault.none();
        });
        try (Jvm jvm = Jvm.on(machine)) {
            scenario.ask().make(jvm.hcp());
        }
        Undisturbed undisturbed = new Undisturbed(WorldSnapshot.of(world), calls(machine));
        return List.copyOf(calls).stream()
                .flatMap(call -> faults(call).stream().map(fault -> new FaultTrial(scenario, undisturbed, call, fault)))
                .toList();
    }

    private static long calls(FakeMachine machine) {
        return machine.calls().values().stream().mapToLong(Long::longValue).sum();
    }

    /**
     * Returns the possible faults of a call. For a read, a lost reply equals a refusal, and a duplicate is harmless.
     */
    private static List<Fault> faults(Call call) {
        List<Fault> faults = new ArrayList<>(List.of(
                Fault.refused(call.number() % 2 == 0 ? ErrorKind.IO : ErrorKind.TIMEOUT),
                Fault.delayed(Duration.ofSeconds(40))));
        if (call.name().startsWith("api.")) {
            faults.add(Fault.refused(ErrorKind.TENANT_API));
        }
        if (call.write()) {
            faults.add(Fault.lostReply(ErrorKind.TIMEOUT));
            faults.add(Fault.twice());
        }
        if (call.name().equals("records.write")) {
            faults.add(Fault.refused(ErrorKind.CONFLICT));
            faults.add(Fault.lostReply(ErrorKind.CONFLICT));
        }
        return faults;
    }

    @Override
    public String toString() {
        return "%s, %s at %s".formatted(scenario.name(), fault, call);
    }

    public void run() {
        try {
            FakeWorld world = scenario.prepared();
            TenantState before = CrashTrial.state(world);
            List<FakeMachine> asked = new ArrayList<>();
            FakeMachine first = world.machine().faults(Faults.at(call.number(), fault));
            try (Asked jvms = new Asked(world, first, asked, call.number() % 2 == 0)) {
                var _ = scenario.ask().untilDone(world, jvms::next, ASKED);
            }
            WorldSnapshot.assertTidy(world);
            if (world.state(Scenario.TENANT).directory()) {
                WorldSnapshot.assertKept(before, CrashTrial.state(world));
            }
            assertThat(WorldSnapshot.of(world)).isEqualTo(undisturbed.portrait());
            assertThat(asked.stream().mapToLong(FaultTrial::calls).sum())
                    .as("calls")
                    .isLessThan(MOST * undisturbed.calls());
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(this + ": " + e.getMessage(), e);
        }
    }

    /** Supplies the engine for each attempt: always the same, or a new one each time. */
    private static final class Asked implements AutoCloseable {
        private final FakeWorld world;
        private final List<FakeMachine> asked;
        private final boolean same;
        private Jvm jvm;
        private boolean begun;

        Asked(FakeWorld world, FakeMachine first, List<FakeMachine> asked, boolean same) {
            this.world = world;
            this.asked = asked;
            this.same = same;
            this.jvm = Jvm.on(first);
            asked.add(first);
        }

        Jvm next() {
            if (begun && !same) {
                close();
                jvm = Jvm.on(world);
                asked.add(jvm.machine());
            }
            begun = true;
            return jvm;
        }

        @Override
        public void close() {
            jvm.close();
        }
    }
}
