package io.hcp.core.internal.cluster.rotation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.RotationStage;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.cluster.RotatedPods;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What can happen to the request for a tenant's first rotation before any key has changed. */
class PodsRotationRequestTest extends EncryptedPods {
    private static final String STATE = "Secret acme.generations";

    @BeforeEach
    void createTenant() {
        create(ACME);
    }

    @Test
    void start_customResourceIsRecreatedMeanwhile_rotates() {
        whileTheRequestIsStored(() -> {
            ClusterObject backup = object(OWN);
            edit(OWN, resource -> resource.with(null, "metadata", "finalizers"));
            world.destroy(OWN);
            bringBack(backup);
        });

        rotate(RotatedPods.AT_ONCE);

        assertThat(trusted()).containsExactly("CN=kubernetes-2");
    }

    @Test
    void start_tenantIsDeletedMeanwhile_failsAndLeavesNoSecret() {
        whileTheRequestIsStored(() -> world.destroy(OWN));

        refused(ErrorKind.DELETING, () -> rotate(RotatedPods.AT_ONCE));

        assertThat(world.objects()).doesNotContainKey(STATE);
    }

    @Test
    @Tag("remedy")
    void reconcile_secretOfTheRequestWasDeleted_asksToStartAgain() {
        rotate(RotatedPods.AT_ONCE.withPauseAt(RotationStage.REQUESTED));
        world.destroy(STATE);

        reconcile();

        assertThat(object(OWN).conditionMessage(Condition.KEYS_ROTATED, "False").orElseThrow())
                .matches("rotation 1 of \\[.*] will not run, .* start the rotation again");
        rotate(RotatedPods.AT_ONCE);
        assertThat(trusted()).containsExactly("CN=kubernetes-2");
        assertThat(object(OWN).conditionMessage(Condition.KEYS_ROTATED, "True")).isPresent();
    }

    private void whileTheRequestIsStored(Runnable change) {
        AtomicBoolean done = new AtomicBoolean();
        world.admit(
                object -> {
                    if (object.id().equals(STATE) && !done.getAndSet(true)) {
                        change.run();
                    }
                    return object;
                },
                true);
    }
}
