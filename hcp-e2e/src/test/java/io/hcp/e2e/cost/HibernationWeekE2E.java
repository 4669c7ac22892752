package io.hcp.e2e.cost;

import static java.time.DayOfWeek.FRIDAY;
import static java.time.DayOfWeek.MONDAY;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.TenantSummary;
import io.hcp.api.TenantSummary.Phase;
import io.hcp.api.TenantWatch;
import io.hcp.api.model.AwakeHours;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.OperatorClient;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.Screen;
import io.hcp.testbed.Programs;
import io.hcp.testbed.fake.FakeCluster;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** The week runs from Wednesday to Wednesday. On its Sunday at 01:00 UTC, Europe changes to daylight saving time. */
@EndToEnd(
        name = "hibernation-week",
        method =
                "On the in-memory cluster, one operator lets 500 tenants in 50 namespaces follow four schedules for a week in which Europe changes to daylight saving time. Times are simulated")
class HibernationWeekE2E {
    private static final int TENANTS = Integer.getInteger("hcp.tenants", 500);
    private static final int PER_NAMESPACE = 10;
    private static final Instant START = utc("03-25T02:00");
    private static final Instant END = START.plus(Duration.ofDays(7));

    /** All tenants hibernate for twelve hours from this moment on Saturday. */
    private static final Instant ALL_ASLEEP = utc("03-28T08:00");

    private static final Duration QUIET = Duration.ofHours(12);
    private static final Set<DayOfWeek> WEEKDAYS = EnumSet.range(MONDAY, FRIDAY);

    /** Awake hours, and the moments at which a tenant has to change its state. */
    private record Schedule(AwakeHours hours, Phase first, List<Instant> changes) {
        static Schedule of(String zone, Set<DayOfWeek> days, String start, String end, Phase first, String changes) {
            return new Schedule(
                    AwakeHours.builder()
                            .timeZone(zone)
                            .days(days)
                            .start(start)
                            .end(end)
                            .build(),
                    first,
                    changes.lines()
                            .flatMap(line -> List.of(line.split(" ", -1)).stream())
                            .map(HibernationWeekE2E::utc)
                            .toList());
        }
    }

    private static final List<Schedule> SCHEDULES = List.of(
            Schedule.of("Europe/Berlin", WEEKDAYS, "08:00", "18:00", Phase.HIBERNATED, """
                    03-25T07:00 03-25T17:00 03-26T07:00 03-26T17:00 03-27T07:00 03-27T17:00
                    03-30T06:00 03-30T16:00 03-31T06:00 03-31T16:00"""),
            // New York has changed three weeks earlier.
            Schedule.of("America/New_York", WEEKDAYS, "09:00", "17:00", Phase.HIBERNATED, """
                    03-25T13:00 03-25T21:00 03-26T13:00 03-26T21:00 03-27T13:00 03-27T21:00
                    03-30T13:00 03-30T21:00 03-31T13:00 03-31T21:00"""),
            // The night with the change is an hour shorter.
            Schedule.of("Europe/London", Set.of(), "22:00", "06:00", Phase.READY, """
                    03-25T06:00 03-25T22:00 03-26T06:00 03-26T22:00 03-27T06:00 03-27T22:00 03-28T06:00 03-28T22:00
                    03-29T05:00 03-29T21:00 03-30T05:00 03-30T21:00 03-31T05:00 03-31T21:00"""),
            // On Sunday, 02:30 does not exist, and counts as 03:30.
            Schedule.of("Europe/Berlin", Set.of(), "02:30", "07:00", Phase.READY, """
                    03-25T06:00 03-26T01:30 03-26T06:00 03-27T01:30 03-27T06:00 03-28T01:30 03-28T06:00 03-29T01:30
                    03-29T05:00 03-30T00:30 03-30T05:00 03-31T00:30 03-31T05:00 04-01T00:30"""));

    /** A tenant has reached phase {@code Ready} or {@code Hibernated}. */
    private record Change(Phase phase, Instant at) {}

    private final Map<String, List<Change>> changes = new ConcurrentHashMap<>();

    private static Instant utc(String dayAndTime) {
        return Instant.parse("2026-" + dayAndTime + ":00Z");
    }

