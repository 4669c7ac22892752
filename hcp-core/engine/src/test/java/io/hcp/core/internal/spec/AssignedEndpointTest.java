package io.hcp.core.internal.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.IpAddress;
import io.hcp.api.model.TenantControlPlane;
import org.junit.jupiter.api.Test;

class AssignedEndpointTest {
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.36.3")
            .build();
    private static final TenantControlPlane ROUTED =
            ACME.withNetworkProfile(ACME.networkProfile().withOwnRoutes(true));

    @Test
    void isSame_loadBalancerHasAssignedAHostname_isTrue() {
        assertThat(AssignedEndpoint.isSame(named(ACME, "lb.example.com"), ACME)).isTrue();
    }

    @Test
    void isSame_userHasChangedTheHostnameOfAnAddress_isFalse() {
        TenantControlPlane addressed =
                ACME.withNetworkProfile(ACME.networkProfile().withAddress(IpAddress.parse("203.0.113.7")));

        assertThat(AssignedEndpoint.isSame(named(addressed, "b.example.com"), named(addressed, "a.example.com")))
                .isFalse();
    }

    @Test
    void isSame_userHasChangedARoutedHostname_isFalse() {
        assertThat(AssignedEndpoint.isSame(named(ROUTED, "b.example.com"), named(ROUTED, "a.example.com")))
                .isFalse();
    }

    private static TenantControlPlane named(TenantControlPlane tenant, String hostname) {
        return tenant.withNetworkProfile(tenant.networkProfile().withHostname(hostname));
    }
}
