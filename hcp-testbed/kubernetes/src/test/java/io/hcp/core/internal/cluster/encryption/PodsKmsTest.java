package io.hcp.core.internal.cluster.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.model.EncryptionProvider;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.PlanStep;
import io.hcp.testbed.cluster.RemediedPods;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.cluster.UpgradedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No replica of an encrypted tenant starts with a configuration that writes in plaintext. */
@Tag("data-safety")
class PodsKmsTest extends RemediedPods {
    static final TenantControlPlane PLUGIN = ACME.withControlPlane(
            c -> c.replicas(2).kmsPlugin(p -> p.image("example.com/kms:1").socket("/dev/shm/kms.sock")));
    static final TenantControlPlane KMS = PLUGIN.withKubernetes(k -> k.encryptionAtRest(e -> e.kms(true)));

    private final StartedReplicas replicas = new StartedReplicas(world);

    private void upgrade() {
        with(hcp -> hcp.upgrades().start("acme", Upgrade.to("1.36.3")).await(LIMIT));
    }

    @Test
    void apply_patchRelease_rollsOnceWithKms() {
        create(KMS);

        apply(KMS.withKubernetesVersion("1.35.5"));

        assertThat(replicas.all()).hasSize(4).containsOnly("kms");
    }

    @Test
    void plan_kmsBesideAnotherProvider_sharesNoKey() {
        TenantControlPlane tenant =
                PLUGIN.withKubernetes(k -> k.encryptionAtRest(e -> e.kms(true).provider(EncryptionProvider.AESGCM)));
        create(tenant);

        with(hcp -> assertThat(hcp.plan(tenant.withKubernetesVersion("1.35.5")).steps())
                .extracting(PlanStep::id)
                .contains("upgrade to 1.35.5")
                .doesNotContain("share encryption key"));
    }

    @Test
    void apply_moreResourcesThenAnotherProvider_neverWritesPlaintext() {
        create(KMS);

        apply(PLUGIN.withKubernetes(k -> k.encryptionAtRest(e -> e.kms(true).addResources("secrets", "configmaps"))));
        apply(PLUGIN.withKubernetes(k -> k.encryptionAtRest(e -> {})));

        assertThat(replicas.all()).containsOnly("kms", "secretbox");
        assertThat(replicas.running()).containsExactly("secretbox", "secretbox");
    }

    @Test
    void rotation_ofAllKeys_writesOnlyWithKms() {
        create(KMS);

        with(hcp -> hcp.rotations().start("acme", RotatedPods.AT_ONCE).await(LIMIT));

        assertThat(replicas.all()).hasSizeGreaterThan(2).containsOnly("kms");
    }

    @Test
    void upgrade_inStages_writesOnlyWithKms() {
        create(KMS);

        upgrade();

        assertThat(replicas.all()).hasSize(4).containsOnly("kms");
        assertIsWhole();
    }

    @Test
    void upgrade_rolledBack_writesOnlyWithKms() {
        create(KMS);
        world.breakPods(pod -> UpgradedPods.runs(pod, ":v1.36.3"));

        assertThatThrownBy(this::upgrade).hasMessageContaining("was rolled back");

        assertThat(replicas.all()).containsOnly("kms");
        assertIsWhole();
    }

    @Test
    void upgrade_encryptionEnabledWhileInterrupted_endsWithAllReplicasEncrypting() {
        create(PLUGIN);
        FakeUnderCluster victim = world.open();
        victim.later(Duration.ofSeconds(15), () -> victim.crashAt(victim.writes() + 1, true));
        assertThatThrownBy(() -> InMemoryPods.on(victim)
                .upgrades()
                .start("acme", Upgrade.to("1.36.3"))
                .await(LIMIT));
        world.time().advance(UnderWorld.LEASE_LASTS);
        edit(OWN, resource -> resource.with(Map.of("kms", true), "spec", "kubernetes", "encryptionAtRest"));

        reconcile();

        assertThat(replicas.running()).containsExactly("kms", "kms");
        assertIsWhole();
    }
}
