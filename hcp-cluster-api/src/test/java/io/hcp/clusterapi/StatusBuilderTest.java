package io.hcp.clusterapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StatusBuilderTest {
    private static final Instant NOW = Instant.parse("2027-01-04T09:00:00Z");
    private static final String SPEC = "spec: {version: v1.36.3, replicas: 2}\n";

    private static String status(Fields status, String type) {
        return status.objects("conditions").stream()
                .map(StatusCondition::read)
                .filter(condition -> condition.type().equals(type))
                .findFirst()
                .orElseThrow()
                .status();
    }

    @Test
    void observe_tenantInAnUpgrade_reportsTheOlderVersion() {
        StatusBuilder builder = new StatusBuilder(Samples.controlPlane(SPEC), NOW);

        builder.observe(
                Samples.tenant(
                        "status: {observedGeneration: 3, version: 1.35.4, replicas: 3, updatedReplicas: 1, conditions: [{type: Ready, status: 'True'}]}"));

        Fields status = new Fields(builder.fields());
        assertThat(status.value("versions")).contains(List.of(Map.of("version", "v1.35.4", "replicas", 3)));
        assertThat(status.isTrue("externalManagedControlPlane")).isTrue();
        assertThat(Stream.of("Available", "RollingOut", "ScalingDown").map(type -> status(status, type)))
                .containsExactly("True", "True", "False");
    }

    @Test
    void observe_statusOfAnEarlierSpec_isNotReconciled() {
        StatusBuilder builder = new StatusBuilder(Samples.controlPlane(SPEC), NOW);

        builder.observe(
                Samples.tenant(
                        "status: {observedGeneration: 2, replicas: 2, updatedReplicas: 2, conditions: [{type: Reconciled, status: 'True'}]}"));

        Fields status = new Fields(builder.fields());
        assertThat(status(status, "Reconciled")).isEqualTo("False");
        assertThat(status.number("upToDateReplicas")).contains(0);
    }

    @Test
    void fail_underClusterDoesNotAnswer_keepsTheVersionAndTheTimeOfUnchangedConditions() {
        StatusBuilder builder = new StatusBuilder(Samples.controlPlane("""
        spec: {version: v1.36.3, controlPlaneEndpoint: {host: api.example, port: 6443}}
        status:
          versions: [{version: v1.36.3}]
          conditions: [{type: Reconciled, status: 'False', lastTransitionTime: '2027-01-01T00:00:00Z'}]
        """), NOW);

        builder.fail("RequestFailed", "timeout");

        Fields status = new Fields(builder.fields());
        assertThat(status.objects("versions")).hasSize(1);
        assertThat(status(status, "Available")).isEqualTo("Unknown");
        assertThat(status.objects("conditions"))
                .flatExtracting(condition ->
                        condition.text("lastTransitionTime").stream().toList())
                .containsExactly("2027-01-04T09:00:00Z", "2027-01-01T00:00:00Z");
    }
}
