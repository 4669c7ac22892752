package io.hcp.e2e.nightly.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.cluster.UnderApi;
import io.hcp.testbed.engine.Seeds;
import io.hcp.testbed.maintain.MaintainingProcess;
import io.hcp.testbed.maintain.Plain;
import io.hcp.testbed.maintain.StandInNode;
import io.hcp.testbed.maintain.Trouble;
import io.hcp.testbed.maintain.TroubledApi;
import io.hcp.testbed.maintain.TroubledApi.Asked;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Creates, edits, damages and deletes tenants while a maintainer's requests to a real API server fail. The nodes and
 * the tenants' API servers are fakes.
 */
@EndToEnd(
        name = "maintain-faults",
        method = "Reconciles tenants on a real API server without kubelets while a fifth of the requests fail")
class MaintainFaultsE2E {
    private static final String NAMESPACE = "troubled";
    private static final List<String> TENANTS =
            IntStream.range(0, 4).mapToObj(i -> "t" + i).toList();
    private static final double SHARE = 0.2;
    private static final Duration STAGE = Duration.ofSeconds(15);
    private static final Duration LIMIT = Duration.ofMinutes(6);

    /** Lease requests are not counted, because their number depends on elapsed time rather than on work. */
    private static final String BESIDE = "(WATCH|GET|PUT|DELETE|POST) leases(/.*)?";

    /** The stages are creating, editing, damaging and deleting the tenants. */
    private static final int STAGES = 4;

    /** The number of reconcile attempts that fit into a stage, with backoffs of at least 0.5, 1, 2, 4 and 8 s. */
    private static final int LOOKS = 5;

    /**
     * Each kind has up to two watches: one that follows all changes, and one shared by the steps that wait for an
     * object.
     */
    private static final int WATCHERS = 2;

    /** When faults end watches, a watch lasts 3 s on average, and the next one starts a second later. */
    private static final double WATCH_SECONDS = 4;

    private static UnderApi under;
    private static StandInNode node;
    private static Plain plain;

    private final Random random = new Random(Seeds.print(MaintainFaultsE2E.class));

    @BeforeAll
    static void start() {
        under = new UnderApi();
        plain = new Plain(under.client(), NAMESPACE);
        plain.createNamespace();
        try (HostedControlPlanes hcp =
                HostedControlPlanes.on(KubernetesBackend.using(under.client()).inNamespace(NAMESPACE))) {
            hcp.install();
        }
        node = new StandInNode(under.client("stand-in"), NAMESPACE);
    }

    @AfterAll
    static void stop() {
        node.close();
        under.close();
    }

    /**
     * The result of a run with one kind of fault.
     *
     * @param requests the number of requests, without watches and Lease requests
     * @param watches the number of watches started
     * @param kinds the number of kinds watched
     * @param met the number of requests that a fault hit
     * @param troubled how long faults were injected
     * @param late the time from the end of the faults until all tenants had converged
     * @param objects the normalized objects after convergence
     */
    private record Run(
            long requests,
            long watches,
            long kinds,
            long met,
            Duration troubled,
            Duration late,
            List<String> objects) {}

    /**
     * Returns the allowed number of requests. A failed request is retried, and the retry can fail too. A failure during
     * observation restarts the whole observation, which on average fails again after {@code 1 / SHARE} requests.
     */
    private static double mostRequests(Run good) {
        return good.requests() / (1 - SHARE) + TENANTS.size() * STAGES * LOOKS / SHARE;
    }

    private static double mostWatches(Run good, Run run) {
        return good.watches() + run.kinds() * WATCHERS * run.troubled().toSeconds() / WATCH_SECONDS;
    }

    private static void tell(String what) {
        System.out.println("  " + what);
    }

    private static void awaitAll(BooleanSupplier condition) {
        await().pollInterval(Duration.ofMillis(500)).atMost(LIMIT).until(condition::getAsBoolean);
    }

    /** Waits for the condition for at most one stage, and returns whether it holds. */
    private static boolean isSoon(BooleanSupplier condition) {
        Instant end = Instant.now().plus(STAGE);
        await().pollInterval(Duration.ofMillis(500))
                .atMost(LIMIT)
                .until(() -> condition.getAsBoolean() || Instant.now().isAfter(end));
        return condition.getAsBoolean();
    }

