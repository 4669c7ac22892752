package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.model.PerformanceProfile;
import io.hcp.testbed.cluster.MaintainedPods;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PodsProfileTest extends MaintainedPods {

    @Test
    void profile_removedFromTheSpecInGit_isKept() {
        Instance operator = maintained();
        world.applyAsOther(description("acme").with("Large", "spec", "controlPlane", "performanceProfile"));
        rest(Duration.ofMinutes(2));
        Map<String, Object> deployment = object("Deployment acme").orElseThrow().object("spec");

        world.applyAsOther(description("acme"));
        rest(Duration.ofMinutes(2));

        assertThat(operator.hcp.get("acme").orElseThrow().spec().controlPlane().performanceProfile())
                .contains(PerformanceProfile.LARGE);
        assertThat(object("Deployment acme").orElseThrow().object("spec")).isEqualTo(deployment);
        assertThat(object("TenantControlPlane acme").orElseThrow().object("spec", "controlPlane"))
                .isEmpty();
    }

    @Test
    void olderCrd_thatDropsTheProfile_servesTheDefaultAndRefusesAChoice() {
        world.dropField("spec", "controlPlane", "performanceProfile");
        Instance program = new Instance();

        program.hcp.apply(ACME).awaitReady(LIMIT);

        assertThatThrownBy(() -> program.hcp
                        .apply(ACME.withControlPlane(plane -> plane.performanceProfile(PerformanceProfile.LARGE)))
                        .awaitReady(LIMIT))
                .hasMessageContaining("call install()");
    }
}
