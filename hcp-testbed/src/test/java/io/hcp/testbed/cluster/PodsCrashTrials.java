package io.hcp.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Kills a JVM at a write, or delays the response to a write, in each kind of operation. */
public final class PodsCrashTrials {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int CALLS = 3;
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.35.4")
            .tenantId("t234bcdfghjkmnpq")
            .build();
    private static final TenantControlPlane KEPT = ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN));

    private static final TenantControlPlane SHARING = SharingWorld.tenant("acme", "t234bcdfghjkmnpq");
    private static final TenantControlPlane KEPT_THERE =
            SHARING.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN));

    private PodsCrashTrials() {}

    /** A request, with the requests and the drift that precede it. */
    public record Scenario(
            String name,
            List<Consumer<HostedControlPlanes>> before,
            Consumer<UnderWorld> drift,
            Consumer<HostedControlPlanes> ask) {
        UnderWorld prepared() {
            UnderWorld world = SharingWorld.open();
            try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
                before.forEach(earlier -> earlier.accept(hcp));
            }
            drift.accept(world);
            return world;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static Consumer<HostedControlPlanes> apply(TenantControlPlane tenant) {
        return hcp -> hcp.apply(tenant).awaitReady(LIMIT);
    }

    private static void delete(HostedControlPlanes hcp) {
        if (hcp.get("acme").isPresent()) {
            hcp.delete("acme").await(LIMIT);
        }
    }

    private static Scenario update(String name, TenantControlPlane changed) {
        return new Scenario(name, List.of(apply(ACME)), world -> {}, apply(changed));
    }

    public static Stream<Scenario> scenarios() {
        return Stream.of(
                new Scenario("create", List.of(), world -> {}, apply(ACME)),
                update("flag", ACME.withControlPlane(c -> c.scheduler(s -> s.putExtraArg("v", "4")))),
                update("version", ACME.withKubernetesVersion("1.36.3")),
                update("encryption", ACME.withKubernetes(k -> k.encryptionAtRest(e -> {}))),
                update("etcd", ACME.withDataStore(d -> d.etcd(e -> e.snapshotCount(5_000)))),
                new Scenario("delete", List.of(apply(ACME)), world -> {}, PodsCrashTrials::delete),
                new Scenario("retain", List.of(apply(KEPT)), world -> {}, PodsCrashTrials::delete),
                new Scenario("bring back", List.of(apply(KEPT), PodsCrashTrials::delete), world -> {}, apply(KEPT)),
                new Scenario("create sharing", List.of(), world -> {}, apply(SHARING)),
                new Scenario("delete sharing", List.of(apply(SHARING)), world -> {}, PodsCrashTrials::delete),
                new Scenario("retain sharing", List.of(apply(KEPT_THERE)), world -> {}, PodsCrashTrials::delete),
                new Scenario(
                        "bring back sharing",
                        List.of(apply(KEPT_THERE), PodsCrashTrials::delete),
                        world -> {},
                        apply(KEPT_THERE)),
                new Scenario(
                        "reconcile",
                        List.of(apply(ACME)),
                        PodsCrashTrials::letDrift,
                        hcp -> hcp.reconcile("acme").await(LIMIT)));
    }

    private static void letDrift(UnderWorld world) {
        Stream.of("Service acme-etcd", "Secret acme-scheduler", "Deployment acme", "PodDisruptionBudget acme")
                .forEach(world::destroy);
    }

    /**
     * The result of a scenario without faults.
     *
     * @param portrait the final state of the world
     * @param writes the sequence numbers of the writes
     */
    public record Undisturbed(SortedMap<String, String> portrait, List<Long> writes) {
        public static Undisturbed of(Scenario scenario) {
            UnderWorld world = scenario.prepared();
            FakeUnderCluster cluster = world.open();
            try (HostedControlPlanes hcp = InMemoryPods.on(cluster)) {
                scenario.ask().accept(hcp);
            }
            return new Undisturbed(
                    PodsCrashTrials.portrait(world),
                    LongStream.rangeClosed(1, cluster.writes()).boxed().toList());
        }
    }

    /**
     * The write is executed, but the caller gets no response in time. It must not mistake the result for another
     * client's change.
     */
    public static void answerLate(Scenario scenario, long write, Map<String, String> expected) {
        String name = "%s, write %d".formatted(scenario, write);
        UnderWorld world = scenario.prepared();
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open().answerLateAt(write))) {
            scenario.ask().accept(hcp);
            assertThat(portrait(world)).as(name).isEqualTo(expected);
        } catch (HcpException e) {
            throw new AssertionError(name + ": " + e.getMessage(), e);
        }
    }

    public static Stream<Scenario> answeredLate() {
        return Stream.concat(
                scenarios().filter(scenario -> scenario.name().matches("create|encryption|delete|bring back")),
                Stream.of(
                        new Scenario("create as agreed", List.of(), world -> {}, PodsCrashTrials::applyPlan),
                        new Scenario(
                                "delete as agreed",
                                List.of(apply(ACME)),
                                world -> {},
                                hcp -> hcp.delete(hcp.planDelete("acme")).await(LIMIT))));
    }

    private static void applyPlan(HostedControlPlanes hcp) {
        hcp.apply(hcp.plan(ACME)).awaitReady(LIMIT);
    }

    /** Kills the JVM right after the write, which leaves the same state as a kill right before the next one. */
    public static void kill(Scenario scenario, long write, Map<String, String> expected) {
        String name = "%s, killed after write %d".formatted(scenario, write);
        UnderWorld world = scenario.prepared();
        FakeUnderCluster victim = world.open().crashAt(write, true);
        try (HostedControlPlanes hcp = InMemoryPods.on(victim)) {
            scenario.ask().accept(hcp);
        } catch (HcpException | Crashed e) {
            assertThat(victim.isCrashed()).as("%s: %s", name, e).isTrue();
        }
        SortedMap<String, String> kept = authorities(world);
        world.time().advance(UnderWorld.LEASE_LASTS);
        finish(scenario, world, name);
        assertThat(portrait(world)).as(name).isEqualTo(expected);
        SortedMap<String, String> now = authorities(world);
        if (!now.isEmpty()) {
            assertThat(now).as("%s: authorities are made once", name).containsAllEntriesOf(kept);
        }
    }

    private static void finish(Scenario scenario, UnderWorld world, String name) {
        for (int call = 1; ; call++) {
            try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
                scenario.ask().accept(hcp);
                return;
            } catch (HcpException e) {
                if (call == CALLS) {
                    throw new AssertionError(name + ": " + e.getMessage(), e);
                }
            }
        }
    }

    private static SortedMap<String, String> authorities(UnderWorld world) {
        SortedMap<String, String> uids = new TreeMap<>();
        world.objects().forEach((id, object) -> {
            if (id.matches("Secret acme-(ca|etcd|proxy|sa|encryption-.*)")) {
                uids.put(id, object.uid().orElse(""));
            }
        });
        return uids;
    }

    /** Returns the state of the world without its nondeterministic parts. */
    private static SortedMap<String, String> portrait(UnderWorld world) {
        SortedMap<String, String> all = new TreeMap<>();
        world.objects().forEach((id, object) -> {
            if (!id.startsWith("Pod ") && !id.startsWith("Service acme")) {
                all.put(id, text(object));
            }
        });
        all.put(
                "shared etcd",
                world.etcd().users() + " " + world.etcd().roles().keySet() + " "
                        + world.etcd().entries(KeyRange.all()));
        world.written().keySet().forEach(name -> all.put("tenant " + name, ""));
        return all;
    }

    private static String text(ClusterObject object) {
        return switch (object.kind().name()) {
            case "Secret" -> object.object("data").keySet().toString();
            case "TenantControlPlane" ->
                object.object("spec").toString().replaceAll("\\d+\\.\\d+\\.\\d+\\.\\d+", "ADDRESS")
                        + object.annotation("hcp.io/record").orElse("");
            case "DataStore" -> object.texts("metadata", "finalizers").toString();
            default -> object.object("spec").toString().replaceAll("\\d+\\.\\d+\\.\\d+\\.\\d+", "ADDRESS");
        };
    }
}
