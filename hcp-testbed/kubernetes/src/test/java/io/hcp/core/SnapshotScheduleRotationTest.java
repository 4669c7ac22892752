package io.hcp.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.Rotation;
import io.hcp.testbed.cluster.RemediedPods;
import io.hcp.testbed.fake.FakeWorld;
import io.hcp.testbed.fake.InMemoryControlPlanes;
import io.hcp.testbed.fake.InMemoryPods;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A recovery from a snapshot that is older than a rotation would bring the old keys back. */
@Tag("data-safety")
class SnapshotScheduleRotationTest extends RemediedPods {
    @Test
    void schedule_keysAreRotated_takesOneSnapshotWhenTheySignAndOneAfterTheWithdrawal() {
        create(ACME);
        assertThat(snapshotsAfterPolling()).isEqualTo(1);

        with(hcp -> hcp.rotations()
                .start("acme", Rotation.builder().overlap(Duration.ofDays(1)).build())
                .await(LIMIT));
        assertThat(snapshotsAfterPolling()).isEqualTo(2);

        with(hcp -> hcp.rotations().withdrawNow("acme").await(LIMIT));
        assertThat(snapshotsAfterPolling()).isEqualTo(3);
    }

    @Test
    void keysChangedAt_backendWithoutRotations_isEmpty() {
        try (HostedControlPlanes hcp = InMemoryControlPlanes.open(new FakeWorld())) {
            assertThat(hcp.rotations().keysChangedAt("acme")).isEmpty();
        }
    }

    /** Polls a weekly schedule three times. Each call has a new schedule, as after a restart of the process. */
    private long snapshotsAfterPolling() {
        SnapshotDirectory place = SnapshotDirectory.at(directory);
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open());
                SnapshotSchedule weekly = new SnapshotSchedule(
                        SnapshotSchedule.tenants(place, hcp::list, hcp.rotations()::keysChangedAt, KEY.recipient()),
                        place,
                        KEY.recipient(),
                        Duration.ofDays(7),
                        7)) {
            for (int poll = 0; poll < 3; poll++) {
                world.time().advance(Duration.ofMinutes(10));
                weekly.takeIfDue(world.time().instant());
            }
        }
        return place.named("acme").count();
    }
}
