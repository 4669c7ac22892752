package io.hcp.core.internal.cluster.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.api.model.Component;
import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.usage.SizingAdvice;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.testbed.cluster.MaintainedPods;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodsProbeFindingsTest extends MaintainedPods {

    private static final Duration NEXT_PROBE = Duration.ofMinutes(16);

    private final Instance operator = maintained();

    PodsProbeFindingsTest() {
        operator.hcp.apply(ACME).awaitReady(LIMIT);
    }

    private Optional<Condition> condition(String type) {
        return new StatusView(object("TenantControlPlane acme").orElseThrow()).condition(type);
    }

    private void reportLoad(double cores, double rate) {
        long seconds = Duration.ofHours(2).toSeconds();
        world.inside().change("acme", "/metrics", Optional.of("""
                process_start_time_seconds %d
                process_cpu_seconds_total %s
                process_resident_memory_bytes %d
                apiserver_request_total{code="200",resource="pods"} %s
                """.formatted(
                world.time().instant().getEpochSecond() - seconds, cores * seconds, 256 << 20, rate * seconds)));
        rest(NEXT_PROBE.multipliedBy(2));
    }

    @Test
    void kmsOutage_isReported_andTheTenantStaysReady() {
        operator.hcp
                .apply(ACME.withControlPlane(plane -> plane.kmsPlugin(
                        plugin -> plugin.image("example.com/kms:1").socket("/dev/shm/kms.sock"))))
                .awaitReady(LIMIT);
        world.inside().failKms(tenant -> true);
        rest(NEXT_PROBE);
        assertThat(condition(Condition.KMS_AVAILABLE).map(Condition::reason)).contains("PluginUnhealthy");
        assertThat(condition(Condition.READY).map(Condition::status)).contains(Condition.Status.TRUE);

        world.inside().failKms(tenant -> false);
        rest(Duration.ofMinutes(2));

        assertThat(condition(Condition.KMS_AVAILABLE).map(Condition::reason)).contains("PluginHealthy");
    }

    @Test
    void sizing_idleTenant_isAdvisedToBeCompactUntilItIs() {
        reportLoad(0.02, 0);
        assertThat(condition(Condition.RIGHT_SIZED).orElseThrow().message())
                .contains("0.0 client requests a second")
                .endsWith("set controlPlane.performanceProfile to Compact");

        operator.hcp
                .apply(ACME.withControlPlane(plane -> plane.performanceProfile(PerformanceProfile.COMPACT)))
                .awaitReady(LIMIT);
        rest(NEXT_PROBE);

        assertThat(condition(Condition.RIGHT_SIZED).map(Condition::reason)).contains("Fits");
    }

    @Test
    void sizing_busyTenant_isAdvisedLargerRequestsAndProfile() {
        reportLoad(1, 300);

        assertThat(condition(Condition.RIGHT_SIZED).orElseThrow().message())
                .containsPattern(
                        "requests to cpu \\d+m? and memory 384Mi, and controlPlane.performanceProfile to Large");
    }

    @ParameterizedTest
    @CsvSource({"0.05, 0, COMPACT, 100m", "0.1, 20, STANDARD, 200m", "0.6, 20, LARGE, 1200m", "0.1, 150, LARGE, 200m"})
    void usage_advice_followsTheLoad(double cores, double rate, PerformanceProfile profile, String cpu) {
        world.loads().use("acme", cores, rate);

        SizingAdvice advice = operator.hcp
                .fleet(Duration.ofSeconds(30))
                .tenants()
                .get(0)
                .usage()
                .advice()
                .orElseThrow();

        assertThat(advice.profile()).isEqualTo(profile);
        assertThat(advice.requests())
                .containsEntry(
                        Component.KUBE_APISERVER,
                        ComputeResources.builder().cpu(cpu).memory("160Mi").build());
    }
}
