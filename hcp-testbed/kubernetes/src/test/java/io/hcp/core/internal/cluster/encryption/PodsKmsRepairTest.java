package io.hcp.core.internal.cluster.encryption;

import static io.hcp.core.internal.cluster.encryption.PodsKmsTest.KMS;
import static io.hcp.core.internal.cluster.encryption.PodsKmsTest.PLUGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.testbed.cluster.RemediedPods;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.fake.InMemoryPods;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** KMS tenants that may have unencrypted objects report this in a condition, and can be repaired. */
@Tag("data-safety")
class PodsKmsRepairTest extends RemediedPods {
    private static final String IN_DOUBT = "FALSE ReEncryptionNeeded";
    private static final String RE_ENCRYPTED = "TRUE ReEncrypted";
    private static final String PLAINTEXT = """
            resources:
            - resources: [secrets]
              providers:
              - identity: {}
              - kms: {name: kms-1}
            """;

    private final StartedReplicas replicas = new StartedReplicas(world);

    /** Leaves the tenant as a staged upgrade of an affected version did: the file is right, and no replica has read it. */
    private void restartWithPlaintext() {
        Optional<String> right = object(StartedReplicas.SECRET).text("data", StartedReplicas.FILE);
        String wrong = Base64.getEncoder().encodeToString(PLAINTEXT.getBytes(StandardCharsets.UTF_8));
        edit(StartedReplicas.SECRET, secret -> secret.with(wrong, "data", StartedReplicas.FILE));
        edit(
                "Deployment acme",
                found -> found.with(null, "spec", "template", "metadata", "annotations", "hcp.io/encryption"));
        for (int i = 0; i < 60; i++) {
            world.time().advance(Duration.ofSeconds(2));
            var _ = object("Deployment acme");
        }
        edit(StartedReplicas.SECRET, secret -> secret.with(right.orElseThrow(), "data", StartedReplicas.FILE));
        assertThat(replicas.running()).containsExactly("identity", "identity");
    }

    private void createByAffectedVersion() {
        create(KMS);
        edit("Secret acme-ca", secret -> secret.with(null, "metadata", "annotations", "hcp.io/kms-covered"));
        restartWithPlaintext();
        world.inside().change("acme", RotatedPods.SECRET, Optional.of("""
                {"metadata": {"name": "password", "namespace": "default"}}"""));
    }

    private void reEncrypt() {
        Rotation rotation =
                Rotation.builder().addKey(RotatedKey.ENCRYPTION_KEYS).build();
        with(hcp -> hcp.rotations().start("acme", rotation).await(LIMIT));
    }

    private String condition() {
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            return hcp.get("acme")
                    .orElseThrow()
                    .status()
                    .condition(Condition.STORED_OBJECTS_ENCRYPTED)
                    .map(found -> found.status() + " " + found.reason())
                    .orElse("absent");
        }
    }

    @Test
    void condition_tenantCreatedWithKms_isAbsent() {
        create(KMS);
        apply(KMS.withKubernetesVersion("1.35.5"));
        reconcile();

        assertThat(condition()).isEqualTo("absent");
    }

    @Test
    @Tag("remedy")
    void reconcile_replicasWritePlaintext_replacesThemAndARotationClearsTheCondition() {
        createByAffectedVersion();
        int before = replicas.all().size();

        with(hcp ->
                assertThat(hcp.plan("acme").steps()).extracting(PlanStep::id).contains("roll control plane"));
        reconcile();

        assertThat(replicas.running()).containsExactly("kms", "kms");
        assertThat(condition()).isEqualTo(IN_DOUBT);
        assertThat(world.events())
                .anyMatch(event -> event.startsWith("Warning ReEncryptionNeeded") && event.contains("EncryptionKeys"));

        reEncrypt();

        assertThat(world.inside().written()).contains(RotatedPods.SECRET);
        assertThat(condition()).isEqualTo(RE_ENCRYPTED);
        assertThat(replicas.all().stream().skip(before)).containsOnly("kms");
        reconcile();
        assertThat(condition()).isEqualTo(RE_ENCRYPTED);
        assertIsWhole();
    }

    @Test
    void rotation_objectCannotBeRewritten_keepsTheCondition() {
        createByAffectedVersion();
        world.inside().refuse(RotatedPods.SECRET::equals);

        assertThatThrownBy(this::reEncrypt).hasMessageContaining(RotatedPods.SECRET);
        with(hcp -> hcp.rotations().withdrawNow("acme").await(LIMIT));

        assertThat(condition()).isEqualTo(IN_DOUBT);
    }

    @Test
    void condition_tenantComesBackAfterRetain_isStillFalse() {
        createByAffectedVersion();
        reconcile();
        delete();

        apply(KMS);

        assertThat(condition()).isEqualTo(IN_DOUBT);
    }

    @Test
    void condition_affectedVersionRollsTheTenantAgain_isFalse() {
        create(KMS);
        restartWithPlaintext();

        reconcile();

        assertThat(condition()).isEqualTo(IN_DOUBT);
    }

    @Test
    void restore_snapshotFromBeforeTheReEncryption_bringsTheConditionBack() {
        createByAffectedVersion();
        SnapshotFile snapshot = snapshot();
        reEncrypt();

        restore("acme", snapshot);

        assertThat(condition()).isEqualTo(IN_DOUBT);
    }

    @Test
    void condition_resourceAdded_isFalseUntilTheRotation() {
        create(KMS);

        apply(encrypting("secrets", "configmaps"));
        assertThat(condition()).isEqualTo(IN_DOUBT);

        reEncrypt();
        assertThat(condition()).isEqualTo(RE_ENCRYPTED);
    }

    @Test
    void condition_resourceRemovedAndAddedAgain_isFalseOnlyThen() {
        create(encrypting("secrets", "configmaps"));

        apply(encrypting("secrets"));
        assertThat(condition()).isEqualTo("absent");

        apply(encrypting("secrets", "configmaps"));
        assertThat(condition()).isEqualTo(IN_DOUBT);
    }

    private static TenantControlPlane encrypting(String... resources) {
        return KMS.withKubernetes(k -> k.encryptionAtRest(e -> e.kms(true).resources(List.of(resources))));
    }

    @Test
    void condition_kmsEnabledLaterAndLeftAgain_lastsUntilTheRotation() {
        create(PLUGIN);
        apply(KMS);
        assertThat(condition()).isEqualTo(IN_DOUBT);

        apply(PLUGIN.withKubernetes(k -> k.encryptionAtRest(e -> {})));
        assertThat(condition()).isEqualTo(IN_DOUBT);

        reEncrypt();
        assertThat(condition()).isEqualTo("absent");
    }
}
