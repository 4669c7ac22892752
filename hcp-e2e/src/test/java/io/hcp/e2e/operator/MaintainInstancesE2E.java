package io.hcp.e2e.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.plan.Plan;
import io.hcp.core.HostedControlPlanes;
import io.hcp.e2e.operator.Mischief.Drift;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.operator.Instance;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.cluster.UnderApi;
import io.hcp.testbed.engine.Seeds;
import io.hcp.testbed.local.RealStore;
import io.hcp.testbed.maintain.EarlierLibrary;
import io.hcp.testbed.maintain.MaintainingProcess;
import io.hcp.testbed.maintain.Plain;
import io.hcp.testbed.maintain.StandInNode;
import io.hcp.testbed.postgresql.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs several JVMs that reconcile the same tenants, on a real API server with real controllers and a real scheduler.
 * The nodes and the tenants' API servers are fakes.
 */
@EndToEnd(
        name = "maintain-instances",
        method =
                "Stops and kills instances that share tenants, one of them an earlier version, on a real API server without kubelets")
@TestMethodOrder(MethodOrderer.MethodName.class)
class MaintainInstancesE2E {
    private static final String NAMESPACE = "maintained";
    private static final int TENANTS = 12;
    private static final int OLD_TENANTS = 4;
    private static final Duration READY = Duration.ofMinutes(5);
    private static final Duration STOPPED = Duration.ofSeconds(60);
    private static final Duration TAKEOVER = Bounds.seconds("maintain-instances.max-takeover-seconds");
    private static final Duration REST = Duration.ofSeconds(60);

    /** Long enough for a pending status update, which is written at most 5 s after a change. */
    private static final Duration NOTED = Duration.ofSeconds(10);

    private static final Duration CALM = Duration.ofMinutes(2);
    private static final Duration DISTURBED = Duration.ofMinutes(3);
    private static final List<String> AGENTS = List.of("one", "other", "earlier", "later");

    private static UnderApi under;
    private static StandInNode node;
    private static Plain plain;
    private static Path kubeconfig;
    private static KubernetesClient library;

    private final List<String> figures = new ArrayList<>();

    /** An unexpected write fails its test only at the end, so that the test still checks the repairs and the pods. */
    private final SoftAssertions softly = new SoftAssertions();

    @BeforeAll
    static void start() throws IOException {
        under = new UnderApi(AuditedWrite.policy(NAMESPACE));
        plain = new Plain(under.client(), NAMESPACE);
        plain.createNamespace();
        library = under.client("library");
        try (HostedControlPlanes hcp = HostedControlPlanes.on(
                io.hcp.core.KubernetesBackend.using(library).inNamespace(NAMESPACE))) {
            hcp.install();
        }
        node = new StandInNode(under.client("stand-in"), NAMESPACE);
        kubeconfig = Files.writeString(Files.createTempFile("hcp-", ".kubeconfig"), under.kubeconfig());
    }

    @AfterEach
    void assertNoUnexpectedWrites() {
        softly.assertAll();
    }

    @AfterAll
    static void stop() throws IOException {
        node.close();
        library.close();
        under.close();
        Files.delete(kubeconfig);
    }

    private static void tell(String what) {
        System.out.println("  " + what);
    }

    private static Instance instance(String name, String classPath) {
        return Instance.start(classPath, kubeconfig, NAMESPACE, name);
    }

    private static Repairs repairs() {
        return new Repairs(AuditedWrite.all(under.auditLog()), AGENTS);
    }

    /** Returns the tenants that the first test leaves in the namespace. */
    private static RejectedTenants rejected() {
        return new RejectedTenants(plain, names("t", TENANTS), "earlier");
    }

    private static List<String> names(String start, int count) {
        return IntStream.range(0, count).mapToObj(i -> start + i).toList();
    }

    private static void awaitAll(Duration limit, BooleanSupplier condition) {
        await().pollInterval(Duration.ofMillis(500)).atMost(limit).until(condition::getAsBoolean);
    }

