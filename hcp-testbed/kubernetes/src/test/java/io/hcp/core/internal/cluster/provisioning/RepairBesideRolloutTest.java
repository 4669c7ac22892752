package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The repair of a drifted object must not apply the new pod template ahead of the rollout's checks. */
class RepairBesideRolloutTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final String MISSING = "sha256:" + "0".repeat(64);
    private static final String BUDGET = "PodDisruptionBudget acme-etcd";
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.35.4")
            .dataStore(d -> d.etcd(e -> e.members(3)))
            .build();

    private final UnderWorld world = new UnderWorld();

    @Test
    void apply_missingImageAndDeletedBudget_keepsTheTemplate() {
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            hcp.apply(ACME).awaitReady(LIMIT);
            Map<String, Object> before = template();
            world.destroy(BUDGET);
            world.pods().lackImages(image -> image.endsWith(MISSING));
            TenantControlPlane changed = ACME.withControlPlane(plane ->
                    plane.registrySettings(registry -> registry.putImageDigest("kube-scheduler:v1.35.4", MISSING)));
            assertThat(hcp.plan(changed).steps())
                    .extracting(PlanStep::id)
                    .contains("roll control plane", "repair objects");

            assertThatThrownBy(() -> hcp.apply(changed).awaitReady(LIMIT))
                    .hasMessageContaining("the running pods are unchanged");

            assertThat(template()).isEqualTo(before);
        }
    }

    private Map<String, Object> template() {
        return Objects.requireNonNull(world.objects().get("Deployment acme")).object("spec", "template");
    }
}
