package io.hcp.core.internal.cluster.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.MaintainedPods;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tenants that the maintainer cannot reach at their address. */
class PodsReachTest extends MaintainedPods {
    private static final Duration LONGEST = Duration.ofMinutes(16);
    private static final String ENDPOINTS = "/api/v1/namespaces/default/endpoints/kubernetes";

    private Optional<String> reach() {
        return object("TenantControlPlane acme")
                .map(resource -> resource.objects("status", "conditions"))
                .orElse(List.of())
                .stream()
                .filter(condition -> "ApiReachable".equals(condition.get("type")))
                .map(condition -> condition.get("status") + " " + condition.get("reason"))
                .findFirst();
    }

    private void apply(Map<String, Object> network) {
        var _ = maintained();
        world.applyAsOther(description("acme").with(network, "spec", "networkProfile"));
        rest(Duration.ofMinutes(2));
        assertThat(phase("acme")).isEqualTo("Ready");
    }

    /** kube-proxy drops what pods of the under cluster send to such a load balancer. */
    @Test
    @Tag("data-safety")
    void probe_loadBalancerThatRefusesPods_isThroughTheService() {
        apply(Map.of("exposure", "LoadBalancer", "loadBalancerSourceRanges", List.of("203.0.113.0/24")));

        String endpoints = world.inside().read("acme", ENDPOINTS).orElseThrow();
        world.inside().change("acme", ENDPOINTS, Optional.empty());
        rest(LONGEST);

        assertThat(world.inside().read("acme", ENDPOINTS)).contains(endpoints);
        assertThat(reach()).isEmpty();
    }

    @Test
    void probe_tenantThatIsNotReachedAtAll_isReportedUntilItIs() {
        world.inside().cutOff(tenant -> true);
        apply(Map.of());
        rest(Duration.ofHours(1));
        assertThat(reach()).contains("Unknown OutOfReach");

        world.inside().cutOff(tenant -> false);
        rest(LONGEST.plusMinutes(1));
        assertThat(reach()).contains("True Reached");
    }

    @Test
    void probe_addressOfANodeThatIsGone_isReportedWithARemedy() {
        world.applyAsOther(node("192.0.2.77"));
        apply(Map.of("exposure", "NodePort"));
        rest(LONGEST);

        world.destroy("Node worker");
        rest(LONGEST.plusMinutes(1));

        assertThat(reach()).contains("False NoNodeHasAddress");
    }

    private static ClusterObject node(String address) {
        return ClusterObject.named(Kind.NODE, "", "worker")
                .with(
                        Map.of(
                                "addresses",
                                List.of(Map.of("type", "InternalIP", "address", address)),
                                "conditions",
                                List.of(Map.of("type", "Ready", "status", "True"))),
                        "status");
    }
}