    private static void create(List<String> tenants) {
        long begun = System.nanoTime();
        tenants.forEach(tenant -> plain.write(tenant, 1));
        awaitAll(READY, () -> tenants.stream().allMatch(plain::isReady));
        tell("%d tenants are ready after %.0f s".formatted(tenants.size(), (System.nanoTime() - begun) / 1e9));
    }

    private static void pass(Duration duration) {
        Instant end = Instant.now().plus(duration);
        await().pollInterval(Duration.ofSeconds(1))
                .atMost(duration.plusMinutes(1))
                .until(() -> Instant.now().isAfter(end));
    }

    @Test
    void maintain_oneStoppedAndOneKilled_everyTenantIsRepairedOnceByOneInstance(TestReporter reporter) {
        long seed = Seeds.print(MaintainInstancesE2E.class);
        List<String> tenants = names("t", TENANTS);
        try (Instance one = instance("one", Jvm.classPath());
                Instance other = instance("other", Jvm.classPath())) {
            create(tenants);
            try (Mischief mischief = new Mischief(plain, tenants, new Random(seed))) {
                story(tenants, mischief, one, other);
            }
        }
        Figure.publish(reporter, String.join("; ", figures));
    }

    /** Waits until each tenant has had two drifts repaired since the given time. */
    private static void awaitRepairs(List<String> tenants, Mischief mischief, Instant since) {
        awaitAll(
                READY,
                () -> tenants.stream()
                        .allMatch(tenant -> mischief.drifts().stream()
                                        .filter(drift -> drift.tenant().equals(tenant)
                                                && drift.at().isAfter(since))
                                        .count()
                                >= 2));
    }

    private void story(List<String> tenants, Mischief mischief, Instance one, Instance other) {
        Instant begun = Instant.now();
        awaitRepairs(tenants, mischief, begun);
        Map<String, Set<String>> shares = phase("both run", mischief, begun);
        assertThat(shares.values()).contains(Set.of("one"), Set.of("other"));

        Instant stopped = Instant.now();
        one.signal("STOP");
        takeOver("the stopped instance", mischief, stopped, Repairs.owned(shares, "one"));
        pass(Duration.between(Instant.now(), stopped.plus(STOPPED)));
        assertThat(phase("one is stopped", mischief, stopped.plus(TAKEOVER)).values())
                .containsOnly(Set.of("other"));
        one.signal("CONT");
        pass(TAKEOVER);
        Instant back = Instant.now();
        awaitRepairs(tenants, mischief, back);
        assertThat(phase("it goes on", mischief, back)).isEqualTo(shares);

        Instant killed = Instant.now();
        other.signal("KILL");
        takeOver("the killed instance", mischief, killed, Repairs.owned(shares, "other"));
        awaitRepairs(tenants, mischief, killed.plus(TAKEOVER));
        assertThat(phase("the other is killed", mischief, killed.plus(TAKEOVER)).values())
                .containsOnly(Set.of("one"));
        mischief.end();
        awaitAll(READY, () -> mischief.damaged().isEmpty());
        judge(tenants, mischief.drifts(), begun);
        rest();
    }

    /**
     * Returns the instances that repaired each tenant since the given time, and asserts that each tenant had only one.
     */
    private static Map<String, Set<String>> phase(String what, Mischief mischief, Instant since) {
        List<Drift> all = mischief.drifts();
        List<Drift> some =
                all.stream().filter(drift -> drift.at().isAfter(since)).toList();
        Map<String, Set<String>> owners = repairs().owners(some, all);
        tell("%s: %d drifts, mended by %s"
                .formatted(
                        what, some.size(), owners.values().stream().distinct().toList()));
        assertThat(owners.values()).as(owners.toString()).allMatch(instances -> instances.size() == 1);
        return owners;
    }

