package io.hcp.testbed.local;

import static io.hcp.testbed.local.LocalTestbed.LIMIT;
import static io.hcp.testbed.local.LocalTestbed.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.ControlPlane;
import io.hcp.api.model.Cidr;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.worker.Addons;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks with a real API server that Service kube-dns gets every address that kubelets are given. */
class DualStackDnsIT {
    @RegisterExtension
    static final LocalTestbed TESTBED = new LocalTestbed();

    @Test
    void kubeDns_ofADualStackTenant_hasBothAddresses() {
        TenantControlPlane spec = TenantControlPlane.builder()
                .name("dual")
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .networkProfile(network ->
                        network.addServiceCidr(Cidr.parse("10.96.0.0/16")).addServiceCidr(Cidr.parse("fd00:96::/112")))
                .build();
        try (HostedControlPlanes hcp = TESTBED.open()) {
            try {
                ControlPlane tenant = hcp.apply(spec).awaitReady(LIMIT);
                try (Kubectl kubectl = new Kubectl(tenant.kubeconfig(request -> {}))) {
                    // First as the revision before did, because existing tenants have to get the second address too.
                    var _ = kubectl.apply(service(tenant, Blueprint.SERVICE_ADDRESSES - 1))
                                    .orThrow()
                            + kubectl.apply(service(tenant, Blueprint.RENDER_REVISION))
                                    .orThrow();

                    assertThat(kubectl.run(
                                            "-n",
                                            "kube-system",
                                            "get",
                                            "service/kube-dns",
                                            "-o",
                                            "jsonpath={.spec.clusterIPs[*]}")
                                    .orThrow())
                            .isEqualToIgnoringNewLines("10.96.0.10 fd00:96::a");
                }
            } finally {
                hcp.delete("dual").await(SOON);
            }
        }
    }

    /** Renders the Service. The local backend installs no add-ons for a tenant on the loopback address. */
    private static String service(ControlPlane tenant, int revision) {
        TenantControlPlane spec = tenant.spec().withAddons(addons -> addons.coreDns(true));
        return new Addons(spec, ReleaseCatalog.bundled().require(spec), tenant.endpoint(), revision)
                .objects(Optional.empty()).stream()
                        .filter(object -> object.collection().endsWith("/services"))
                        .findFirst()
                        .orElseThrow()
                        .json();
    }
}
