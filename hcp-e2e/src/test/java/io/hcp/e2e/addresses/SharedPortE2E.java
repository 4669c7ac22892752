package io.hcp.e2e.addresses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.model.ExposureType;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.TenantPods;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.image.Image;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "port-each",
        method = "Runs five tenants in two namespaces at one address of MetalLB, two of them with a node")
class SharedPortE2E {
    private static final String ADDRESS = "10.203.240.91";

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(() -> Image.ofAddons(Programs.KUBERNETES_VERSION));

    private static void expose(String name, NetworkProfile.Builder network) {
        network.address(ADDRESS).sharesAddress(true).putServiceAnnotation("metallb.io/allow-shared-ip", "tenants");
    }

    @Test
    void tenants_atOneAddress_workAndStayApart(TestReporter reporter) {
        try (FiveTenants tenants = new FiveTenants(UNDER.cluster(), SharedPortE2E::expose)) {
            assertThat(tenants.endpoints())
                    .doesNotHaveDuplicates()
                    .extracting(URI::getHost)
                    .containsOnly(ADDRESS);
            tenants.verify(reporter);

            TenantControlPlane intruder = TenantPods.small("other", ExposureType.LOAD_BALANCER)
                    .withNetworkProfile(network -> {
                        expose("other", network);
                        network.port(tenants.endpoints().get(0).getPort());
                    });
            assertThatThrownBy(() -> tenants.second().plan(intruder)).hasMessageContaining("PortTaken");
            Figure.publish(reporter, "the plan refused a port of another namespace");
        }
    }
}