    /** Damages the tenants of the stopped or killed instance, and measures the time from the signal to their repair. */
    private void takeOver(String what, Mischief mischief, Instant signal, List<String> share) {
        List<String> damaged = mischief.now(share);
        Instant begun = Instant.now();
        awaitAll(READY, () -> mischief.damaged().stream().noneMatch(share::contains));
        List<Drift> first = mischief.drifts().stream()
                .filter(drift -> share.contains(drift.tenant())
                        && drift.mended().isAfter(signal)
                        && !drift.at().isAfter(begun)) // excludes drifts that began after these repairs
                .toList();
        double rest = Repairs.longest(first, signal, drift -> damaged.contains(drift.tenant()));
        double work = Repairs.longest(first, signal, drift -> !damaged.contains(drift.tenant()));
        tell(String.format(
                Locale.ROOT,
                "%s had %d tenants; the other has mended after %.1f s those at rest, after %.1f s the %d it was at"
                        + " work with",
                what,
                share.size(),
                rest,
                work,
                share.size() - damaged.size()));
        figures.add(String.format(
                Locale.ROOT, "the tenants of %s were taken over within %.1f s", what, Math.max(rest, work)));
        assertThat(rest).isLessThanOrEqualTo((double) TAKEOVER.toSeconds());
        assertThat(work).isLessThanOrEqualTo((double) TAKEOVER.toSeconds());
    }

    private void judge(List<String> tenants, List<Drift> drifts, Instant begun) {
        Repairs repairs = repairs();
        List<String> notOnce = repairs.notOnce(drifts);
        notOnce.forEach(MaintainInstancesE2E::tell);
        List<AuditedWrite> besides = repairs.besides(drifts, begun, Instant.now());
        besides.forEach(write -> tell(write.toString()));
        tell("%d drifts were mended, %d of them not by exactly one write; %d other writes"
                .formatted(drifts.size(), notOnce.size(), besides.size()));
        figures.add(drifts.size() + " deleted or edited objects were each repaired with exactly one write");
        assertThat(notOnce).isEmpty();
        assertThat(besides).isEmpty();
        tenants.forEach(tenant -> assertThat(repairs.creations("secrets/" + tenant + "-ca"))
                .as(tenant)
                .isEqualTo(1));
    }

    private static void rest() {
        pass(TAKEOVER);
        SortedMap<String, String> before = plain.versions();
        Instant begun = Instant.now();
        pass(REST);
        assertThat(plain.versions()).isEqualTo(before);
        assertThat(repairs().between(begun, Instant.now())).isEmpty();
        tell("at rest for %d s: the versions of %d objects did not move".formatted(REST.toSeconds(), before.size()));
    }

    @Test
    void maintain_twoVersions_doNotRevertEachOther(TestReporter reporter, @TempDir Path directory) {
        String commit = EarlierLibrary.commit();
        tell("the earlier library is " + EarlierLibrary.subject(commit));
        List<String> own = names("old", OLD_TENANTS);
        List<String> tenants = Stream.concat(own.stream(), Stream.of("old-shared", "old-postgresql"))
                .toList();
        String classPath = EarlierLibrary.with(MaintainingProcess.class, EarlierLibrary.classPath(commit), directory);
        NamespaceSecrets secrets = new NamespaceSecrets(plain.client(), NAMESPACE);
        try (RealStore etcd = new RealStore(secrets);
                PostgresServer postgresql = new PostgresServer();
                Instance earlier = instance("earlier", classPath)) {
            plain.write(etcd.describe());
            plain.write(postgresql.describe(secrets));
            plain.writeSharing("old-shared", RealStore.NAME);
            plain.writeSharing("old-postgresql", PostgresServer.NAME);
            plain.write(tenants.get(0), 1, 3);
            create(own.subList(1, OLD_TENANTS));
            awaitAll(READY, () -> tenants.stream().allMatch(plain::isReady));
            etcd.store(plain.tenantId("old-shared"));
            postgresql.store(plain.tenantId("old-postgresql"));
            tenants.forEach(tenant -> assertThat(repairs().writes().stream()
                            .filter(write -> write.object().equals("secrets/" + tenant + "-ca"))
                            .map(AuditedWrite::agent))
                    .containsOnly("earlier"));
            // This version updates a PostgreSQL table that the first release has created.
            assertThat(plan("old-postgresql").touches()).isEmpty();
            assertNothingPlanned(tenants.stream()
                    .filter(tenant -> !tenant.equals("old-postgresql"))
                    .toList());
            SortedMap<String, String> pods = plain.pods();
            try (Instance later = instance("later", Jvm.classPath())) {
                List<Instance> both = List.of(earlier, later);
                both.forEach(
                        instance -> instance.reconcile(tenants)); // each version may add its own fields to the status
                pass(NOTED);
                Instant begun = Instant.now();
                calm(tenants, both);
                assertNothingPlanned(tenants);
                disturbed(tenants, both);
                checks(begun);
            }
            assertThat(plain.pods()).isEqualTo(pods);
            softly.assertThat(rejected().changes(repairs().writes())).isEmpty();
        }
        Figure.publish(reporter, String.join("; ", figures));
    }