    @Test
    void maintain_unreliableConnection_convergesWithBoundedRequests(TestReporter reporter) throws Exception {
        Run good = run(Trouble.NONE);
        tell(String.format(
                Locale.ROOT, "%-20s %5d requests, %3d watches", "no trouble", good.requests(), good.watches()));
        double most = 0;
        for (Trouble trouble : troubles()) {
            Run run = run(trouble);
            double ratio = (double) run.requests() / good.requests();
            most = Math.max(most, ratio);
            tell(String.format(
                    Locale.ROOT,
                    "%-20s %5d requests (at most %.0f), %.2f of those without; %3d watches (at most %.0f) in %d s; %4d met"
                            + " it; well %.1f s after its end",
                    trouble,
                    run.requests(),
                    mostRequests(good),
                    ratio,
                    run.watches(),
                    mostWatches(good, run),
                    run.troubled().toSeconds(),
                    run.met(),
                    run.late().toMillis() / 1e3));
            assertThat(run.objects()).containsExactlyElementsOf(good.objects());
            assertThat((double) run.requests()).isLessThanOrEqualTo(mostRequests(good));
            assertThat((double) run.watches()).isLessThanOrEqualTo(mostWatches(good, run));
        }
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "the tenants converged under each of %d kinds of fault, with at most %.2f times the requests of a run without faults",
                        troubles().size(),
                        most));
    }

    private static List<Trouble> troubles() {
        String named = System.getProperty("hcp.troubles", "");
        return Arrays.stream(Trouble.values())
                .filter(trouble -> trouble != Trouble.NONE)
                .filter(trouble ->
                        named.isEmpty() || List.of(named.split(",", -1)).contains(trouble.name()))
                .toList();
    }

    private Run run(Trouble trouble) throws IOException {
        try (TroubledApi api = new TroubledApi(under.config("library"), random);
                SeenAuthorities authorities = new SeenAuthorities(under.client(), NAMESPACE);
                KubernetesClient client = api.client();
                HostedControlPlanes hcp = MaintainingProcess.library(client, under.client(), NAMESPACE)) {
            Instant begun = Instant.now();
            api.begin(trouble, SHARE);
            hcp.maintain();
            work();
            api.begin(Trouble.NONE, 0);
            Duration troubled = Duration.between(begun, Instant.now());
            Duration late = awaitWell();
            List<String> objects = Likeness.of(plain.objects());
            Instant ending = Instant.now();
            api.begin(trouble, SHARE);
            TENANTS.forEach(plain::delete);
            var _ = isSoon(() -> plain.objects().isEmpty());
            api.begin(Trouble.NONE, 0);
            troubled = troubled.plus(Duration.between(ending, Instant.now()));
            await().pollInterval(Duration.ofMillis(500))
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(left()).isEmpty());
            assertThat(authorities.seen())
                    .hasSize(TENANTS.size())
                    .allSatisfy((name, made) -> assertThat(made).isEqualTo(1));
            return judged(api.asked(), troubled, late, objects);
        }
    }

    /**
     * Creates, edits and damages the tenants. Each stage starts after a time limit even if the previous one is
     * unfinished.
     */
    private void work() {
        Instant begun = Instant.now();
        TENANTS.forEach(tenant -> plain.write(tenant, 1));
        boolean made = isSoon(() -> TENANTS.stream().allMatch(plain::isReady));
        TENANTS.forEach(tenant -> plain.write(tenant, 2));
        boolean edited = isSoon(() -> TENANTS.stream().allMatch(plain::isReady));
        TENANTS.forEach(this::damage);
        boolean repaired = isSoon(() -> TENANTS.stream().allMatch(MaintainFaultsE2E::isWhole));
        tell("  meanwhile made: %s, edited: %s, mended: %s, within %d s"
                .formatted(
                        made,
                        edited,
                        repaired,
                        Duration.between(begun, Instant.now()).toSeconds()));
    }

    private void damage(String tenant) {
        KubernetesClient client = plain.client();
        var _ = client.policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(NAMESPACE)
                .withName(tenant)
                .delete();
        var _ = client.services()
                .inNamespace(NAMESPACE)
                .withName(tenant + "-etcd")
                .delete();
    }

    private static boolean isWhole(String tenant) {
        KubernetesClient client = plain.client();
        return client.policy()
                                .v1()
                                .podDisruptionBudget()
                                .inNamespace(NAMESPACE)
                                .withName(tenant)
                                .get()
                        != null
                && client.services()
                                .inNamespace(NAMESPACE)
                                .withName(tenant + "-etcd")
                                .get()
                        != null;
    }

    /** Waits until all tenants are ready and a client without faults plans no steps. Returns the time that took. */
    private static Duration awaitWell() {
        Instant ended = Instant.now();
        try (HostedControlPlanes hcp = MaintainingProcess.library(under.client(), under.client(), NAMESPACE)) {
            awaitAll(() -> TENANTS.stream()
                    .allMatch(tenant -> plain.isReady(tenant)
                            && isWhole(tenant)
                            && hcp.plan(tenant).isEmpty()));
        }
        return Duration.between(ended, Instant.now());
    }

    /** Returns the remaining objects of the tenants, including their claims and Leases. */
    private static List<String> left() {
        KubernetesClient client = plain.client();
        return Stream.of(
                        plain.objects(),
                        client.persistentVolumeClaims()
                                .inNamespace(NAMESPACE)
                                .list()
                                .getItems(),
                        client.leases()
                                .inNamespace(NAMESPACE)
                                .withLabel("hcp.io/tenant")
                                .list()
                                .getItems())
                .flatMap(List::stream)
                .map(object -> object.getKind() + " " + object.getMetadata().getName())
                .toList();
    }

    private static Run judged(List<Asked> asked, Duration troubled, Duration late, List<String> objects) {
        List<String> work = asked.stream()
                .map(Asked::what)
                .filter(what -> !what.matches(BESIDE))
                .toList();
        List<String> watches =
                work.stream().filter(what -> what.startsWith("WATCH ")).toList();
        return new Run(
                work.size() - watches.size(),
                watches.size(),
                watches.stream().distinct().count(),
                asked.stream().filter(one -> one.met() != Trouble.NONE).count(),
                troubled,
                late,
                objects);
    }
}
