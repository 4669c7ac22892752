package io.hcp.core.internal.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A TenantOperation revokes the keys of a tenant whose Secrets have leaked. */
@Tag("data-safety")
class PodsRevocationRequestsTest extends RequestedPods {
    private static final String OPERATION = "TenantOperation leak";

    PodsRevocationRequestsTest() {
        super(SharingWorld.open());
    }

    private void create(Kind kind, String name, Map<String, Object> spec) {
        world.applyAsOther(ClusterObject.named(kind, "tenants", name).with(spec, "spec"));
    }

    private void revoke() {
        create(Kind.OPERATION, "leak", Map.of("tenant", "acme", "rotate", Map.of("revoke", true)));
        rest(Duration.ofMinutes(5));
    }

    @Test
    void revoke_providedCaAndSharedDatastore_namesWhatStaysValid() {
        SharingWorld.provideAuthority(world, "corporate");
        answering();
        world.applyAsOther(description("acme")
                .with("shared", "spec", "dataStore", "name")
                .with("corporate", "spec", "pki", "authorities", "cluster", "secretName"));
        pass(Duration.ofSeconds(30));

        revoke();

        assertThat(status(OPERATION, "phase")).as(status(OPERATION, "message")).isEqualTo("Done");
        assertThat(status(OPERATION, "message"))
                .contains("the provided ClusterAuthority", "login to datastore \"shared\"");
    }

    @Test
    void revoke_joinTokenWasDelivered_endsItAndDeliversAnother() {
        begin();
        create(Kind.JOIN_TOKEN, "pool", Map.of("tenant", "acme", "validFor", "720h"));
        pass(Duration.ofSeconds(10));
        String leaked = deliveredTokenId();

        revoke();

        assertThat(status(OPERATION, "phase")).as(status(OPERATION, "message")).isEqualTo("Done");
        assertThat(deliveredTokenId()).isNotEqualTo(leaked);
        assertThat(world.inside().list("acme", "/api/v1/namespaces/kube-system/secrets"))
                .singleElement()
                .asString()
                .contains("bootstrap-token-" + deliveredTokenId());
    }

    private String deliveredTokenId() {
        String token = object("Secret pool.join-token")
                .flatMap(secret -> secret.text("data", "token"))
                .orElseThrow();
        return new String(Base64.getDecoder().decode(token), StandardCharsets.UTF_8).split("\\.", -1)[0];
    }

    private static ClusterObject withSidecar(String image) {
        return description("acme")
                .with(List.of(Map.of("name", "logs", "image", image)), "spec", "controlPlane", "additionalContainers");
    }

    @Test
    void revoke_podsOfANewSpecDoNotStart_usesTheLastSpecThatWasReady() {
        begin(withSidecar("example.com/good:1"));
        world.breakPods(pod -> pod.object("spec").toString().contains("example.com/bad"));
        world.applyAsOther(withSidecar("example.com/bad:1"));
        pass(Duration.ofSeconds(30));
        world.applyAsOther(withSidecar("example.com/bad:2"));
        pass(Duration.ofSeconds(30));

        revoke();
        rest(Duration.ofMinutes(15));

        assertThat(status(OPERATION, "phase")).as(status(OPERATION, "message")).isEqualTo("Done");
        ClusterObject tenant = object("TenantControlPlane acme").orElseThrow();
        assertThat(tenant.object("spec").toString()).contains("example.com/bad:2");
        assertThat(tenant.conditionMessage(Condition.RECONCILED, "False")).isPresent();

        world.breakPods(pod -> false);
        rest(Duration.ofMinutes(15));
        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(object("Deployment acme").orElseThrow().object("spec").toString())
                .contains("example.com/bad:2");
        assertThat(status("TenantControlPlane acme", "reconciledSpec")).doesNotContain("example.com/good");
    }

    @Test
    void revoke_callAfterAFailedRollout_keepsTheRestOfTheSpecAndReportsTheFailure() {
        begin();
        instances.remove().end();
        world.breakPods(pod -> pod.object("spec").toString().contains("example.com/bad"));
        world.applyAsOther(withSidecar("example.com/bad:1")
                .with(List.of("10.1.0.0/16"), "spec", "networkProfile", "loadBalancerSourceRanges"));

        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            assertThatThrownBy(() ->
                            hcp.rotations().start("acme", Rotation.revoking()).await(Duration.ofHours(1)))
                    .hasMessageContaining("the revocation ran with the previous spec.controlPlane");
            assertThat(hcp.rotations().status("acme").orElseThrow().stage()).isEqualTo(RotationStage.DONE);
        }

        assertThat(object("Service acme").orElseThrow().texts("spec", "loadBalancerSourceRanges"))
                .containsExactly("10.1.0.0/16");
    }

    @Test
    void revoke_rollbackOfAnUpgradeHangsOnAnotherEdit_isDone() {
        begin();
        world.breakPods(pod -> pod.object("spec").toString().contains("example.com/bad"));
        world.applyAsOther(withSidecar("example.com/bad:1").with("1.36.3", "spec", "kubernetes", "version"));
        pass(Duration.ofSeconds(5));

        revoke();
        rest(Duration.ofMinutes(15));

        assertThat(status(OPERATION, "phase")).as(status(OPERATION, "message")).isEqualTo("Done");
        assertThat(status("TenantControlPlane acme", "version")).isEqualTo("1.35.4");
    }

    @Test
    void revoke_imageOfANewSpecIsMissing_usesTheLastSpecThatWasReady() {
        begin();
        world.pods().lackImages(image -> image.startsWith("mirror.example"));
        world.applyAsOther(
                description("acme").with("mirror.example", "spec", "controlPlane", "registrySettings", "registry"));
        pass(Duration.ofSeconds(30));

        revoke();
        rest(Duration.ofMinutes(15));

        assertThat(status(OPERATION, "phase")).as(status(OPERATION, "message")).isEqualTo("Done");
    }

    @Test
    void revoke_noNewPodStarts_saysWhyItWaits() {
        begin();
        Set<String> running = Set.copyOf(world.objects().keySet());
        world.breakPods(pod -> !running.contains(pod.id()));
        world.applyAsOther(withSidecar("example.com/good:1"));
        pass(Duration.ofSeconds(30));

        revoke();
        rest(Duration.ofMinutes(30));

        assertThat(status(OPERATION, "message"))
                .startsWith("stage Distributing; the tenant reports ")
                .containsPattern("pod acme-\\S+ is not ready");
    }

    @Test
    void revoke_nightlySchedule_takesASnapshotWithoutTheRevokedKeysAtOnce() {
        begin();
        create(Kind.SNAPSHOT_SCHEDULE, "nightly", Map.of("recipient", KEY.recipient(), "interval", "168h", "keep", 7));
        rest(Duration.ofMinutes(2));
        assertThat(snapshots()).hasSize(1);

        revoke();

        String newest = snapshots().getLast().text("status", "file").orElseThrow();
        try (HostedControlPlanes elsewhere = InMemoryPods.on(new UnderWorld().open())) {
            elsewhere
                    .restore("acme", SnapshotFile.of(directory.resolve(newest), KEY.identity()))
                    .awaitReady(LIMIT);
            assertThat(elsewhere.rotations().status("acme").orElseThrow().stage())
                    .isEqualTo(RotationStage.DONE);
        }
    }
}
