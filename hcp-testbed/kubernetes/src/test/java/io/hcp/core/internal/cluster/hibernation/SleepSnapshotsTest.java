package io.hcp.core.internal.cluster.hibernation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.core.internal.cluster.request.Schedule;
import io.hcp.core.internal.cluster.request.Scheduled;
import io.hcp.core.internal.cluster.snapshot.Schedules;
import io.hcp.testbed.cluster.MaintainedPods;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SleepSnapshotsTest {
    @Test
    void schedule_ofASleepingTenant_hasASnapshotFromAfterTheLastWriteAndIsNotOverdue() {
        Instant start = Instant.parse("2027-01-01T00:00:00Z");
        Instant asleep = start.plus(Duration.ofHours(1)).plusSeconds(1);
        ClusterObject object = ClusterObject.named(Kind.SNAPSHOT_SCHEDULE, "tenants", "hourly")
                .with(Map.of("interval", "1h", "keep", 3), "spec");
        ClusterObject tenant = MaintainedPods.description("acme").with("Ready", "status", "phase");
        Schedules schedules = new Schedules(start);
        schedules.seen(object);
        schedules.seen(HibernationState.asleep(tenant, MaintainedPods.ACME, asleep));
        Instant later = asleep.plus(Duration.ofDays(2));
        Schedule schedule = new Schedule(object);

        schedules.seen(
                schedule.last("acme", Optional.empty(), asleep.minusSeconds(1)).with("earlier.age", "status", "file"));
        assertThat(schedules.overdueByTenant(later)).containsEntry("acme", true);

        schedules.seen(schedule.last("acme", Optional.of(asleep), asleep).with("last.age", "status", "file"));
        assertThat(schedules.overdueByTenant(later)).containsEntry("acme", false);
        assertThat(schedules.due(later)).isEmpty();

        schedules.seen(tenant);
        assertThat(schedules.due(later)).hasSize(1);
        assertThat(schedules.overdueByTenant(later.plusSeconds(60))).containsEntry("acme", false);
        assertThat(schedules.overdueByTenant(later.plus(Duration.ofHours(1)))).containsEntry("acme", true);
    }

    @Test
    void outdated_withManySnapshotsAtHibernation_keepsTheRegularOnes() {
        Instant start = Instant.parse("2027-01-01T00:00:00Z");
        ClusterObject object = ClusterObject.named(Kind.SNAPSHOT_SCHEDULE, "tenants", "weekly")
                .with(Map.of("interval", "168h", "keep", 2), "spec");
        Schedules schedules = new Schedules(start);
        schedules.seen(object);
        IntFunction<ClusterObject> done = hour -> {
            Instant moment = start.plus(Duration.ofHours(hour));
            return new Schedule(object)
                    .last("acme", Optional.of(moment), moment)
                    .with(Map.of("file", hour + ".age", "phase", "Done"), "status");
        };

        schedules.seen(done.apply(0));
        IntStream.of(1, 2, 3).mapToObj(done).map(Scheduled::atHibernation).forEach(schedules::seen);

        assertThat(schedules.outdated(start.plus(Duration.ofDays(1))))
                .extracting(ClusterObject::name)
                .containsExactly(done.apply(1).name());
    }
}