    @Test
    @SuppressWarnings("try")
    void tenants_throughAWeek_followTheirSchedules(TestReporter reporter) {
        String[] namespaces = IntStream.range(0, TENANTS / PER_NAMESPACE)
                .mapToObj(number -> "team-" + number)
                .toArray(String[]::new);
        try (FakeCluster cluster = FakeCluster.start(namespaces);
                OperatorClient client = OperatorClient.on(cluster.backends())) {
            cluster.advance(Duration.between(cluster.now(), START.minus(Duration.ofMinutes(25))));
            for (int i = 0; i < TENANTS; i++) {
                var _ = client.create(tenant(i, namespaces[i / PER_NAMESPACE]));
            }
            passUntil(cluster, START);

            try (TenantWatch _ = client.watch("", event -> record(event.tenant(), cluster.now()))) {
                passUntil(cluster, ALL_ASLEEP);
                countRequestsDuringTheSleep(cluster, client, reporter);
                passUntil(cluster, END);
            }
        }
        judgeChanges(reporter);
    }

    private static TenantControlPlane tenant(int number, String namespace) {
        return TenantControlPlane.builder()
                .name("t" + number)
                .namespace(namespace)
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .lifecycle(lifecycle -> lifecycle.awakeHours(schedule(number).hours()))
                .build();
    }

    private static Schedule schedule(int tenant) {
        return SCHEDULES.get(tenant % SCHEDULES.size());
    }

    /** The clock takes larger steps in a long pause, which would delay the operator's timers. */
    private static void passUntil(FakeCluster cluster, Instant end) {
        while (cluster.now().isBefore(end)) {
            Instant day = cluster.now().truncatedTo(ChronoUnit.DAYS);
            cluster.advance(Collections.min(List.of(Duration.ofMinutes(10), Duration.between(cluster.now(), end))));
            if (Duration.between(day, cluster.now()).toDays() > 0) {
                Screen.tell("simulated until " + cluster.now());
            }
        }
    }

    private void record(TenantSummary tenant, Instant now) {
        List<Change> known = changes.computeIfAbsent(tenant.name(), any -> new CopyOnWriteArrayList<>());
        Phase phase = tenant.phase();
        if (phase != Phase.PROGRESSING && (known.isEmpty() || known.getLast().phase() != phase)) {
            known.add(new Change(phase, now));
        }
    }

    private static void countRequestsDuringTheSleep(FakeCluster cluster, OperatorClient client, TestReporter reporter) {
        assertThat(client.summaries("")).hasSize(TENANTS).allMatch(TenantSummary::hibernated);
        Map<String, Long> before = cluster.operatorRequests();
        passUntil(cluster, ALL_ASLEEP.plus(QUIET));
        Map<String, Long> requests = new TreeMap<>(cluster.operatorRequests());
        requests.replaceAll((request, count) -> count - before.getOrDefault(request, 0L));
        requests.values().removeIf(count -> count == 0);
        System.out.println(requests);

        long all = requests.values().stream().mapToLong(Long::longValue).sum();
        long ofNamespaces = requests.getOrDefault("get Namespace", 0L);
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "in 12 hours in which all tenants hibernated, the operator sent %.2f requests a second, not counting watches and Leases: %d to read the pause annotation of the namespaces, and %.1f for each tenant",
                        (double) all / QUIET.toSeconds(),
                        ofNamespaces,
                        (double) (all - ofNamespaces) / TENANTS));
        assertThat(requests.keySet()).allMatch(request -> request.startsWith("get ") || request.startsWith("list "));
        assertThat((double) (all - ofNamespaces) / TENANTS)
                .isLessThanOrEqualTo(Bounds.of("hibernation-week.max-requests-per-tenant"));
    }

    private void judgeChanges(TestReporter reporter) {
        List<Long> delays = new ArrayList<>();
        for (int i = 0; i < TENANTS; i++) {
            Schedule schedule = schedule(i);
            List<Change> seen = Objects.requireNonNull(changes.get("t" + i));
            assertThat(seen).as("t" + i).hasSize(schedule.changes().size() + 1);
            assertThat(seen.get(0).phase()).as("t" + i).isEqualTo(schedule.first());
            assertThat(seen).extracting(Change::phase).containsOnly(Phase.READY, Phase.HIBERNATED);
            for (int k = 1; k < seen.size(); k++) {
                delays.add(Duration.between(
                                schedule.changes().get(k - 1), seen.get(k).at())
                        .toSeconds());
            }
        }
        Collections.sort(delays);
        long longest = delays.getLast();
        Figure.publish(
                reporter,
                "%d tenants woke or hibernated %d times, as scheduled; a change was complete after %d s (median), and at most after %d s"
                        .formatted(TENANTS, delays.size(), delays.get(delays.size() / 2), longest));
        assertThat(delays.get(0)).isNotNegative();
        assertThat((double) longest).isLessThanOrEqualTo(Bounds.of("hibernation-week.max-delay-seconds"));
    }
}
