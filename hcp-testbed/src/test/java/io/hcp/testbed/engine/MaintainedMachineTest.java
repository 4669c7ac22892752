package io.hcp.testbed.engine;

import static io.hcp.testbed.engine.Samples.ACME;
import static io.hcp.testbed.engine.Samples.NAME;
import static io.hcp.testbed.engine.Samples.SOON;
import static io.hcp.testbed.engine.Samples.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.api.ControlPlaneStatus;
import io.hcp.api.TenantSummary;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.machine.MachineBackend;
import io.hcp.core.internal.maintain.MaintainedBackend;
import io.hcp.core.internal.maintain.Maintainer;
import io.hcp.core.internal.progress.ListenerDispatch;
import io.hcp.testbed.fake.FakeMachine;
import io.hcp.testbed.fake.FakeWorld;
import io.hcp.testbed.fake.Fault;
import io.hcp.testbed.fake.InMemoryControlPlanes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** After a restart, a platform reconciles the tenants of its machine. */
class MaintainedMachineTest {
    private final FakeWorld world = new FakeWorld();
    private final FakeMachine machine = world.machine();
    private final Engine engine = new Engine(
            new MachineBackend(machine, world.time(), new Random(1)), new ListenerDispatch(HcpListener.NONE));
    private final Queue<Runnable> polls = new ConcurrentLinkedQueue<>();
    private final Maintainer maintainer = maintainer();

    private Maintainer maintainer() {
        MaintainedBackend place = engine.backend().maintenance().orElseThrow();
        return new Maintainer(place, engine.reconciler(), place.pace(), polls::add);
    }

    @AfterEach
    void close() {
        maintainer.close();
        engine.close();
    }

    private void pass(Duration duration) {
        long end = world.time().nanoTime() + duration.toNanos();
        while (world.time().nanoTime() < end) {
            world.time().advance(Duration.ofMillis(500));
            for (Runnable onPoll = polls.poll(); onPoll != null; onPoll = polls.poll()) {
                onPoll.run();
            }
        }
    }

    private ControlPlaneStatus status() {
        return engine.get(NAME).orElseThrow().status();
    }

    @Test
    void start_tenantsOfAProcessThatIsGone_areTakenUpAndWhatEndedRunsAgain() {
        Samples.create(world, ACME);
        Samples.create(world, Samples.named("globex"));
        world.outside().kill(NAME, Component.KUBE_APISERVER);
        assertThat(status().supervised()).isFalse();

        maintainer.start();
        pass(Duration.ofSeconds(10));

        assertThat(status().ready()).isTrue();
        assertThat(engine.list(""))
                .hasSize(2)
                .allSatisfy(tenant -> assertThat(tenant.status().supervised()).isTrue());
    }

    @Test
    void awakeHours_ofALocalTenant_stopAndStartItsProcesses() {
        LocalTime now =
                LocalTime.ofInstant(world.time().instant(), ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES);
        Samples.create(
                world,
                ACME.withLifecycle(
                        l -> l.awakeHours(h -> h.start(now.plusMinutes(10).toString())
                                .end(now.plusMinutes(5).toString()))));
        maintainer.start();

        pass(Duration.ofMinutes(7));
        assertThat(status().hibernated()).isTrue();
        assertThat(status().components().values())
                .allMatch(component -> component.pid().isEmpty());

        pass(Duration.ofMinutes(5));
        assertThat(status().ready()).isTrue();
    }

    @Test
    void hibernate_localTenant_appliesLaterChangesAndSleepsUntilWoken() {
        Samples.create(world, ACME);
        Samples.elsewhere(world, hcp -> {
            hcp.hibernate(NAME).operation().orElseThrow().await(SOON);
            assertThat(hcp.plan(NAME).isEmpty()).isTrue();
            assertThatThrownBy(() -> hcp.get(NAME).orElseThrow().awaitReady(SOON))
                    .hasMessageContaining("call wake");

            ControlPlane changed = hcp.update(NAME, spec -> spec.withKubernetesVersion("1.37.2"));
            changed.operation().orElseThrow().await(SOON);
            assertThat(Samples.steps(changed.operation().orElseThrow().plan()))
                    .contains("start kube-apiserver")
                    .endsWith("hibernate");
            assertThat(changed.status().hibernated()).isTrue();
            assertThat(hcp.summaries(""))
                    .extracting(TenantSummary::phase)
                    .containsExactly(TenantSummary.Phase.HIBERNATED);

            assertThat(hcp.wake(NAME).awaitReady(SOON).status().ready()).isTrue();
        });
    }

