package io.hcp.core.internal.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.testbed.cluster.RemediedPods;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Remedies for a tenant whose data cannot be retained, because the Secret of its CA is missing. */
@Tag("remedy")
class PodsRetentionRemediesTest extends RemediedPods {
    private static final String CA = "Secret acme-ca";

    @Test
    void retain_userDeletedTheCaAndRestoresIt_keepsTheData() {
        create(ACME);
        ClusterObject backup = object(CA);
        world.destroy(CA);

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::delete)).startsWith("restore the Secret from a backup");
        bringBack(backup);

        assertIsRetainedAndReturns();
    }

    @Test
    void retain_killedDeletionRemovedTheCaAndUserRestoresIt_keepsTheData() {
        ClusterObject backup = killDeletionAfterTheCa();
        setDeletionPolicy("Retain");

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::delete)).startsWith("restore the Secret from a backup");
        bringBack(backup);

        assertIsRetainedAndReturns();
    }

    @Test
    void retain_userDeletedTheCaAndSetsPolicyDelete_removesEverything() {
        create(ACME);
        world.destroy(CA);

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::delete))
                .endsWith("set spec.lifecycle.deletionPolicy to Delete");
        setDeletionPolicy("Delete");
        delete();

        assertThat(world.objects()).isEmpty();
    }

    /** Kills a deletion with policy {@code Delete} once it has removed the CA's Secret, and returns that Secret. */
    private ClusterObject killDeletionAfterTheCa() {
        for (int write = 1; ; write++) {
            world = new UnderWorld();
            create(ACME.withLifecycle(lifecycle -> lifecycle.deletionPolicy(DeletionPolicy.DELETE)));
            ClusterObject ca = object(CA);
            try (HostedControlPlanes dying = InMemoryPods.on(world.open().crashAt(write, true))) {
                assertThatThrownBy(() -> dying.delete("acme").await(LIMIT)).isNotNull();
            }
            if (!world.objects().containsKey(CA)) {
                world.time().advance(UnderWorld.LEASE_LASTS);
                return ca;
            }
        }
    }

    private void assertIsRetainedAndReturns() {
        delete();
        assertThat(world.objects()).doesNotContainKey(OWN).containsKeys(CA, CLAIM + 0);
        apply(ACME);
        assertIsWhole();
    }
}
