package io.hcp.core.internal.cluster.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.state.LastSpec;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Kills the process after a write to the under cluster. The next reconcile finishes the move. */
@Tag("data-safety")
class PodsMoveCrashTest extends MovingPods {
    /** Each trial creates a tenant, so only the nightly build tries every write. Odd, so that both endings occur. */
    private static final int STRIDE = Boolean.getBoolean("hcp.full") ? 1 : 5;

    @ParameterizedTest
    @MethodSource("directions")
    void move_killedAfterAnyWrite_finishesOrIsCancelled(String from, String to) {
        boolean killed = true;
        for (int write = 1 + (STORES.indexOf(from) + 2 * STORES.indexOf(to)) % STRIDE; killed; write += STRIDE) {
            openWorld();
            createIn(from, PLAIN);
            editTo(moving(from, to));
            killed = reconcileUntil(write);
            String location = DataLocation.of(object(OWN)).store();
            if (location.equals(to)) {
                // A refused spec falls back on the last one, which must name the target.
                assertThat(LastSpec.of(object(OWN)).map(Object::toString))
                        .hasValueSatisfying(spec -> assertThat(spec).contains("moveFrom"));
            }
            boolean serves = !world.apiServers().ready("acme").isEmpty();
            if (serves) {
                assertServesFrom(location);
                write(location, "written after the kill");
            }

            // After every other kill, the user gives up the move or confirms it.
            String end = write % 2 == 0 ? location : to;
            editTo(write % 2 == 0 ? in(location) : moving(from, to));
            reconcile();

            assertSettledIn(end);
            assertThat(stored(end)).as("write %d", write).hasSize(serves ? 3 : 2);
            assertThat(used()).as("write %d", write).hasSize(write % 2 == 0 ? 1 : 2);
        }
    }

    /** Returns false if the reconcile ends before that write. */
    private boolean reconcileUntil(int write) {
        FakeUnderCluster victim = world.open().crashAt(write, true);
        try {
            with(victim, hcp -> hcp.reconcile("acme").await(LIMIT));
        } catch (HcpException | Crashed e) {
            assertThat(victim.isCrashed()).as("%s", e).isTrue();
        }
        world.time().advance(UnderWorld.LEASE_LASTS);
        return victim.isCrashed();
    }
}
