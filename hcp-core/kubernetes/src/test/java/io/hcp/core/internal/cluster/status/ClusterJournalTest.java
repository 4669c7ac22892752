package io.hcp.core.internal.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationState;
import io.hcp.api.progress.StepReport;
import io.hcp.api.progress.StepState;
import io.hcp.core.fixture.VirtualTime;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.Endpoints;
import io.hcp.core.internal.cluster.gateway.Nodes;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.Presence;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.gateway.UnderCluster.Following;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.gateway.JournalEntry;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.Preemption;
import io.hcp.core.internal.progress.StepActivity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterJournalTest {
    private static final Lease LEASE = new Lease() {
        @Override
        public String tenant() {
            return "acme";
        }

        @Override
        public boolean isHeld() {
            return true;
        }

        @Override
        public void close() {}
    };

    private final VirtualTime time = new VirtualTime();
    private final Place place = new Place();
    private final TenantResourceClient resource = new TenantResourceClient("acme", place, time);
    private final ClusterJournal journal = journalOf(resource);

    private ClusterJournal journalOf(TenantResourceClient tenant) {
        return new ClusterJournal(tenant, new StatusWriter(tenant, new Events(place.objects()), time), place, time);
    }

    @BeforeEach
    void read() {
        assertThat(resource.read()).isPresent();
    }

    @Test
    void note_ofWhatIsWaitedFor_isShownInTheStep() {
        Finding finding = new Finding("PodNotReady", "pod etcd-0 is not ready", "wait");
        try (StepActivity step = StepActivity.begin(() -> {})) {
            journal.note(facts -> facts.withWaiting(Optional.of(finding)));
            assertThat(step.detail()).isEqualTo("pod etcd-0 is not ready");

            journal.note(facts -> facts.withWaiting(Optional.empty()));
            assertThat(step.detail()).isEmpty();
        }
    }

    /** A fake under cluster with one object, a log of its status writes, and a queue of scheduled tasks. */
    private final class Place implements UnderCluster, ClusterObjects {
        private final List<String> stored = new ArrayList<>();
        private final TreeMap<Long, Runnable> later = new TreeMap<>();
        private ClusterObject object =
                ClusterObject.named(Kind.TENANT, "tenants", "acme").with("1", "metadata", "uid");
        private int failures;
        private boolean busy;
        private boolean missing;

        private void pass(Duration duration) {
            long end = time.nanoTime() + duration.toNanos();
            while (!later.isEmpty() && later.firstKey() <= end) {
                Map.Entry<Long, Runnable> next = later.pollFirstEntry();
                time.advance(Duration.ofNanos(Math.max(0, next.getKey() - time.nanoTime())));
                next.getValue().run();
            }
            time.advance(Duration.ofNanos(end - time.nanoTime()));
        }

        @Override
        public Object client() {
            return this;
        }

        @Override
        public ClusterObject createAsUser(ClusterObject object) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ClusterObject replaceAsUser(ClusterObject object) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void deleteAsUser(ClusterObject object) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ClusterObject replacePodStatus(ClusterObject pod) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<ClusterObject> events(Kind kind, String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Following follow(Watcher watcher) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Following follow(Set<Kind> kinds, Watcher watcher) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Presence announce(Runnable rearranged, Consumer<Preemption> preempted) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Runnable preempt(Preemption preemption) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Map<String, String> instances() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Duration clockAhead() {
            return Duration.ZERO;
        }

        @Override
        public boolean isBusy() {
            return busy;
        }

        @Override
        public void later(Duration delay, Runnable work) {
            long due = time.nanoTime() + delay.toNanos();
            while (later.containsKey(due)) {
                due++;
            }
            later.put(due, work);
        }

        @Override
        public ClusterObject replaceStatus(Lease lease, ClusterObject changed) {
            if (failures > 0) {
                failures--;
                throw new HcpException(ErrorKind.IO, "no connection", "try again");
            }
            object = changed;
            stored.add(Duration.ofNanos(time.nanoTime()).toMillis() + " "
                    + changed.text("status", "phase").orElse("") + " "
                    + changed.text("status", "step").orElse(""));
            return changed;
        }

        @Override
        public List<ClusterObject> listMetadata(Kind kind, Map<String, String> labels) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean awaitEnd(ClusterObject object, Duration limit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void deleteAll(Lease lease, Kind kind, Map<String, String> labels) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void deleteUnchanged(Lease lease, ClusterObject deleted) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Connectors connectors() {
            return Connectors.NONE;
        }

        @Override
        public void orphanAll(Lease lease, Kind kind, Map<String, String> labels) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void end(Lease lease, ClusterObject pod, Duration grace) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<String> evict(Lease lease, ClusterObject pod) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<ClusterObject> get(Kind kind, String name) {
            return Optional.of(object).filter(any -> !missing);
        }

        @Override
        public String name() {
            return "here";
        }

        @Override
        public String namespace() {
            return "tenants";
        }

        @Override
        public ClusterObjects objects() {
            return this;
        }

        @Override
        public Endpoints endpoints() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Nodes nodes() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Pods pods() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Lease acquire(String tenant) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<String> holder(String tenant) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<ClusterObject> list(Kind kind, Map<String, String> labels) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<ClusterObject> await(
                Kind kind,
                String name,
                Optional<ClusterObject> known,
                Duration limit,
                Predicate<Optional<ClusterObject>> condition) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ClusterObject create(Lease lease, ClusterObject fresh) {
            assertThat(fresh.kind()).isEqualTo(Kind.EVENT);
            return fresh;
        }

        @Override
        public void requireAccepted(ClusterObject fields) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<ClusterObject> dryRun(ClusterObject fields) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ClusterObject apply(Lease lease, ClusterObject fields) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ClusterObject replace(Lease lease, ClusterObject changed) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<ClusterObject> delete(Lease lease, ClusterObject gone) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }

    private void write(String operation, OperationState state, String step, StepState stepState) {
        write(PlanKind.APPLY, operation, state, step, stepState);
    }

    private void write(PlanKind kind, String operation, OperationState state, String step, StepState stepState) {
        StepReport report = new StepReport(step, stepState, 1, Duration.ZERO, "");
        journal.write(
                LEASE,
                new JournalEntry(
                        new OperationReport(
                                operation,
                                kind,
                                "",
                                state,
                                Instant.EPOCH,
                                Optional.empty(),
                                List.of(report),
                                Optional.empty()),
                        new TreeMap<>()));
    }

    private void running(String step) {
        write("first", OperationState.RUNNING, step, StepState.RUNNING);
    }

    private static Finding finding(String reason) {
        return new Finding(reason, "something is wrong", "mend it");
    }

    @Test
    void write_quickSteps_arePublishedOnceTheyAreOver() {
        running("a");
        place.pass(Duration.ofMillis(600));
        running("b");
        place.pass(Duration.ofMillis(600));
        running("c");
        place.pass(Duration.ofMillis(1_999));
        assertThat(place.stored).isEmpty();
        place.pass(Duration.ofMillis(1));
        assertThat(place.stored).containsExactly("3200 Progressing c");
    }

    @Test
    void write_manySteps_areNeverPublishedLaterThanFiveSeconds() {
        for (int i = 0; i < 40; i++) {
            running("step-" + i);
            place.pass(Duration.ofMillis(500));
        }
        assertThat(place.stored)
                .containsExactly(
                        "5000 Progressing step-9",
                        "10000 Progressing step-19",
                        "15000 Progressing step-29",
                        "20000 Progressing step-39");
    }

    @Test
    void write_longStepThenTheEnd_isPublishedTwice() {
        running("a");
        place.pass(Duration.ofSeconds(10));
        running("b");
        place.pass(Duration.ofMillis(4_900));
        write("first", OperationState.DONE, "b", StepState.DONE);
        place.pass(Duration.ofMinutes(1));
        assertThat(place.stored).containsExactly("2000 Progressing a", "14900 Ready ");
    }

    @Test
    void write_failureOfAStep_isPublishedAtOnce() {
        running("a");
        write("first", OperationState.RUNNING, "a", StepState.FAILED);
        assertThat(place.stored).hasSize(1);
        write("first", OperationState.RUNNING, "a", StepState.FAILED);
        assertThat(place.stored).hasSize(1);
    }

    @Test
    void note_newObstacle_isPublishedAtOnceAndOnce() {
        running("a");
        journal.note(facts -> facts.withWaiting(Optional.of(finding("ImageUnavailable"))));
        assertThat(place.stored).hasSize(1);
        assertThat(place.object.tree().toString()).contains("ImageUnavailable").contains("Remedy: mend it");
        journal.note(facts -> facts.withWaiting(Optional.of(finding("ImageUnavailable"))));
        journal.note(facts -> facts.withEndpoint("https://192.0.2.1:6443"));
        assertThat(place.stored).hasSize(1);
        journal.note(facts -> facts.withWaiting(Optional.of(finding("PodNotScheduled"))));
        assertThat(place.stored).hasSize(2);
    }

    /**
     * A new tenant whose pods do not start counts as waiting, so it does not hold up others. A tenant with an API
     * outage does not.
     */
    @Test
    void isWaiting_outage_onlyOfOneThatHasNotServed() {
        running("await rollout");
        assertThat(journal.isWaiting()).isFalse();
        journal.note(facts ->
                facts.withWaiting(Optional.of(finding("ImageUnavailable").asOutage())));
        assertThat(journal.isWaiting()).isTrue();
        place.object = place.object.with("https://192.0.2.1:6443", "status", "published");
        assertThat(resource.read()).isPresent();
        assertThat(journal.isWaiting()).isFalse();
        journal.note(facts -> facts.withWaiting(Optional.of(finding("ImageUnavailable"))));
        assertThat(journal.isWaiting()).isTrue();
    }

    /** When a thousand tenants are created at once, creating their objects takes priority over status updates. */
    @Test
    void write_underClusterIsBusy_waitsUntilItIsNotOrForAMinute() {
        place.busy = true;
        running("a");
        journal.note(facts -> facts.withWaiting(Optional.of(finding("PodNotScheduled"))));
        place.pass(Duration.ofSeconds(59));
        assertThat(place.stored).isEmpty();
        place.pass(Duration.ofSeconds(1));
        assertThat(place.stored).containsExactly("60000 Progressing a");
        running("b");
        place.pass(Duration.ofSeconds(20));
        place.busy = false;
        place.pass(Duration.ofSeconds(5));
        assertThat(place.stored).hasSize(2);
    }

    /** Of a thousand tenants, the first is created immediately and the last minutes later. */
    @Test
    void write_tenantWaitsToBeMade_isPublishedAMinuteAfterItIsThere() {
        place.busy = true;
        place.missing = true;
        assertThat(resource.read()).isEmpty();
        running("a");
        place.pass(Duration.ofSeconds(90));
        place.missing = false;
        assertThat(resource.read()).isPresent();
        place.pass(Duration.ofSeconds(54));
        assertThat(place.stored).isEmpty();
        place.pass(Duration.ofSeconds(6));
        assertThat(place.stored).containsExactly("150000 Progressing a");
    }

    /** When a thousand tenants are deleted at once, most are gone soon after they get a deletionTimestamp. */
    @Test
    void write_tenantWaitsToBeDeleted_isPublishedAMinuteAfterItIsMarked() {
        place.busy = true;
        write(PlanKind.DELETE, "last", OperationState.RUNNING, "a", StepState.RUNNING);
        place.pass(Duration.ofMinutes(3));
        assertThat(place.stored).isEmpty();
        place.object = place.object.with("2030-01-01T00:00:00Z", "metadata", "deletionTimestamp");
        assertThat(resource.read()).isPresent();
        place.pass(Duration.ofMinutes(1));
        assertThat(place.stored).containsExactly("240000 Deleting a");
    }

    @Test
    void write_endWhileUnderClusterIsBusy_isPublishedAtOnce() {
        place.busy = true;
        write("first", OperationState.DONE, "a", StepState.DONE);
        assertThat(place.stored).containsExactly("0 Ready ");
    }

    @Test
    void write_failed_isDoneLater() {
        place.failures = 1;
        running("a");
        place.pass(Duration.ofMillis(2_500));
        assertThat(place.stored).isEmpty();
        place.pass(Duration.ofSeconds(2));
        assertThat(place.stored).containsExactly("4000 Progressing a");
    }

    /** Callers read twice to find out whether another process is still running the operation. */
    @Test
    void read_operationOfAnotherUnderWay_isReadAnewEachTime() {
        running("a");
        place.pass(Duration.ofSeconds(3));
        ClusterObject under = place.object;
        write("first", OperationState.DONE, "a", StepState.DONE);
        ClusterObject done = place.object;
        place.object = under;
        ClusterJournal other = journalOf(new TenantResourceClient("acme", place, time));
        assertThat(other.read().orElseThrow().operation().state()).isEqualTo(OperationState.RUNNING);
        place.object = done;
        assertThat(other.read().orElseThrow().operation().state()).isEqualTo(OperationState.DONE);
    }

    @Test
    void write_endFailed_isThrownAndDoneLater() {
        place.failures = 1;
        running("a");
        assertThatThrownBy(() -> write("first", OperationState.DONE, "a", StepState.DONE))
                .hasMessageContaining("no connection");
        assertThat(journal.read().orElseThrow().operation().state()).isEqualTo(OperationState.DONE);
        place.pass(Duration.ofSeconds(5));
        assertThat(place.stored).hasSize(1).allSatisfy(text -> assertThat(text).contains("Ready"));
    }

    @Test
    void write_nextOperation_doesNotPublishEarlierFindings() {
        running("a");
        journal.note(facts -> facts.withPublished("https://192.0.2.1:6443"));
        journal.note(facts -> facts.withWaiting(Optional.of(finding("NoAddress"))));
        write("first", OperationState.FAILED, "a", StepState.FAILED);
        place.object = place.object.with("https://192.0.2.2:6443", "status", "published"); // by another process
        assertThat(resource.read()).isPresent();
        write("second", OperationState.DONE, "a", StepState.DONE);
        assertThat(place.object.tree().toString()).contains("192.0.2.2").doesNotContain("NoAddress");
    }
}
