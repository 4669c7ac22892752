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
    void env_removedFromTheSpec_leavesThePodTemplate() {
        Instance program = new Instance();
        program.hcp
                .apply(ACME.withControlPlane(plane -> plane.apiServer(api -> api.env(Map.of("GREETING", "hello")))))
                .awaitReady(LIMIT);
        assertThat(spec("Deployment acme")).contains("GREETING");

        program.hcp.apply(ACME).awaitReady(LIMIT);

        assertThat(spec("Deployment acme")).doesNotContain("GREETING");
    }

    @Test
    void profile_fromLargeToStandard_removesTheVariablesOfEtcd() {
        Instance program = new Instance();
        program.hcp
                .apply(ACME.withControlPlane(plane -> plane.performanceProfile(PerformanceProfile.LARGE)))
                .awaitReady(LIMIT);
        assertThat(spec("StatefulSet acme-etcd")).contains("GOGC");

        program.hcp
                .apply(ACME.withControlPlane(plane -> plane.performanceProfile(PerformanceProfile.STANDARD)))
                .awaitReady(LIMIT);

        assertThat(spec("StatefulSet acme-etcd")).doesNotContain("GOGC");
    }

    private String spec(String workload) {
        return object(workload).orElseThrow().object("spec").toString();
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