    private static Plan plan(String tenant) {
        try (KubernetesClient beside = under.client("stand-in");
                HostedControlPlanes hcp = MaintainingProcess.library(library, beside, NAMESPACE)) {
            return hcp.plan(tenant);
        }
    }

    private static void assertNothingPlanned(List<String> tenants) {
        assertThat(tenants).map(MaintainInstancesE2E::plan).allMatch(Plan::isEmpty);
        tell("the plans of " + tenants.size() + " tenants that the earlier library made are empty");
    }

    /** Makes each instance reconcile all tenants repeatedly, and returns the number of reconciles. */
    private static int look(List<String> tenants, List<Instance> instances, Duration duration) {
        Instant end = Instant.now().plus(duration);
        int polls = 0;
        while (Instant.now().isBefore(end)) {
            instances.forEach(instance -> instance.reconcile(tenants));
            polls += instances.size() * tenants.size();
        }
        return polls;
    }

    private void calm(List<String> tenants, List<Instance> both) {
        SortedMap<String, String> before = plain.versions();
        Instant begun = Instant.now();
        int polls = look(tenants, both, CALM);
        List<AuditedWrite> writes = repairs().between(begun, Instant.now()).stream()
                .filter(write ->
                        !write.object().startsWith("datastores/")) // each check writes its time to the DataStore
                .toList();
        writes.forEach(write -> tell(write.toString()));
        tell("%d looks of both versions at %d tenants: %d writes".formatted(polls, tenants.size(), writes.size()));
        List<AuditedWrite> unexpected =
                writes.stream().filter(write -> !rejected().isRejection(write)).toList();
        figures.add(String.format(
                Locale.ROOT,
                "during %d reconciles of unchanged tenants, the earlier version repeated %d status updates for newer tenants that it rejects, and the two versions made %d other writes",
                polls,
                writes.size() - unexpected.size(),
                unexpected.size()));
        softly.assertThat(unexpected).isEmpty();
        softly.assertThat(plain.versions()).isEqualTo(before);
    }

    /**
     * One instance checks each DataStore every ten minutes. Asserts that the two do not overwrite each other's results.
     */
    private static void checks(Instant begun) {
        Map<String, Long> writes = repairs().between(begun, Instant.now()).stream()
                .filter(write -> write.object().startsWith("datastores/"))
                .collect(Collectors.groupingBy(AuditedWrite::object, Collectors.counting()));
        tell("writes to datastores: " + writes);
        assertThat(writes.values()).allMatch(count -> count <= 2);
    }

    /** Asserts that either version can repair a drift, and that the other version leaves the repair unchanged. */
    private void disturbed(List<String> tenants, List<Instance> both) {
        Instant begun = Instant.now();
        try (Mischief mischief = new Mischief(plain, tenants, new Random(Seeds.print(MaintainInstancesE2E.class)))) {
            int polls = look(tenants, both, DISTURBED);
            mischief.end();
            awaitAll(READY, () -> mischief.damaged().isEmpty());
            tell(polls + " looks of both versions while somebody damaged objects");
            judge(tenants, mischief.drifts(), begun);
        }
    }
}