    /** Crashes another process at a given call. */
    private void kill(String call, Consumer<HostedControlPlanes> work) {
        FakeMachine killed = world.machine();
        killed.faults(made -> {
            if (made.name().equals(call)) {
                killed.crash();
            }
            return Fault.none();
        });
        assertThat(catchThrowable(() -> work.accept(Samples.open(killed)))).isNotNull();
        assertThat(killed.isCrashed()).isTrue();
    }

    @Test
    void start_interruptedCreation_isFinished() {
        kill("api.bootstrap", other -> other.apply(ACME).awaitReady(SOON));

        maintainer.start();
        pass(Duration.ofSeconds(10));

        assertThat(status().ready()).isTrue();
        assertThat(engine.planReconcile(NAME).isEmpty()).isTrue();
    }

    @Test
    void start_interruptedDeletion_isFinished() {
        Samples.create(world, ACME);
        kill("storage.remove", other -> other.delete(NAME).await(SOON));

        maintainer.start();
        pass(Duration.ofSeconds(10));

        assertThat(engine.list("")).isEmpty();
        assertThat(world.tenants()).isEmpty();
    }

    @Test
    void anotherProcessHoldsATenant_isTakenOnceThatHasEnded() {
        HostedControlPlanes other = Samples.open(world.machine());
        other.apply(ACME).awaitReady(SOON);
        maintainer.start();
        pass(Duration.ofMinutes(2));
        assertThat(status().supervised()).isFalse();
        assertThat(machine.writes()).isZero();

        other.close();
        pass(Duration.ofSeconds(20));

        assertThat(status().supervised()).isTrue();
    }

    @Test
    void certificates_areRenewedInTime() {
        Samples.create(world, ACME.withPki(pki -> pki.leafValidity(Duration.ofHours(1))));
        maintainer.start();
        pass(Duration.ofSeconds(10));
        Instant before = world.time().instant();

        pass(Duration.ofMinutes(50));

        assertThat(engine.get(NAME).orElseThrow().certificates())
                .filteredOn(certificate -> certificate.renewal().isPresent())
                .isNotEmpty()
                .allSatisfy(
                        certificate -> assertThat(certificate.notAfter()).isAfter(before.plus(Duration.ofHours(1))));
        assertThat(status().condition(Condition.CERTIFICATES_VALID).map(Condition::status))
                .contains(Condition.Status.TRUE);
    }

    @Test
    void tenantAtRest_costsLittle() {
        Samples.create(world, ACME);
        maintainer.start();
        pass(Duration.ofMinutes(1));
        long writes = machine.writes();
        long calls =
                machine.calls().values().stream().mapToLong(Long::longValue).sum();

        pass(Duration.ofHours(1));

        assertThat(machine.writes()).isEqualTo(writes);
        long more = machine.calls().values().stream().mapToLong(Long::longValue).sum() - calls;
        assertThat(more).as("calls in an hour: %s", machine.calls()).isLessThan(2_000);
    }

    @Test
    void maintain_onTheLocalBackend_worksWithoutObjectsAlone() {
        try (HostedControlPlanes hcp = InMemoryControlPlanes.open(new FakeWorld())) {
            HcpException refusal = failure(() -> hcp.maintain(SnapshotDirectory.at(Path.of("/nowhere"))));
            assertThat(refusal.kind()).isEqualTo(ErrorKind.UNSUPPORTED);
            hcp.maintain();
            hcp.apply(ACME).awaitReady(SOON);
        }
    }

    @Test
    void maintain_afterClose_isRefused() {
        HostedControlPlanes hcp = InMemoryControlPlanes.open(new FakeWorld());
        hcp.close();
        assertThat(catchThrowable(hcp::maintain)).isInstanceOf(IllegalStateException.class);
    }
}
