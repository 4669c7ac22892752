package io.hcp.core.internal.maintain;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KeyAlgorithm;
import io.hcp.core.internal.gateway.Preemption;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.InventoryEntry;
import io.hcp.pki.LeafDefinition;
import io.hcp.pki.RenewalPolicy;
import io.hcp.pki.TenantPki;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MaintainerTest {
    private static final MaintenancePace PACE =
            new MaintenancePace(2, 10, Duration.ofHours(8), Duration.ofMinutes(1), Duration.ofMillis(500));

    private final Place place = new Place();
    private final Queue<Runnable> polls = new ArrayDeque<>();
    private final List<String> looked = new ArrayList<>();
    private final List<String> cancelled = new ArrayList<>();
    private final Set<String> failing = new HashSet<>();
    private Runnable during = () -> {};
    private final List<String> deleted = new ArrayList<>();
    private final Maintainer maintainer = new Maintainer(place, new Reconciler(), PACE, polls::add);

    private final class Reconciler implements TenantReconciler {
        @Override
        public Operation reconcile(String tenant) {
            return begin(tenant);
        }

        @Override
        public void cancelForDeletion(String tenant) {
            deleted.add(tenant);
        }
    }

    /** A fake backend with a manual clock. Its timers fire slightly early, like timers with millisecond resolution. */
    private static final class Place implements MaintainedBackend, Time, MaintainedBackend.Membership {
        private record Timer(long due, Runnable work) {}

        private final List<Timer> timers = new ArrayList<>();
        private final Set<String> elsewhere = new HashSet<>();
        private final Set<String> outdated = new HashSet<>();
        private final Set<String> waiting = new HashSet<>();
        private Optional<Duration> renewal = Optional.empty();
        private final Map<String, Instant> renewals = new HashMap<>();
        private final Set<String> silent = new HashSet<>();
        private final List<String> visited = new ArrayList<>();
        private Optional<TenantListener> follower = Optional.empty();
        private boolean settled;
        private long now;

        @Override
        public RequestSubscription answer(RequestHandler requestHandler, Executor workers) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Time time() {
            return this;
        }

        @Override
        public RandomGenerator random() {
            return new Random(7);
        }

        @Override
        public void later(Duration delay, Runnable work) {
            timers.add(new Timer(now + delay.toMillis() * 1_000_000, work));
        }

        @Override
        public Membership join(TenantListener listener) {
            follower = Optional.of(listener);
            return this;
        }

        TenantListener follower() {
            return follower.orElseThrow();
        }

        @Override
        public boolean isMine(String tenant) {
            return !elsewhere.contains(tenant);
        }

        @Override
        public boolean isSettled(String tenant) {
            return settled;
        }

        @Override
        public boolean isOutdated(String tenant) {
            return outdated.contains(tenant);
        }

        /** Returns the tenant's entry in {@code renewals}, or else the current time plus {@code renewal}. */
        @Override
        public Optional<Instant> due(String tenant) {
            return Optional.ofNullable(renewals.get(tenant))
                    .or(() -> renewal.map(after -> instant().plus(after)));
        }

        @Override
        public boolean isHeldUp(String tenant) {
            return waiting.contains(tenant);
        }

        @Override
        public boolean isWaiting(String tenant) {
            return waiting.contains(tenant);
        }

        @Override
        public boolean probe(String tenant) {
            visited.add(tenant);
            return !silent.contains(tenant);
        }

        @Override
        public Optional<Instant> pausedUntil(String tenant) {
            return Optional.empty();
        }

        @Override
        public void close() {
            follower = Optional.empty();
        }

        @Override
        public long nanoTime() {
            return now;
        }

        @Override
        public Instant instant() {
            return Instant.EPOCH.plusNanos(now);
        }

        @Override
        public void pause(Duration duration) {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeEach
    void start() {
        maintainer.start();
    }

    private Operation begin(String tenant) {
        looked.add(tenant);
        return (Operation) Proxy.newProxyInstance(
                Operation.class.getClassLoader(), new Class<?>[] {Operation.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("cancel")) {
                        cancelled.add(tenant);
                    } else if (method.getName().equals("await")) {
                        during.run();
                        if (failing.contains(tenant)) {
                            throw new HcpException(ErrorKind.IO, "no", "try again");
                        }
                        return proxy;
                    }
                    return null;
                });
    }

    private void look() {
        for (Runnable onPoll = polls.poll(); onPoll != null; onPoll = polls.poll()) {
            onPoll.run();
        }
    }

    private void pass(Duration duration) {
        long end = place.now + duration.toNanos();
        while (true) {
            look();
            Optional<Place.Timer> next = place.timers.stream()
                    .filter(timer -> timer.due() <= end)
                    .min(java.util.Comparator.comparingLong(Place.Timer::due));
            if (next.isEmpty()) {
                place.now = end;
                return;
            }
            place.timers.remove(next.get());
            place.now = Math.max(place.now, next.get().due());
            place.now += 1_000; // every timer takes some time
            next.get().work().run();
        }
    }

    @Test
    void seen_notUrgent_isReconciledWithinAMinuteThoughTimersAreEarly() {
        for (int i = 0; i < 20; i++) {
            place.follower().seen("t" + i, false);
        }
        pass(Duration.ofSeconds(61));
        assertThat(looked).hasSize(20).doesNotHaveDuplicates();
    }

    @Test
    void changed_isReconciledSoonEachTime() {
        place.follower().seen("acme", true);
        pass(Duration.ofSeconds(1));
        for (int i = 2; i < 50; i++) {
            place.follower().changed("acme");
            pass(Duration.ofSeconds(2));
            assertThat(looked).hasSize(i);
        }
    }

    @Test
    void changed_settled_isNotReconciled() {
        place.follower().seen("acme", true);
        pass(Duration.ofSeconds(1));
        place.settled = true;
        place.follower().changed("acme");
        pass(Duration.ofHours(7));
        assertThat(looked).hasSize(1);
        pass(Duration.ofHours(6));
        assertThat(looked).hasSize(2);
    }

    @Test
    void due_beforeThePass_isReconciledThen() {
        place.settled = true;
        place.renewal = Optional.of(Duration.ofMinutes(40));
        place.follower().seen("acme", true);
        pass(Duration.ofMinutes(39));
        assertThat(looked).hasSize(1);
        pass(Duration.ofMinutes(2));
        assertThat(looked).hasSize(2);
    }

    /** Overdue work that a reconcile does not complete must not cause a reconcile loop. */
    @Test
    void due_inThePast_isReconciledOnceAMinute() {
        place.settled = true;
        place.renewal = Optional.of(Duration.ofMinutes(-5));
        place.follower().seen("acme", true);
        pass(Duration.ofMinutes(10));
        assertThat(looked).hasSizeBetween(9, 11);
    }

    /** Certificates with a lifetime of one day leave the least time for renewal. */
    @Test
    void due_fiveHundredTenantsMadeAtOnce_areRenewedOverATwentiethOfTheLifeAndInTime() {
        LeafDefinition leaf = new LeafDefinition(
                "scheduler",
                Authority.CLUSTER,
                CertificateTemplate.client("system:kube-scheduler", Duration.ofDays(1)),
                KeyAlgorithm.ECDSA_P256);
        InventoryEntry issued = TenantPki.create(List.of(leaf), Clock.fixed(place.instant(), ZoneOffset.UTC))
                .inventory()
                .get(Authority.values().length);
        for (int i = 0; i < 500; i++) {
            place.renewals.put("t" + i, RenewalPolicy.DEFAULT.renewAt("id-" + i, issued));
            place.follower().seen("t" + i, false);
        }
        List<Instant> renewed = new ArrayList<>();
        during = () -> {
            String tenant = looked.getLast();
            if (!place.instant().isBefore(place.renewals.get(tenant))) {
                place.renewals.put(tenant, Instant.MAX);
                renewed.add(place.instant());
            }
        };
        pass(Duration.ofDays(1));
        Duration life = Duration.between(issued.notBefore(), issued.notAfter());
        Instant latest = issued.notBefore().plus(life.multipliedBy(2).dividedBy(3));
        assertThat(renewed)
                .hasSize(500)
                .allSatisfy(moment -> assertThat(moment)
                        .isBetween(latest.minus(life.dividedBy(20)), latest.plus(Duration.ofMinutes(1))));
        Map<Instant, Long> minutes = renewed.stream()
                .collect(
                        Collectors.groupingBy(moment -> moment.truncatedTo(ChronoUnit.MINUTES), Collectors.counting()));
        assertThat(minutes.values()).allSatisfy(count -> assertThat(count).isLessThanOrEqualTo(25));
    }

    /** Few timers are pending, however often the next due time changes. */
    @Test
    void changed_often_leavesFewTimers() {
        place.follower().seen("acme", true);
        for (int i = 0; i < 1_000; i++) {
            place.follower().changed("acme");
            pass(Duration.ofSeconds(1));
        }
        assertThat(place.timers).hasSizeLessThan(100);
    }

    @Test
    void elsewhereForAMoment_isNotForgotten() {
        place.elsewhere.add("acme");
        place.follower().seen("acme", true);
        pass(Duration.ofSeconds(10));
        assertThat(looked).isEmpty();
        place.elsewhere.clear();
        pass(Duration.ofSeconds(31));
        assertThat(looked).containsExactly("acme");
    }

    @Test
    void failing_isTriedAgainAfterLongerPausesAndAtOnceIfUrgent() {
        failing.add("acme");
        place.follower().seen("acme", true);
        pass(Duration.ofMinutes(10));
        assertThat(looked).hasSizeBetween(9, 13);
        int before = looked.size();
        place.follower().changed("acme");
        pass(Duration.ofSeconds(1));
        assertThat(looked).hasSize(before);
        failing.clear();
        place.follower().seen("acme", true);
        pass(Duration.ofSeconds(1));
        assertThat(looked).hasSize(before + 1);
    }

    /** A failed reconcile is still retried after the tenant briefly belonged to another instance. */
    @Test
    void failing_elsewhereForAMoment_isTriedAgain() {
        place.follower().seen("acme", true);
        pass(Duration.ofSeconds(1));
        failing.add("acme");
        place.follower().changed("acme");
        pass(Duration.ofSeconds(1));
        assertThat(looked).hasSize(2);
        place.settled = true;
        place.elsewhere.add("acme");
        pass(Duration.ofMinutes(1));
        place.elsewhere.clear();
        failing.clear();
        pass(Duration.ofSeconds(31));
        assertThat(looked).hasSize(3);
    }

    @Test
    void gone_isNotReconciledAgain() {
        failing.add("acme");
        place.follower().seen("acme", true);
        during = () -> place.follower().gone("acme");
        pass(Duration.ofHours(20));
        assertThat(looked).hasSize(1);
    }

    @Test
    void many_areBegunTenASecond() {
        for (int i = 0; i < 100; i++) {
            place.follower().seen("t" + i, true);
        }
        assertThat(polls).hasSize(1);
        pass(Duration.ofSeconds(5));
        assertThat(looked).hasSizeBetween(45, 52);
        pass(Duration.ofSeconds(6));
        assertThat(looked).hasSize(100);
    }

    /** With two workers, the third tenant is reconciled while the other two wait for their pods. */
    @Test
    void waiting_makesRoomForOthers() {
        List<String> order = new ArrayList<>();
        place.waiting.addAll(Set.of("a", "b"));
        during = () -> {
            String own = looked.getLast();
            if (place.waiting.contains(own)) {
                pass(Duration.ofMinutes(10)); // the reconcile waits this long
            }
            order.add(own);
        };
        List.of("a", "b", "c").forEach(tenant -> place.follower().seen(tenant, true));
        pass(Duration.ofSeconds(1));
        assertThat(order.get(0)).isEqualTo("c");
        assertThat(order).contains("a", "b");
    }

    /** An active reconcile occupies its worker however long it takes: both workers are busy for ten minutes. */
    @Test
    void working_makesNoRoom() {
        List<String> begunByThen = new ArrayList<>();
        during = () -> {
            if (looked.size() < PACE.workers()) {
                pass(Duration.ofSeconds(1));
            } else if (begunByThen.isEmpty()) {
                pass(Duration.ofMinutes(10));
                begunByThen.addAll(looked);
            }
        };
        List.of("a", "b", "c").forEach(tenant -> place.follower().seen(tenant, true));
        pass(Duration.ofSeconds(1));
        assertThat(begunByThen).containsExactlyInAnyOrder("a", "b");
        assertThat(looked).contains("c");
    }

    /** More unresponsive tenants are due for a probe each minute than can be probed. */
    @Test
    void probes_manyTenantsUnresponsive_reachTheOthers() {
        place.settled = true;
        for (int i = 0; i < 600; i++) {
            place.silent.add("silent-" + i);
            place.follower().seen("silent-" + i, false);
            place.follower().seen("well-" + i % 50, false);
        }
        pass(Duration.ofMinutes(20));
        place.visited.clear();
        pass(Duration.ofMinutes(20));
        assertThat(place.visited)
                .contains(IntStream.range(0, 50).mapToObj(i -> "well-" + i).toArray(String[]::new));
    }

    @Test
    void outdatedWhileUnderWay_isCancelled() {
        place.outdated.add("acme");
        during = () -> List.copyOf(place.timers).forEach(timer -> timer.work().run());
        place.follower().seen("acme", true);
        pass(Duration.ofSeconds(1));
        assertThat(cancelled).isNotEmpty().containsOnly("acme");
    }

    @Test
    void preempted_requestedOperation_isCancelledOnlyForADeletion() {
        place.follower().preempted(new Preemption("acme", false));
        assertThat(deleted).isEmpty();
        place.follower().preempted(new Preemption("acme", true));
        place.follower().deleting("globex");
        assertThat(deleted).containsExactly("acme", "globex");
    }

    /** A deleted resource is recreated promptly, without waiting for pods or for the backoff after a failure. */
    @Test
    void dependentDeletedWhileWaiting_isCancelledAndReconciledSoon() {
        failing.add("acme");
        place.follower().seen("acme", true);
        pass(Duration.ofMinutes(20));
        during = () -> place.follower().onDependentDeleted("acme");
        place.follower().seen("acme", true);
        pass(Duration.ofMillis(100));
        assertThat(cancelled).isEmpty(); // the reconcile is active, not waiting
        place.waiting.add("acme");
        pass(Duration.ofSeconds(12));
        assertThat(cancelled).isNotEmpty().containsOnly("acme");
        cancelled.clear();
        place.waiting.clear();
        during = () -> { // the resource is deleted before the reconcile is known to be waiting
            place.follower().onDependentDeleted("acme");
            place.waiting.add("acme");
            List.copyOf(place.timers).forEach(timer -> timer.work().run());
        };
        pass(Duration.ofSeconds(12));
        assertThat(cancelled).isNotEmpty().containsOnly("acme");
        during = () -> {};
        int before = looked.size();
        pass(Duration.ofSeconds(12));
        assertThat(looked).hasSizeGreaterThan(before);
    }

    @Test
    void close_beginsNoMore() {
        place.follower().seen("acme", true);
        pass(Duration.ofSeconds(1));
        TenantListener listener = place.follower();
        maintainer.close();
        listener.changed("acme");
        pass(Duration.ofHours(20));
        assertThat(looked).hasSize(1);
    }
}
