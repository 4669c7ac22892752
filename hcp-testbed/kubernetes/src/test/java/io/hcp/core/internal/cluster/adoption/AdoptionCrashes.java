package io.hcp.core.internal.cluster.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Operation;
import io.hcp.api.error.HcpException;
import io.hcp.core.Adoptions;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.testbed.cluster.KamajiWorld;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import java.util.Optional;

/** Kills a process at a write of an adoption, a hand-back or a confirmation, and lets another process resume. */
enum AdoptionCrashes {
    ADOPTION_GOES_ON,
    ADOPTION_GOES_BACK,
    HAND_BACK,
    CONFIRMATION;

    /** Returns false if the call needs fewer writes. */
    boolean kill(long write, boolean stored) {
        KamajiWorld kamaji = new KamajiWorld();
        if (this == HAND_BACK || this == CONFIRMATION) {
            kamaji.adopt();
        }
        FakeUnderCluster victim = kamaji.world.open().crashAt(write, stored);
        try {
            kamaji.on(victim, hcp -> request(hcp.adoptions()).await(KamajiWorld.LIMIT));
        } catch (HcpException | Crashed e) {
            assertThat(victim.isCrashed()).as("write %d: %s", write, e).isTrue();
        }
        if (!victim.isCrashed()) {
            return false;
        }
        assertThat(kamaji.serving()).as("serving after write %d", write).isNotEmpty();
        kamaji.world.time().advance(UnderWorld.LEASE_LASTS);
        kamaji.on(hcp -> resume(kamaji, hcp));
        switch (this) {
            case ADOPTION_GOES_ON -> kamaji.assertIsAdopted();
            case ADOPTION_GOES_BACK, HAND_BACK -> kamaji.assertIsKamajis();
            case CONFIRMATION -> kamaji.assertIsConfirmed();
        }
        return true;
    }

    private Operation request(Adoptions adoptions) {
        return switch (this) {
            case ADOPTION_GOES_ON, ADOPTION_GOES_BACK -> adoptions.start(KamajiWorld.ACME);
            case HAND_BACK -> adoptions.handBack("acme");
            case CONFIRMATION -> adoptions.confirm("acme");
        };
    }

    /** A reconcile is enough once the request is recorded. */
    private void resume(KamajiWorld kamaji, HostedControlPlanes hcp) {
        Optional<ClusterObject> resource =
                Optional.ofNullable(kamaji.world.objects().get("TenantControlPlane acme"));
        boolean isWaiting = resource.flatMap(AdoptionStage::of).equals(Optional.of(AdoptionStage.ADOPTED));
        if (this == ADOPTION_GOES_ON && resource.isEmpty()) {
            kamaji.adopt();
        } else if (this == ADOPTION_GOES_BACK) {
            resource.ifPresent(any -> hcp.adoptions().handBack("acme").await(KamajiWorld.LIMIT));
        } else if (resource.isPresent()) {
            (isWaiting ? request(hcp.adoptions()) : hcp.reconcile("acme")).await(KamajiWorld.LIMIT);
        }
    }
}
