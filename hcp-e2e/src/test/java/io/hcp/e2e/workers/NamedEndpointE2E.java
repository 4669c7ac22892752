package io.hcp.e2e.workers;

import static io.hcp.e2e.support.workers.TenantWithNodes.LIMIT;
import static io.hcp.e2e.support.workers.TenantWithNodes.tell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.workers.NamedBalancers;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.TenantWorker;
import io.hcp.testbed.under.UnderClusterExtension;
import io.hcp.testbed.under.image.DebianImage;
import io.hcp.testbed.under.image.Image;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "named-endpoint",
        method = "Joins nodes to a tenant whose load balancer has only a host name, then changes the name's address")
class NamedEndpointE2E {
    private static final String VERSION = Programs.KUBERNETES_VERSION;

    @RegisterExtension
    static final UnderClusterExtension UNDER =
            UnderClusterExtension.shared(options -> options.nodes(1).images(images()));

    private static List<Image> images() {
        List<Image> images = new ArrayList<>(Image.ofAddons(VERSION));
        images.add(DebianImage.provide("docker.io/library/haproxy:3.2-alpine", "haproxy", "haproxy,iproute2"));
        return images;
    }

    /** Adds the load balancer's IP address as a SAN, because this machine cannot resolve the host name. */
    private static TenantControlPlane described() {
        return TenantWithNodes.described(VERSION, 1)
                .withNetworkProfile(network -> network.exposure(ExposureType.LOAD_BALANCER)
                        .loadBalancerClass(NamedBalancers.CLASS)
                        .addCertSans(NamedBalancers.first("acme")));
    }

    @Test
    void nodes_ofTenantWithOnlyAHostName_joinAndAreReached(TestReporter reporter) {
        try (NamedBalancers balancers = new NamedBalancers(UNDER.cluster().client());
                TenantWithNodes tenant = new TenantWithNodes(
                        UNDER.cluster(),
                        described(),
                        kubeconfig -> kubeconfig.replace(NamedBalancers.name("acme"), NamedBalancers.first("acme")))) {
            tell("the tenant is at " + tenant.tenant().endpoint());
            assertThat(tenant.tenant().endpoint().getHost()).isEqualTo(NamedBalancers.name("acme"));
            tenant.join(VERSION, List.of(VERSION, VERSION));
            tenant.shutAndFill();
            tell(tenant.rollout("kube-system", "daemonset/hcp-node-proxy"));
            tenant.pods().assertReached();
            // metrics-server is an in-cluster client of the API server, which calls it through Konnectivity.
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(tenant.kubectl()
                                    .run("top", "nodes", "--no-headers")
                                    .output())
                            .contains("worker-1 ")
                            .contains("worker-2 "));

            balancers.move(TenantWithNodes.NAMESPACE);
            tenant.workers().forEach(NamedEndpointE2E::loseFirstAddresses);
            long begun = System.nanoTime();
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(tenant.workers())
                            .allSatisfy(worker -> assertThat(worker.exec(
                                                    "curl", "-sk", "--max-time", "2", "https://198.18.0.1:8136/livez")
                                            .output())
                                    .isEqualTo("ok")));
            double seconds = (System.nanoTime() - begun) / 1e9;
            await().atMost(LIMIT).untilAsserted(() -> tenant.pods().assertReached());
            tell(tenant.kubectl()
                    .run("get", "pods", "--output=wide", "--all-namespaces")
                    .orThrow());
            Figure.publish(
                    reporter,
                    String.format(
                            Locale.ROOT,
                            "2 nodes joined the tenant at %s, and `exec` worked; the nodes' API proxies reconnected %.1f s after the host name moved to a new address",
                            tenant.tenant().endpoint(),
                            seconds));
        }
    }

    private static void loseFirstAddresses(TenantWorker worker) {
        for (String service : List.of("acme", "acme-tunnel")) {
            String address = NamedBalancers.first(service);
            var _ = worker.exec(
                            "bash",
                            "-euc",
                            "for chain in OUTPUT FORWARD; do iptables -I $chain -d " + address
                                    + " -p tcp -j REJECT --reject-with tcp-reset; done")
                    .orThrow();
        }
    }
}
