package io.hcp.testbed.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hcp.api.ControlPlane;
import io.hcp.api.Operation;
import io.hcp.api.TenantSummary;
import io.hcp.api.client.TenantHandle;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.ComponentProfile;
import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.HostedControlPlanes;
import io.hcp.testbed.fake.InMemoryControlPlanes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UpdateTest extends BothBackends {
    private static TenantControlPlane retain(TenantControlPlane spec) {
        return spec.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN));
    }

    private static TenantControlPlane count(TenantControlPlane spec) {
        int count = Integer.parseInt(spec.annotations().getOrDefault("count", "0"));
        return spec.withAnnotation("count", String.valueOf(count + 1));
    }

    @ParameterizedTest
    @EnumSource
    void update_fromEightThreads_losesAndRepeatsNothing(On backend) throws Exception {
        HostedControlPlanes library = on(backend);
        library.create(ACME); // The updates have to wait for the creation.
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            List<Callable<ControlPlane>> updates = Collections.nCopies(
                    24, () -> library.update("acme", UpdateTest::count).awaitReady(LIMIT));
            for (Future<ControlPlane> update : threads.invokeAll(updates)) {
                assertThat(update.get().spec().annotations()).containsKey("count");
            }
        } finally {
            threads.shutdown();
        }

        assertThat(library.get("acme").orElseThrow().spec().annotations()).containsEntry("count", "24");
    }

    @ParameterizedTest
    @EnumSource
    void update_deletedTenant_doesNotCreateIt(On backend) {
        HostedControlPlanes library = on(backend);
        library.create(retain(ACME)).awaitReady(LIMIT);
        library.delete("acme");

        assertFails(ErrorKind.NOT_FOUND, "does not exist", () -> library.update("acme", UpdateTest::count));
        assertThat(library.get("acme")).isEmpty();
    }

    @Test
    void update_editedBetweenReadAndWrite_callsTheChangeAgain() {
        hcp.create(ACME).awaitReady(LIMIT);
        TenantHandle other = client.get("acme").orElseThrow();
        for (UnaryOperator<TenantControlPlane> edit :
                List.<UnaryOperator<TenantControlPlane>>of(UpdateTest::retain, spec -> spec.withLabel("team", "a"))) {
            AtomicBoolean first = new AtomicBoolean(true);
            hcp.update("acme", spec -> {
                        if (first.getAndSet(false)) {
                            other.update(edit);
                        }
                        return count(spec);
                    })
                    .awaitReady(LIMIT);
        }

        assertThat(stored("acme").lifecycle().deletionPolicy()).contains(DeletionPolicy.RETAIN);
        assertThat(stored("acme").labels()).containsEntry("team", "a");
        assertThat(stored("acme").annotations()).containsEntry("count", "2");
    }

    @Test
    void update_editedDuringItsRollout_neitherOverwritesTheEditNorRepeatsItself() {
        hcp.create(ACME).awaitReady(LIMIT);
        TenantHandle other = client.get("acme").orElseThrow();
        HcpListener editor = new HcpListener() {
            @Override
            public void stepFinished(String tenant, String step, Duration took) {
                other.update(spec -> spec.withControlPlane(c -> c.replicas(5)));
            }
        };

        try (HostedControlPlanes library = HostedControlPlanes.on(cluster.backend(), editor)) {
            library.update("acme", spec -> count(spec).withControlPlane(c -> c.replicas(3)))
                    .awaitReady(LIMIT);
        }

        assertThat(other.awaitReady(LIMIT).readyReplicas()).isEqualTo(5);
        assertThat(stored("acme").annotations()).containsEntry("count", "1");
    }

    @Test
    void update_ofARequest_movesOnlyADefaultLimit() {
        hcp.create(ACME.withControlPlane(c ->
                        c.scheduler(s -> s.resources(r -> r.limits(amounts -> amounts.memory("9Gi"))))))
                .awaitReady(LIMIT);
        UnaryOperator<ComponentProfile> grow = component -> component.withResources(component
                .resources()
                .withRequests(component.resources().requests().withMemory(Quantity.parse("8Gi"))));

        ControlPlaneProfile changed = hcp.update(
                        "acme",
                        spec -> spec.withControlPlane(c -> c.apiServer(
                                        grow.apply(spec.controlPlane().apiServer()))
                                .scheduler(grow.apply(spec.controlPlane().scheduler()))))
                .awaitReady(LIMIT)
                .spec()
                .controlPlane();

        assertThat(changed.apiServer().resources().limits().memory()).contains(Quantity.parse("80Gi"));
        assertThat(changed.scheduler().resources().limits().memory()).contains(Quantity.parse("9Gi"));
    }

    @Test
    void update_anotherClientWritesTheSameResult_countsBoth() {
        hcp.create(ACME).awaitReady(LIMIT);
        AtomicBoolean first = new AtomicBoolean(true);

        hcp.update("acme", spec -> {
            if (first.getAndSet(false)) {
                client.get("acme").orElseThrow().update(UpdateTest::count);
            }
            return count(spec);
        });

        assertThat(stored("acme").annotations()).containsEntry("count", "2");
    }

    /** How a tenant is created and updated. A tenant that the library has created has its defaults in the spec. */
    enum Way {
        LIBRARY,
        CLIENT,
        CLIENT_AFTER_LIBRARY
    }

    private void create(Way way, TenantControlPlane spec) {
        if (way == Way.CLIENT) {
            client.create(spec).awaitReady(LIMIT);
        } else {
            hcp.create(spec).awaitReady(LIMIT);
        }
    }

    private TenantControlPlane update(Way way, UnaryOperator<TenantControlPlane> change) {
        if (way == Way.LIBRARY) {
            hcp.update("acme", change).awaitReady(LIMIT);
        } else {
            client.get("acme").orElseThrow().update(change).awaitReady(LIMIT);
        }
        return client.get("acme").orElseThrow().spec();
    }

    @ParameterizedTest
    @EnumSource
    void update_toANodePort_movesKonnectivityToo(Way way) {
        create(way, ACME.withAddons(a -> a.konnectivity(true)));

        TenantControlPlane moved = update(
                way,
                spec -> spec.withNetworkProfile(n -> n.exposure(ExposureType.NODE_PORT)
                        .address("198.51.100.7")
                        .port(31443)));

        assertThat(moved.addons().konnectivityAddress()).contains(IpAddress.parse("198.51.100.7"));
    }

    @ParameterizedTest
    @EnumSource
    void update_konnectivityOffAndOn_doesNotAskForTheReleasedAddress(Way way) {
        create(way, ACME.withAddons(a -> a.konnectivity(true)));
        assertThat(update(way, spec -> spec.withAddons(a -> a.konnectivity(false)))
                        .addons()
                        .konnectivityAddress())
                .isEmpty();
        hcp.create(tenant("globex")).awaitReady(LIMIT);

        assertThat(update(way, spec -> spec.withAddons(a -> a.konnectivity(true)))
                        .addons()
                        .konnectivityAddress())
                .isPresent()
                .isNotEqualTo(stored("globex").networkProfile().address());
    }

    @ParameterizedTest
    @EnumSource
    void update_limitBelowTheDefaultRequest_lowersTheRequest(Way way) {
        create(way, ACME);

        TenantControlPlane limited = update(
                way,
                spec -> spec.withControlPlane(c -> c.apiServer(spec.controlPlane()
                        .apiServer()
                        .withResources(spec.controlPlane()
                                .apiServer()
                                .resources()
                                .withLimits(ComputeResources.builder()
                                        .memory("200Mi")
                                        .build())))));

        assertThat(limited.controlPlane().apiServer().resources().requests().memory())
                .contains(Quantity.parse("200Mi"));
    }

    @Test
    void update_ofALabelWhileTheTenantIsDown_waitsForNothingAndHidesNothing() {
        hcp.create(ACME).awaitReady(LIMIT);
        tenants.breakPods("acme");
        cluster.settle();

        Operation labelling =
                hcp.update("acme", spec -> spec.withLabel("a", "b")).operation().orElseThrow();

        assertThat(labelling.await(LIMIT).plan().steps()).hasSize(1);
        assertThat(hcp.summaries("a=b"))
                .extracting(TenantSummary::phase, TenantSummary::ready)
                .containsExactly(tuple(TenantSummary.Phase.BLOCKED, false));
    }

    @Test
    void update_deletedBetweenReadAndWrite_staysDeleted() {
        hcp.create(ACME).awaitReady(LIMIT);
        TenantHandle other = client.get("acme").orElseThrow();

        assertFails(
                ErrorKind.DELETING,
                "acme",
                () -> hcp.update("acme", spec -> {
                    other.delete();
                    return count(spec);
                }));

        other.awaitDeleted(LIMIT);
        assertThat(hcp.list()).isEmpty();
    }

    @Test
    void update_tenantThatAnotherLocalProcessSupervises_failsAtOnce() {
        on(On.LOCAL).create(ACME).awaitReady(LIMIT);
        try (HostedControlPlanes second = InMemoryControlPlanes.open(machine)) {
            Instant before = machine.time().instant();
            assertFails(ErrorKind.LOCKED, "acme", () -> second.update("acme", UpdateTest::count));
            assertThat(machine.time().instant()).isBefore(before.plusSeconds(60));
        }
    }

    @ParameterizedTest
    @EnumSource
    void planUpdate_fromAStaleSpec_isRefused(On backend) {
        HostedControlPlanes library = on(backend);
        TenantControlPlane read = library.create(ACME).awaitReady(LIMIT).spec();
        Plan plan = library.planUpdate(read, UpdateTest::count);

        library.update("acme", UpdateTest::retain).awaitReady(LIMIT);

        assertFails(ErrorKind.PLAN_STALE, "since it was read", () -> library.planUpdate(read, UpdateTest::count));
        assertFails(ErrorKind.PLAN_STALE, "since the plan was created", () -> library.apply(plan));
    }

    @ParameterizedTest
    @EnumSource
    void planUpdate_appliedAfterTheDeletion_doesNotCreateTheTenant(On backend) {
        HostedControlPlanes library = on(backend);
        Plan plan = library.planUpdate(
                library.create(retain(ACME)).awaitReady(LIMIT).spec(), UpdateTest::count);
        library.delete("acme").await(LIMIT);

        assertFails(ErrorKind.PLAN_STALE, "acme", () -> library.apply(plan));
        assertThat(library.list()).isEmpty();
    }
}
