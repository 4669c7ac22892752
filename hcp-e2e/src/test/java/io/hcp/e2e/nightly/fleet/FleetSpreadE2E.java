package io.hcp.e2e.nightly.fleet;

import static io.hcp.e2e.nightly.fleet.FleetProcess.LIBRARY;
import static io.hcp.e2e.nightly.fleet.FleetProcess.MINIMAL;
import static io.hcp.e2e.nightly.fleet.FleetProcess.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.model.AuditLevel;
import io.hcp.api.model.AuditPolicy;
import io.hcp.api.model.AuditStage;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.AuditedRequests;
import io.hcp.testbed.bench.Ratio;
import io.hcp.testbed.cluster.UnderApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applies and deletes many tenants at once, on a real API server with real controllers but no kubelets. The baseline is
 * a {@link PlainFleet} with the same HTTP client and concurrency. A {@link MinimalFleet} shows the cost of the
 * library's additional requests. Key generation is not timed, but issuing certificates is. Each client runs in its own
 * warmed-up JVM.
 *
 * <p>The time for applying ends when the last object that needs no running pod is stored. The time for deleting starts
 * after the controllers have created all pods and claims, and ends when these are gone too.
 */
@EndToEnd(
        name = "bench-fleet-spread",
        method =
                "Applies and deletes 100 and 1,000 tenants, 100 per namespace, on a real API server without kubelets, beside two plain clients")
class FleetSpreadE2E {
    private static final int FEW = 100;
    private static final int MANY = 1_000;
    private static final int RUNS_OF_FEW = 5; // odd, for the median

    /** With fewer warm-up tenants, the JIT compiler takes half of the library's CPU time. */
    private static final int WARM_UP = 300;

    /** Fixed, because the work of Kubernetes controllers per object grows with the size of the namespace. */
    private static final int TENANTS_PER_NAMESPACE = 100;

    private static final int NODES = 3;
    private static final double MOST = Bounds.of("bench-fleet-spread.max-ratio");
    private static final Duration LIMIT = Duration.ofMinutes(20);

    @TempDir
    Path files;

    private UnderApi under;
    private Path kubeconfig;

    /** The cost and the client's requests for applying or deleting a fleet. */
    private record Phase(FleetCost cost, AuditedRequests requests) {
        void show(String title, int tenants) {
            tell("%s in %.1f s. For each tenant:", title, cost.seconds());
            tell("    processor in ms: %s", cost.perTenant(tenants));
            tell(
                    "    %.1f requests (%s); %.1f writes of Kubernetes' controllers",
                    (double) requests.all() / tenants,
                    requests.kinds().entrySet().stream()
                            .filter(kind -> kind.getValue() * 10 >= tenants)
                            .map(kind -> String.format(
                                    Locale.ROOT, "%.1f %s", (double) kind.getValue() / tenants, kind.getKey()))
                            .collect(Collectors.joining(", ")),
                    (cost.writes() - requests.writes()) / tenants);
        }
    }

    /** The measurements of one fleet. {@code heap} is the heap growth in bytes from applying it. */
    private record Run(Phase applied, Phase deleted, double heap) {
        double seconds() {
            return applied.cost().seconds() + deleted.cost().seconds();
        }

        double requests() {
            return applied.requests().counted() + deleted.requests().counted();
        }
    }

    @BeforeEach
    void start() throws IOException {
        under = new UnderApi(AuditPolicy.builder()
                .addOmitStages(AuditStage.REQUEST_RECEIVED)
                .addRule(rule -> rule.level(AuditLevel.METADATA).addUser("admin"))
                .build());
        kubeconfig = Files.writeString(files.resolve("kubeconfig"), under.kubeconfig());
        try (KubernetesClient client = under.client("install");
                HostedControlPlanes hcp =
                        HostedControlPlanes.on(KubernetesBackend.using(client).inNamespace("default"))) {
            hcp.install();
        }
        IntStream.rangeClosed(1, NODES).forEach(this::addNode);
    }

