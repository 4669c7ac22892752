package io.hcp.core.internal.cluster.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.HcpException;
import io.hcp.testbed.cluster.KamajiWorld;
import io.hcp.testbed.cluster.MaintainedPods;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** One process reconciles the namespace while another process adopts a tenant in it. */
class PodsAdoptionMaintainedTest extends MaintainedPods {

    private final KamajiWorld kamaji;

    PodsAdoptionMaintainedTest() {
        super(SharingWorld.open());
        kamaji = new KamajiWorld(world);
    }

    @Test
    void maintain_adoptingProcessWasKilled_finishesTheAdoption() {
        FakeUnderCluster victim = world.open().crashAt(20, true);
        assertThatThrownBy(() -> kamaji.on(
                        victim, hcp -> hcp.adoptions().start(KamajiWorld.ACME).await(LIMIT)))
                .isInstanceOfAny(HcpException.class, Crashed.class);

        var _ = maintained();
        rest(Duration.ofMinutes(5));

        assertThat(object("TenantControlPlane acme").flatMap(AdoptionStage::of)).contains(AdoptionStage.ADOPTED);
        kamaji.assertIsAdopted();
    }

    @Test
    void maintain_unconfirmedTenant_repairsItWithoutPermissionsForKamajisKind() {
        kamaji.adopt();
        Instance operator = maintained();

        world.destroy("Secret acme-scheduler");
        rest(Duration.ofMinutes(5));

        assertThat(object("Secret acme-scheduler")).isPresent();
        assertThat(operator.cluster.requests())
                .isNotEmpty()
                .noneMatch(request -> request.contains(KamajiTenant.KIND.name()));
    }

    @Test
    void hibernated_whileTheAdoptionIsUnconfirmed_takesEffectAfterTheConfirmation() {
        kamaji.adopt();
        Instance operator = maintained();

        operator.hcp.hibernate("acme").operation().orElseThrow().await(LIMIT);
        rest(Duration.ofMinutes(15));
        assertThat(phase("acme")).isEqualTo("Ready");
        kamaji.assertIsAdopted();

        operator.hcp.adoptions().confirm("acme").await(LIMIT);
        rest(Duration.ofMinutes(2));
        assertThat(phase("acme")).isEqualTo("Hibernated");

        operator.hcp.wake("acme").awaitReady(LIMIT);
        kamaji.assertIsConfirmed();
    }

    @Test
    void hibernated_inTheSpecOfAnAdoption_takesEffectAfterTheConfirmation() {
        Instance operator = maintained();

        operator.hcp
                .adoptions()
                .start(KamajiWorld.ACME.withLifecycle(l -> l.hibernated(true)))
                .await(LIMIT);
        rest(Duration.ofMinutes(15));
        assertThat(phase("acme")).isEqualTo("Ready");

        operator.hcp.adoptions().confirm("acme").await(LIMIT);
        rest(Duration.ofMinutes(2));
        assertThat(phase("acme")).isEqualTo("Hibernated");
    }
}
