package io.hcp.core.internal.cluster.rotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.RotationStatus;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.KubeletConfiguration;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rotations of an expired CA, for a published issuer, on old kubelets, and after many earlier rotations. */
class PodsRotationLimitsTest extends EncryptedPods {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("remedy")
    void start_providedCaHasExpired_replacesIt(boolean revokes) {
        SharingWorld.provideAuthority(world, "corporate");
        create(ACME.withPki(pki ->
                pki.authorities(provided -> provided.cluster("corporate")).authorityValidity(Duration.ofDays(7_300))));
        world.time().advance(Duration.ofDays(3_651));
        assertThat(refused(ErrorKind.PKI_DAMAGED, this::reconcile)).contains("rotate it");

        rotate((revokes ? Rotation.revoking() : RotatedPods.AT_ONCE).withKeys(List.of(RotatedKey.CLUSTER_AUTHORITY)));

        assertThat(trusted()).containsExactly("CN=kubernetes-2");
        assertIsWhole();
    }

    @Test
    void start_allCasHaveExpired_replacesThem() {
        create(THREE);
        world.time().advance(Duration.ofDays(3_660));

        rotate(RotatedPods.AT_ONCE);

        assertThat(trusted()).containsExactly("CN=kubernetes-2");
        assertIsWhole();
    }

    @Test
    void start_manyTimes_storesOnlyRecentGenerations() {
        create(ACME);
        List<Integer> files = new ArrayList<>();
        List<Integer> bytes = new ArrayList<>();
        for (int rotation = 0; rotation < 8; rotation++) {
            rotate(RotatedPods.AT_ONCE);
            bytes.add(object("Secret acme.generations").object("data").values().stream()
                    .mapToInt(value -> Base64.getDecoder().decode(value.toString()).length)
                    .sum());
            files.add(object("Secret acme.generations").object("data").size());
        }

        assertThat(files.subList(5, 8)).containsOnly(files.get(5));
        assertThat(bytes.get(7) - bytes.get(6)).isLessThan(300);
        assertThat(trusted()).containsExactly("CN=kubernetes-9");
        assertIsWhole();
    }

    @Test
    void start_tenantHasItsOwnIssuer_pausesBeforeTheNewKeySigns() {
        create(ACME.withKubernetes(k -> k.serviceAccountIssuer("https://issuer.acme.example")));
        with(hcp -> assertThat(hcp.rotations().plan("acme", RotatedPods.AT_ONCE).toString())
                .containsIgnoringWhitespaces(
                        "publish the new /openid/v1/jwks for the issuer https://issuer.acme.example"));

        rotate(RotatedPods.AT_ONCE);

        with(hcp -> assertThat(hcp.rotations().status("acme").orElseThrow())
                .returns(RotationStage.DISTRIBUTED, RotationStatus::stage)
                .returns(true, RotationStatus::paused));
        with(hcp -> hcp.rotations().resume("acme").await(LIMIT));
        assertThat(trusted()).containsExactly("CN=kubernetes-2");
    }

    @Test
    void revocation_tenantHasItsOwnIssuer_doesNotPause() {
        create(ACME.withKubernetes(k -> k.serviceAccountIssuer("https://issuer.acme.example")));

        rotate(Rotation.revoking());

        assertThat(trusted()).containsExactly("CN=kubernetes-2");
    }

    @Test
    void start_kubeletBefore135_restartsTheNextOneOnlyOnceItsPodsAreReadyAgain() {
        create(ACME);
        RotatedPods.addNode(world, "one", "v1.34.4", true);
        RotatedPods.addNode(world, "two", "v1.34.4", true);
        setPodOnNodeOne("True");
        List<List<String>> jobsWhileUnready = new ArrayList<>();
        FakeUnderCluster process = world.open();
        world.inside().refuse(path -> {
            if (path.contains("/jobs/") && world.inside().written().isEmpty()) {
                setPodOnNodeOne("False");
                process.later(Duration.ofMinutes(1), () -> {
                    jobsWhileUnready.add(world.inside().written());
                    setPodOnNodeOne("True");
                });
            }
            return false;
        });

        try (HostedControlPlanes hcp = InMemoryPods.on(process)) {
            hcp.rotations().start("acme", RotatedPods.AT_ONCE).await(LIMIT);
        }

        assertThat(jobsWhileUnready.get(0)).contains("Job on one").doesNotContain("Job on two");
        assertThat(world.inside().written()).contains("Job on two");
    }

    private void setPodOnNodeOne(String ready) {
        world.inside().change("acme", "/api/v1/namespaces/default/pods/web", Optional.of("""
                {"metadata": {"name": "web", "uid": "web"}, "spec": {"nodeName": "one"},
                 "status": {"conditions": [{"type": "Ready", "status": "%s"}]}}""".formatted(ready)));
    }

    @Test
    void kms_pluginChangesAndKeyIdStays_planAndConditionSaySo() {
        TenantControlPlane kms = ACME.withKubernetes(k -> k.encryptionAtRest(e -> e.kms(true)))
                .withControlPlane(
                        c -> c.kmsPlugin(p -> p.image("example.com/kms:1").socket("/var/run/kms/kms.sock")));
        create(kms);
        world.inside()
                .change(
                        "acme",
                        RotatedPods.SECRET,
                        Optional.of("{\"metadata\": {\"name\": \"password\", \"namespace\": \"default\"}}"));

        rotate(RotatedPods.AT_ONCE.withKeys(List.of(RotatedKey.ENCRYPTION_KEYS)));

        assertThat(object(OWN).conditionMessage(Condition.KEYS_ROTATED, "True").orElseThrow())
                .contains("the KMS plugin reports the key id that they already have");
        TenantControlPlane other = kms.withControlPlane(
                c -> c.kmsPlugin(p -> p.image("example.com/other:1").socket("/var/run/kms/kms.sock")));
        for (TenantControlPlane changed : List.of(other, other.withKubernetesVersion("1.36.3"))) {
            with(hcp -> assertThat(hcp.plan(changed).toString())
                    .containsIgnoringWhitespaces("the new KMS plugin must decrypt what the old one encrypted"));
        }
    }

    @Test
    @Tag("remedy")
    void start_programsDoNotReloadTheirToken_keepsTheOldKeyUntilTheyStop() {
        create(ACME);
        world.loads().useStaleTokens("acme", true);

        assertThatThrownBy(() -> rotate(RotatedPods.AT_ONCE)).hasMessageContaining("authentication.k8s.io/stale-token");
        assertThat(trusted()).hasSize(2);

        world.loads().useStaleTokens("acme", false);
        reconcile();
        assertThat(trusted()).containsExactly("CN=kubernetes-2");
    }

    @Test
    void start_kubeletsServeCertificatesOfTheOldCa_namesThem() {
        create(ACME.withKubernetes(k -> k.kubelet(
                kubelet -> kubelet.configuration(KubeletConfiguration.of(Map.of("serverTLSBootstrap", true))))));

        rotate(RotatedPods.AT_ONCE);

        assertThat(object(OWN).conditionMessage(Condition.KEYS_ROTATED, "True").orElseThrow())
                .contains("the serving certificates of kubelets");
    }
}