    /** Adds a Node without a kubelet, because the library writes NetworkPolicies only if nodes have addresses. */
    private void addNode(int number) {
        under.client()
                .resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName("node-" + number)
                        .endMetadata()
                        .withNewStatus()
                        .addToAddresses(new NodeAddress("192.0.2." + number, "InternalIP"))
                        .endStatus()
                        .build())
                .create();
    }

    @AfterEach
    void stop() {
        under.close();
    }

    private static void tell(String format, Object... figures) {
        System.out.printf(Locale.ROOT, "  " + format + "%n", figures);
    }

    private FleetObjects objects() {
        return new FleetObjects(under.client());
    }

    private void open(RunningFleet fleet, String name, int tenants, Object what) {
        for (String namespace : new Spread(name, TENANTS_PER_NAMESPACE).namespaces(tenants)) {
            under.client()
                    .resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName(namespace)
                            .endMetadata()
                            .build())
                    .create();
        }
        fleet.tell("open " + name + " " + TENANTS_PER_NAMESPACE + " " + what);
    }

    private static void awaitAll(BooleanSupplier condition) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .until(condition::getAsBoolean);
    }

    @Test
    void applyAndDelete_manyTenantsAtOnce_costWhatTheirRequestsCost(TestReporter reporter) throws IOException {
        Map<String, List<Run>> few =
                Map.of(LIBRARY, new ArrayList<>(), PLAIN, new ArrayList<>(), MINIMAL, new ArrayList<>());
        try (RunningFleet library = new RunningFleet(kubeconfig, LIBRARY);
                RunningFleet plain = new RunningFleet(kubeconfig, PLAIN);
                RunningFleet minimal = new RunningFleet(kubeconfig, MINIMAL)) {
            var _ = List.of(
                    run(library, "warm-up", WARM_UP), run(plain, "warm-up", WARM_UP), run(minimal, "warm-up", WARM_UP));
            for (int i = 1; i <= RUNS_OF_FEW; i++) {
                for (RunningFleet fleet : List.of(library, plain, minimal)) {
                    Objects.requireNonNull(few.get(fleet.agent())).add(run(fleet, "few-" + i, FEW));
                }
            }
            judge(few, run(library, "many", MANY), run(plain, "many", MANY), reporter);
        }
    }

    private static void judge(Map<String, List<Run>> few, Run many, Run manyPlain, TestReporter reporter) {
        List<Run> ours = Objects.requireNonNull(few.get(LIBRARY));
        List<Run> plain = Objects.requireNonNull(few.get(PLAIN));
        Ratio same = new Ratio(of(ours, Run::seconds), of(plain, Run::seconds));
        Ratio fewest = new Ratio(of(ours, Run::seconds), of(Objects.requireNonNull(few.get(MINIMAL)), Run::seconds));
        System.out.println(same.describe(FEW + " tenants applied and deleted", "a plain client, the same requests"));
        System.out.println(
                fewest.describe(FEW + " tenants applied and deleted", "a plain client, the fewest requests"));
        double growth = growth(many, ours, Run::seconds);
        double growthPlain = growth(manyPlain, plain, Run::seconds);
        double processor = growth(many, ours, run -> run.applied().cost().ofClient());
        double heap = growth(many, ours, Run::heap);
        double requests = growth(many, ours, Run::requests);
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "applying and deleting %d tenants took %.2f times as long as a plain client that sends the same requests, and %.2f"
                                + " times as long as one that sends the fewest; with %d tenants, each took %.2f times as long as in the small fleet (plain client: %.2f), with %.2f times the"
                                + " requests and %.2f times the heap",
                        FEW,
                        same.ofMedians(),
                        fewest.ofMedians(),
                        MANY,
                        growth,
                        growthPlain,
                        requests,
                        heap));
        Figure.goalAtMost(reporter, "bench-fleet-spread.goal-ratio-to-fewest-requests", fewest.ofMedians());
        requireNoMore(plain.get(0), ours.get(0));
        assertPhase("applying", run -> run.applied().cost().seconds(), ours, plain, reporter);
        assertPhase("deleting", run -> run.deleted().cost().seconds(), ours, plain, reporter);
        assertThat(many.requests() / manyPlain.requests())
                .as("requests relative to the plain client")
                .isLessThanOrEqualTo(Bounds.of("bench-fleet-spread.max-request-ratio"));
        assertThat(many.applied().requests().perObject())
                .isLessThanOrEqualTo(Bounds.of("bench-fleet-spread.max-requests-per-object"));
        assertThat(List.of(same.ofMedians(), many.seconds() / manyPlain.seconds()))
                .allMatch(ratio -> ratio <= MOST);
        assertThat(growth).isLessThanOrEqualTo(growthPlain);
        assertThat(List.of(processor, heap, requests))
                .allMatch(grown -> grown <= Bounds.of("bench-fleet-spread.max-growth"));
    }

    private static void assertPhase(
            String name, ToDoubleFunction<Run> seconds, List<Run> ours, List<Run> plain, TestReporter reporter) {
        double ratio = new Ratio(of(ours, seconds), of(plain, seconds)).ofMedians();
        Figure.publish(
                reporter,
                String.format(Locale.ROOT, "%s alone took %.2f times as long as with the plain client", name, ratio));
        assertThat(ratio).as(name).isLessThanOrEqualTo(MOST);
    }

    /**
     * Asserts that the plain client sends no more requests than the library. Otherwise the baseline would be too slow.
     */
    private static void requireNoMore(Run plain, Run ours) {
        for (Function<Run, Phase> phase : List.<Function<Run, Phase>>of(Run::applied, Run::deleted)) {
            Map<String, Integer> sent = phase.apply(ours).requests().kinds();
            assertThat(phase.apply(plain).requests().kinds())
                    .allSatisfy((kind, count) ->
                            assertThat(count * 0.95).as(kind).isLessThanOrEqualTo(sent.getOrDefault(kind, 0)));
        }
    }

    private static List<Double> of(List<Run> runs, ToDoubleFunction<Run> what) {
        return runs.stream().mapToDouble(what).boxed().toList();
    }

    /** Returns the cost per tenant in the large fleet, divided by the cost per tenant in the small fleets. */
    private static double growth(Run many, List<Run> few, ToDoubleFunction<Run> what) {
        return new Ratio(of(List.of(many), what), of(few, what)).ofMedians() * FEW / MANY;
    }

    /** The library must run first, because the plain clients replay its objects from the run with the same name. */
    private Run run(RunningFleet fleet, String name, int tenants) throws IOException {
        boolean library = fleet.agent().equals(LIBRARY);
        open(fleet, fleet.agent() + "-" + name, tenants, library ? tenants : files.resolve(name));
        double heap = fleet.heap();
        Phase applied = phase(fleet, "apply", () -> objects().areStored(tenants));
        double grown = fleet.heap() - heap;
        awaitAll(() -> objects().areStarted(tenants));
        if (library) {
            objects().save(files.resolve(name));
        }
        fleet.tell("settle");
        Phase deleted = phase(fleet, "delete", () -> objects().areGone());
        fleet.tell("close");
        applied.show("%s, %s: %d tenants applied".formatted(name, fleet.agent(), tenants), tenants);
        deleted.show("%s, %s: %d tenants deleted".formatted(name, fleet.agent(), tenants), tenants);
        return new Run(applied, deleted, grown);
    }

    private Phase phase(RunningFleet fleet, String command, BooleanSupplier done) throws IOException {
        Instant begun = Instant.now();
        FleetCost cost = FleetCost.of(fleet, under.client(), () -> {
            fleet.say(command);
            awaitAll(() -> {
                fleet.requireAlive();
                return done.getAsBoolean();
            });
        });
        fleet.await();
        return new Phase(cost, AuditedRequests.of(under.auditLog(), fleet.agent(), begun));
    }
}
